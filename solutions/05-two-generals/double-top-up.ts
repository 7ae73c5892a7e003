/**
 * Repair: the double top-up.
 *
 * Each attempt had a new key, so the carrier could not recognise a repeat. The table of finished sales did not help,
 * because it is written after the credit. A key that names the sale is the same in every attempt, on both servers and
 * after a crash, and the carrier checks it in the same step in which it credits the phone.
 */
import { sequential } from "distlab";

type Sale = { shop: string; receipt: number; phone: string; amount: number };

export const server = () =>
  sequential({
    requests: {
      *topUp({ shop, receipt, phone, amount }: Sale, node) {
        const key = `${shop}/${receipt}`;
        return yield* node.call<number>("carrier", { kind: "credit", phone, amount, key });
      },
    },
  });
