/** Judges `21-isolation/write-skew`: the schedule is played with snapshot isolation, and at the level "serializable". */
import { always, committedRows, grading, statements, transactionalStore } from "distlab";
import type { IsolationLevel, SimulateOptions, Step } from "distlab";

const { count, write } = statements;
const book = (who: string): Step[] => [
  count("room 5/"),
  (seen) => (seen("room 5/") === 0 ? write(`room 5/${who}`, 10) : null),
];
const bookings = (isolation: IsolationLevel) =>
  transactionalStore({ isolation, rows: {}, transactions: { Ann: book("Ann"), Ben: book("Ben") } });

const bookedOnce = always<ReturnType<typeof bookings>>("the room is booked only once", (world) => {
  const booked = Object.keys(committedRows(world.state("DB")!.database));
  return booked.length <= 1 || `the committed rows are ${booked.join(" and ")}`;
});
const played = (isolation: IsolationLevel): SimulateOptions =>
  ({ protocol: bookings(isolation), properties: [bookedOnce] }) as SimulateOptions;
const wrong = played("snapshot");

/** The length of the shortest run that there is. */
const par = 10;

/** Which part of the goal a schedule has not reached. */
function missed({ states }: grading.ScheduleEnd): string {
  const { database } = states["DB"] as { database: Parameters<typeof committedRows>[0] };
  const [booked] = Object.keys(committedRows(database));
  return booked === undefined ? "no booking is committed" : `only one booking is committed: ${booked}`;
}

export default grading.exercise({
  kind: "break",
  exports: ["schedule"],
  hints: [
    { text: "What must Ann's transaction find for her to insert a booking? And Ben's?", checks: ["both bookings"] },
    {
      text: "Both must count before either of them commits. After that, let both transactions run to completion.",
      checks: ["both bookings"],
    },
    "Ann and Ben take turns: both send Count, both get the answer, both send Write, both get the answer, both send Commit.",
    {
      text: "Each statement takes two moves: the request reaches DB, and then its answer reaches the client. Only then does the client's next request exist.",
      checks: ["every move"],
    },
    { text: "A booking is committed when DB receives the Commit. The answer need not arrive.", checks: ["at most"] },
  ],
  difference: "The reference solution has ten moves, and no schedule has fewer.",
  checks: [
    grading.possible({
      name: "every move is possible",
      points: 1,
      hint: "`nth` counts the messages from one sender to one receiver, starting at 1. A client sends its next message only when the last answer has arrived.",
      kinds: ["deliver"],
      wrong,
    }),
    grading.breaks({
      name: 'both bookings are committed, but not at the level "serializable"',
      points: 4,
      hint: "What does each of the two counts find, and which bookings are committed at the end?",
      wrong,
      correct: played("serializable"),
      par,
      missed,
    }),
    grading.short({
      points: 1,
      hint: "What does the goal ask for, and after which of your moves is it reached?",
      wrong,
      most: par,
    }),
  ],
});
