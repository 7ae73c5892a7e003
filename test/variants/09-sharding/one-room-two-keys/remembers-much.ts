// Never asks the directory, remembers what is certain, and lets a repeat wait for the first handler.
import { hashUnit, sequential } from "distlab";
import type { SequentialNode, Steps } from "distlab";

type Booking = { guest: string; hotel: string; room: number; first: number; last: number };
type Found = { slots: number[]; bookings: Booking[] };
type State = { owners: number[]; stored: Booking[]; answers: { [guest: string]: boolean | null } };

const machines = ["north", "south", "west", "east"];

const clash = (one: Booking, other: Booking) =>
  one.hotel === other.hotel && one.room === other.room && one.first <= other.last && other.first <= one.last;

function* add(node: SequentialNode<State>, booking: Booking): Steps<boolean> {
  if (yield* node.local(({ stored }) => stored.some((other) => clash(other, booking)))) return false;
  const slot = Math.floor(12 * hashUnit(JSON.stringify([booking.hotel, booking.room])));
  for (let owner = yield* node.local(({ owners }) => owners[slot]!); ; owner = (owner + 1) % 4) {
    const reply = yield* node.within(300, node.call<string>(machines[owner]!, { kind: "add", slot, booking }), "moved");
    if (reply === "moved") continue;
    yield* node.local(({ owners, stored }) => {
      owners[slot] = owner;
      if (reply === "stored") stored.push({ ...booking });
    });
    return reply === "stored";
  }
}

export const server = () =>
  sequential({
    state: (): State => ({ owners: [0, 0, 0, 0, 1, 1, 1, 1, 2, 2, 2, 2], stored: [], answers: {} }),
    requests: {
      *book({ booking }: { booking: Booking }, node) {
        const { guest } = booking;
        if (!(yield* node.local(({ answers }) => guest in answers))) {
          yield* node.local(({ answers }) => (answers[guest] = null));
          const isStored = yield* add(node, booking);
          return yield* node.local(({ answers }) => (answers[guest] = isStored));
        }
        for (;;) {
          const answer = yield* node.local(({ answers }) => answers[guest]);
          if (answer !== null) return answer;
          yield* node.sleep(20);
        }
      },
      *guests({ hotel, night }: { hotel: string; night: number }, node) {
        for (let pauseMs = 50; ; pauseMs = Math.min(2 * pauseMs, 25_000)) {
          const replies = yield* node.all(machines.map((to) => node.call<Found>(to, { kind: "find", hotel, night })));
          const slots = replies.flatMap((reply) => reply.slots);
          if (slots.length === 12 && new Set(slots).size === 12)
            return replies.flatMap(({ bookings }) => bookings.map(({ guest }) => guest));
          yield* node.sleep(pauseMs);
        }
      },
    },
  });
