/** Judges `21-isolation/overloaded-ferry` by the committed rows, and by the answers that drivers get. */
import type { Data } from "distlab";
import { answeredAfterRefusal, answeredEarly, callsOf, fieldOf, leadingTo } from "../repair-hints";
import type { Moves } from "../repair-hints";
import { need, repairExercise, shown, store } from "../repairs";

type Asked = { kind: "board"; sailing: string; vehicle: string; tonnes: number };
type Row = { table: string; key: string; value: Data };
/** `versions` has all committed writes, in order. A transaction sees the first `sees` of them. */
type Database = { versions: Row[]; begun: number; open: { [tx: string]: { sees: number; writes: Row[] } } };

const limit = 40;

const rowsOf = (versions: readonly Row[], table: string): { [key: string]: Data } =>
  Object.fromEntries(versions.filter((row) => row.table === table).map(({ key, value }) => [key, value]));

/** Undefined if the transaction has ended. */
function transactionOf({ open, begun }: Database, tx: number): Database["open"][string] | undefined {
  need(Number.isInteger(tx) && tx >= 1 && tx <= begun, "tx must be a number that begin has returned");
  return open[tx];
}

const db = store<Database>(
  { versions: [], begun: 0, open: {} },
  {
    begin(state) {
      state.open[++state.begun] = { sees: state.versions.length, writes: [] };
      return state.begun;
    },
    scan(state, { tx, table }: { tx: number; table: string }) {
      const { sees = 0, writes = [] } = transactionOf(state, tx) ?? {};
      return rowsOf([...state.versions.slice(0, sees), ...writes], table);
    },
    put(state, { tx, table, key, value = null }: { tx: number; table: string; key: string; value?: Data }) {
      need(typeof table === "string" && typeof key === "string", "table and key must be strings");
      transactionOf(state, tx)?.writes.push({ table, key, value });
    },
    commit(state, { tx }: { tx: number }) {
      const transaction = transactionOf(state, tx);
      if (transaction === undefined) return false;
      delete state.open[tx];
      const { sees, writes } = transaction;
      const isWritten = (row: Row): boolean => writes.some(({ table, key }) => table === row.table && key === row.key);
      if (state.versions.slice(sees).some(isWritten)) return false;
      state.versions.push(...writes);
      return true;
    },
  },
);

const board = (wave: number, name: string, tonnes: number): Asked[] => [
  { kind: "board", sailing: `sailing-${wave}`, vehicle: `${name}-${wave}`, tonnes },
];

function hintFor(rule: string, moves: Moves, about?: Data): string | undefined {
  if (rule === "no sailing is overloaded") {
    const commits = callsOf(moves, "commit").filter(({ result }) => result === true);
    const scans = callsOf(leadingTo(moves, commits.at(-1)), "scan").filter((move) => fieldOf(move, "table") === about);
    if (Object.keys(Object(scans.at(-1)?.result)).length >= commits.length - 1 && scans.length > 0) return undefined;
    const tables = new Set(callsOf(moves, "put").map((move) => fieldOf(move, "table")));
    return tables.size > 1
      ? "The last two commits both succeeded. Compare what each of those transactions read and wrote: is there a row that both have written, after reading in the same transaction?"
      : "Both transactions committed, and neither saw the other's vehicle, however late it looked. When does db refuse a commit?";
  }
  const own = leadingTo(
    moves,
    moves.findLast(({ kind }) => kind === "answer"),
  );
  const vehicle = String(fieldOf(own[0], "vehicle"));
  const scan = callsOf(own, "scan").findLast((move) => fieldOf(move, "table") === fieldOf(own[0], "sailing"));
  if (vehicle in Object(scan?.result))
    return "The vehicle had its row already, from another run of your handler. How does your code count that row?";
  return (
    answeredAfterRefusal(own, "commit") ??
    answeredEarly(own, "put", "commit") ??
    "Which rows were committed when this answer was given, and how did your code get from them to its answer?"
  );
}

