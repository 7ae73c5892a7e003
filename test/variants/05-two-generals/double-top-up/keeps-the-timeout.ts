// Keeps the short timeout, and repeats the call with the same key.
import { sequential } from "distlab";

type Sale = { shop: string; receipt: number; phone: string; amount: number };

export const server = () =>
  sequential({
    requests: {
      *topUp({ shop, receipt, phone, amount }: Sale, node) {
        const request = { kind: "credit", phone, amount, key: JSON.stringify([shop, receipt]) };
        for (;;) {
          const number = yield* node.within(300, node.call<number>("carrier", request), null);
          if (number !== null) return number;
        }
      },
    },
  });
