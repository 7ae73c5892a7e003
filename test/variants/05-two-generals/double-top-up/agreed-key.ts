// The first attempt stores a key in the database, and all others use it.
import { sequential } from "distlab";

type Sale = { shop: string; receipt: number; phone: string; amount: number };

export const server = () =>
  sequential({
    requests: {
      *topUp({ shop, receipt, phone, amount }: Sale, node) {
        const value = `${node.self}:${receipt}:${shop}`;
        const key = yield* node.call<string>("db", { kind: "putIfAbsent", key: `${shop}/${receipt}`, value });
        return yield* node.call<number>("carrier", { kind: "credit", phone, amount, key });
      },
    },
  });