export default repairExercise<Asked>({
  claim: "no sailing is overloaded, and no vehicle that fits is turned away",
  hints: [
    "Both transactions committed. Which rows did each of them read, and which did it write?",
    "The database notices a conflict only if two transactions write the same row.",
    "In the same transaction, also write one row that all bookings of this sailing share, in a table of your own. Start again if the commit fails.",
  ],
  difference:
    "The solution writes a row whose only purpose is to conflict, which is called materialising the conflict. That row could also hold the sailing's total weight.",
  incidentHints: [
    "This is write skew: both transactions read the same snapshot, and wrote different rows. Another look before the commit would not help. Two bookings of one sailing must be made to conflict.",
    "Before the commit, let the same transaction also `put` one row that all bookings of this sailing share: in a table of your own, with the sailing as its key, and any value. The loop already starts again when a commit is refused.",
  ],
  complaints: [
    {
      goal: "many conflicts in a row",
      text: "“On the first day of the holidays, one lorry's booking lost to one car after another, and then it went wrong.”\n\nOther bookings can commit before yours any number of times. A vehicle may be turned away only if it does not fit beside those that have a row.\n\nFor example, after 5 cars of 1 tonne each, a lorry of 35 tonnes must still get its place.",
      titles: ["a rival gets ahead again and again"],
      hints: [
        "A refused commit says that another booking was faster. It says nothing about the weight.",
        "Write the sailing's shared row in every attempt, whatever the server, the weight or the load. After a refused commit, begin a new transaction and scan again, with no limit on tries.",
      ],
    },
    {
      goal: "repeats and mixed faults",
      text: "“We cannot say what happened. It was a bad day.”\n\nA server can crash at any moment, and restarts with only what it has saved. A client repeats its request, at either server, until it is answered. A call can still take effect after you have given up on it. One vehicle can book several sailings. Every request must be answered within 30 seconds after the faults end.",
      hints: [
        "Another run of your handler may have booked this vehicle already. Its row in this sailing's table is the only sure sign of that.",
        "In each attempt, scan the sailing's table, and answer true at once if it has the vehicle's row. Otherwise check the weight, write both the vehicle's row and the sailing's shared row, and answer true only if the commit returns true. Use no timeout, and keep nothing in the server's state.",
      ],
    },
  ],
  words: {
    board: ({ vehicle, tonnes }: Asked) => `board ${vehicle} (${tonnes} t)`,
    begin: () => "begin",
    scan: ({ table }: Row, rows: object) => [`read ${table}`, shown(Object.keys(rows ?? {}))],
    put: ({ table, key }: Row) => `put ${key} into ${table}`,
    commit: (_, isDone: boolean) => ["commit", isDone ? undefined : "refused"],
  },
  hintFor,
  services: () => ({ db }),
  wave(number, random) {
    const weights = random.pick([
      [15, 15, 20, 25],
      [15, 15, 20, 25],
      [2, 5, 10, 19, 30, 36, 40],
    ]);
    return ["lorry", "coach", "tanker"].map((name) => board(number, name, random.pick(weights)));
  },
  incident: {
    visits: [
      { atMs: 1, to: "A", requests: board(1, "lorry", 25) },
      { atMs: 51, to: "A", requests: board(1, "coach", 25) },
    ],
  },
  secondIncident: {
    title: "one vehicle books two sailings",
    visits: [
      {
        atMs: 1,
        to: "A",
        requests: ["sailing-1", "sailing-2"].map((sailing) => ({
          kind: "board",
          sailing,
          vehicle: "lorry-1",
          tonnes: 25,
        })),
      },
    ],
  },
  contention: {
    kinds: ["commit"],
    loser: (losses) => board(1, "lorry", limit - losses),
    rival: (number) => board(1, `car${number}`, 1),
  },
  expectedReply: (_request, result) => (typeof result === "boolean" ? undefined : "true or false"),
  safety({ calls, stateOf }) {
    const { versions } = stateOf<Database>("db");
    for (const { operation, result } of calls) {
      const { sailing, vehicle, tonnes } = operation;
      const rows = rowsOf(versions, sailing);
      const load = Object.values(rows).reduce((sum: number, value) => sum + (typeof value === "number" ? value : 0), 0);
      if (load > limit)
        return { rule: "no sailing is overloaded", sentence: `${sailing} carries ${load} tonnes`, about: sailing };
      if (result === true && rows[vehicle] !== tonnes) {
        const sentence = `${vehicle} is accepted, but ${sailing} has no row with its ${tonnes} tonnes`;
        return { rule: "an accepted vehicle has its row", sentence, about: vehicle };
      }
      if (result === false && (Object.hasOwn(rows, vehicle) || load + tonnes <= limit)) {
        const fact = Object.hasOwn(rows, vehicle) ? "has a row for it" : `carries only ${load} tonnes`;
        const sentence = `${vehicle} (${tonnes} tonnes) is turned away, but ${sailing} ${fact}`;
        return { rule: "only a vehicle that does not fit is turned away", sentence, about: vehicle };
      }
    }
    return undefined;
  },
});
