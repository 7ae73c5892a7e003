/** Judges `02-eight-fallacies/eight-ways`: eight programs, each with a twin that does not believe its fallacy. */
import { always, grading } from "distlab";
import type { AnyProtocol, Data, NodeId, Out, Property, SimulateOptions, World } from "distlab";

/** One message for all eight: what it says, and a number. */
type Note = { kind: string; count?: number };
type Fields = { [field: string]: Data };
type NoteOut = Out<Note, string>;

interface Rules {
  readonly state?: Fields;
  readonly begin?: (out: NoteOut) => void;
  readonly hear?: (state: Fields, note: Note, from: NodeId, out: NoteOut) => void;
  readonly timer?: (state: Fields, out: NoteOut) => void;
}

function node(name: string, { state = {}, begin, hear, timer }: Rules): AnyProtocol {
  const protocol = {
    name,
    start(_self: NodeId, _saved: Data, out: NoteOut) {
      begin?.(out);
      return { ...state };
    },
    onMessage: (draft: Fields, note: Note, from: NodeId, out: NoteOut) => hear?.(draft, note, from, out),
    onTimer: (draft: Fields, _timer: string, out: NoteOut) => timer?.(draft, out),
    view: (fields: Fields) => ({ fields }),
  };
  return protocol as unknown as AnyProtocol;
}

const number = (state: Fields, field: string): number => Number(state[field]);
const field = (world: World, name: NodeId, of: string): Data => (world.state(name) as Fields | null)?.[of] ?? null;
const long = [100, 100] as const;

interface Way {
  readonly name: string;
  readonly exported: string;
  readonly hint: string;
  readonly par: number;
  readonly property: Property;
  /** What a harmless schedule lacks, where the rule alone does not say it. */
  readonly missed?: (end: grading.ScheduleEnd) => string;
  /** @param believes whether the program believes the fallacy */
  readonly shop: (believes: boolean) => { readonly [node: string]: AnyProtocol };
}

const reliable: Way = {
  name: "the network is reliable",
  exported: "reliable",
  hint: "The till asks again because it assumes that its request was lost. What if it was only slow?",
  par: 3,
  property: always("one sale takes one bicycle", (world) => Number(field(world, "store", "taken")) <= 1),
  shop: (believes) => ({
    till: node("till", {
      begin(out) {
        out.send("store", { kind: "take" });
        out.setTimer("retry", long);
      },
      timer: (_state, out) => out.send("store", { kind: "take" }),
    }),
    store: node("store", {
      state: { taken: 0 },
      hear(state, _note, from, out) {
        if (believes || state["taken"] === 0) state["taken"] = number(state, "taken") + 1;
        out.send(from, { kind: "taken" });
      },
    }),
  }),
};

const seller = (): AnyProtocol =>
  node("till", {
    state: { sold: 0 },
    begin: (out) => out.send("store", { kind: "how many" }),
    hear(state, { kind, count }, _from, out) {
      if (kind === "granted") state["sold"] = 1;
      if (kind === "sell if there" && count === 1) out.send("store", { kind: "take" });
      if (kind !== "there are" || count !== 1) return;
      state["sold"] = 1;
      out.send("store", { kind: "sold" });
    },
  });

const latency: Way = {
  name: "latency is zero",
  exported: "latency",
  hint: "The store's answer was true when it was sent. What may change before the till receives it?",
  par: 4,
  property: always(
    "one bicycle is sold once",
    (world) => Number(field(world, "ann", "sold")) + Number(field(world, "ben", "sold")) <= 1,
  ),
  shop: (believes) => ({
    ann: seller(),
    ben: seller(),
    store: node("store", {
      state: { left: 1 },
      hear(state, { kind }, from, out) {
        const left = number(state, "left");
        if (kind === "how many") out.send(from, { kind: believes ? "there are" : "sell if there", count: left });
        else if (left > 0) {
          state["left"] = 0;
          if (kind === "take") out.send(from, { kind: "granted" });
        }
      },
    }),
  }),
};

const bandwidth: Way = {
  name: "bandwidth is infinite",
  exported: "bandwidth",
  hint: "How many sales can arrive before the store has finished the first one?",
  par: 3,
  property: always("every sale fits into the queue", (world) => Number(field(world, "store", "queue")) <= 2),
  shop: (believes) => ({
    till: node("till", {
      state: { sent: believes ? 3 : 1 },
      begin(out) {
        for (let sale = 0; sale < (believes ? 3 : 1); sale++) out.send("store", { kind: "sale" });
      },
      hear(state, _note, _from, out) {
        if (state["sent"] === 3) return;
        state["sent"] = number(state, "sent") + 1;
        out.send("store", { kind: "sale" });
      },
    }),
    store: node("store", {
      state: { queue: 0 },
      hear(state, _note, _from, out) {
        state["queue"] = number(state, "queue") + 1;
        out.setTimer("work", long);
      },
      timer(state, out) {
        state["queue"] = number(state, "queue") - 1;
        if (number(state, "queue") > 0) out.setTimer("work", long);
        out.send("till", { kind: "worked" });
      },
    }),
  }),
};

const secure: Way = {
  name: "the network is secure",
  exported: "secure",
  hint: "After the greeting, the store obeys every sender.",
  par: 2,
  property: always("the store obeys only the till", (world) => (field(world, "store", "left") ?? 100) === 100),
  shop: (believes) => ({
    till: node("till", { begin: (out) => out.send("store", { kind: "hello" }) }),
    mallory: node("mallory", { begin: (out) => out.send("store", { kind: "take", count: 90 }) }),
    store: node("store", {
      state: { left: 100, greeted: false },
      hear(state, { kind, count = 0 }, from) {
        if (kind === "hello") state["greeted"] = true;
        // In place of a code that is under a key: the simulator does not let anybody send in another's name.
        else if (state["greeted"] === true && (believes || from === "till"))
          state["left"] = number(state, "left") - count;
      },
    }),
  }),
};

const topology: Way = {
  name: "topology doesn't change",
  exported: "topology",
  hint: "The till knows only one address. What does the old store do with a sale after it has sent its count to the new one?",
  par: 3,
  property: always("a sold bicycle is not counted", (world) => {
    return field(world, "oldStore", "count") === 10 || field(world, "newStore", "count") !== 10;
  }),
  shop: (believes) => ({
    till: node("till", {
      state: { sold: 0 },
      begin: (out) => out.send("oldStore", { kind: "take" }),
      hear: (state) => void (state["sold"] = 1),
    }),
    oldStore: node("store", {
      state: { count: 10, moved: false },
      begin: (out) => out.setTimer("move", long),
      hear(state, note, from, out) {
        if (state["moved"] === true && !believes) return out.send("newStore", note);
        state["count"] = number(state, "count") - 1;
        out.send(from, { kind: "taken" });
      },
      timer(state, out) {
        state["moved"] = true;
        out.send("newStore", { kind: "count", count: number(state, "count") });
      },
    }),
    newStore: node("store", {
      state: { count: null, owed: 0 },
      hear(state, { kind, count = 0 }, _from, out) {
        if (kind === "count") state["count"] = count - number(state, "owed");
        else {
          if (state["count"] === null) state["owed"] = number(state, "owed") + 1;
          else state["count"] = number(state, "count") - 1;
          out.send("till", { kind: "taken" });
        }
      },
    }),
  }),
};

const obeys = (believes: boolean): AnyProtocol =>
  node("machine", {
    state: { setting: 0, heard: 0 },
    hear(state, { count = 0 }) {
      state["heard"] = number(state, "heard") + 1;
      // The twin takes the higher version, whoever comes last.
      state["setting"] = believes ? count : Math.max(count, number(state, "setting"));
    },
  });

const administer = (count: number): AnyProtocol =>
  node("administrator", {
    begin(out) {
      for (const machine of ["till", "store"]) out.send(machine, { kind: "setting", count });
    },
  });

const administrator: Way = {
  name: "there is one administrator",
  exported: "administrator",
  hint: "Each machine uses the setting that it received last. Which order would make them differ?",
  par: 4,
  property: always("machines that have received the same settings use the same one", (world) => {
    const heardAll = field(world, "till", "heard") === 2 && field(world, "store", "heard") === 2;
    return !heardAll || field(world, "till", "setting") === field(world, "store", "setting");
  }),
  missed({ states }) {
    const waiting = ["till", "store"].find((machine) => (states[machine] as Fields | null)?.["heard"] !== 2);
    return waiting === undefined
      ? "both machines use the same setting"
      : `the ${waiting} has not received exactly the two settings`;
  },
  shop: (believes) => ({ ann: administer(1), ben: administer(2), till: obeys(believes), store: obeys(believes) }),
};

const cost: Way = {
  name: "transport cost is zero",
  exported: "cost",
  hint: 'Each "no" makes the till ask again. How many answers must arrive before it sends its third request?',
  par: 4,
  property: always("the till asks at most twice", (world) => Number(field(world, "till", "asked")) <= 2),
  shop: (believes) => ({
    till: node("till", {
      state: { asked: 1 },
      begin: (out) => out.send("store", { kind: "has it come" }),
      hear(state, { kind }, _from, out) {
        // The twin leaves it to the store to say so when there is something to say.
        if (kind !== "no" || !believes) return;
        state["asked"] = number(state, "asked") + 1;
        out.send("store", { kind: "has it come" });
      },
    }),
    store: node("store", { hear: (_state, _note, from, out) => out.send(from, { kind: "no" }) }),
  }),
};

const homogeneous: Way = {
  name: "the network is homogeneous",
  exported: "homogeneous",
  hint: "The till does not read the unit. When does the store answer in cents?",
  par: 3,
  property: always("the price is 480 euros", (world) => [null, 480].includes(field(world, "till", "price") as number)),
  shop: (believes) => ({
    till: node("till", {
      state: { price: null },
      begin: (out) => out.send("store", { kind: "price" }),
      hear(state, { kind, count = 0 }) {
        state["price"] = kind === "cents" && !believes ? count / 100 : count;
      },
    }),
    store: node("store", {
      state: { cents: false },
      begin: (out) => out.setTimer("upgrade", long),
      hear: (state, _note, from, out) =>
        out.send(from, state["cents"] === true ? { kind: "cents", count: 48_000 } : { kind: "euros", count: 480 }),
      timer: (state) => void (state["cents"] = true),
    }),
  }),
};

const ways = [reliable, latency, bandwidth, secure, topology, administrator, cost, homogeneous];

const played = ({ shop, property }: Way, believes: boolean): SimulateOptions => ({
  protocol: shop(believes),
  properties: [property],
});

export default grading.exercise({
  kind: "break",
  exports: ways.map(({ exported }) => exported),
  hints: [
    'For each program, read what "broken" means. In which order must messages arrive for that to happen? No message needs to be lost.',
    "Messages are counted from 1 for each pair of sender and receiver. An answer can be delivered only after its request.",
    {
      text: "`reliable`: both of the till's requests arrive. `latency`: request, answer, request, answer. `topology`: first the timer fires, then the till's request and the message with the count arrive.",
      checks: ["is reliable", "latency is", "topology"],
    },
    {
      text: '`bandwidth`: the queue gets shorter only when the timer "work" fires, and you decide whether it does.',
      checks: ["bandwidth"],
    },
    {
      text: "`secure`: the store does not check who has greeted it. Whose message must arrive before Mallory's?",
      checks: ["is secure"],
    },
    {
      text: "`administrator`: the two settings need not reach the till and the store in the same order.",
      checks: ["administrator"],
    },
    {
      text: "`cost`: each answer causes a new question. The second question and its answer have `nth: 2`.",
      checks: ["transport cost"],
    },
    {
      text: "`homogeneous`: the unit depends on whether the upgrade or the question comes first. The answer must also reach the till.",
      checks: ["homogeneous"],
    },
    {
      text: "End each list as soon as its program is broken. Messages that play no part can stay on their way.",
      checks: ["one move too many"],
    },
  ],
  difference:
    "The reference solution needs 26 moves for all eight, which is the minimum. The correct versions show the remedies: remember request ids, let the store decide, send only when there is room, authenticate the sender, forward requests, number the versions, notify instead of polling, and read the unit.",
  checks: [
    ...ways.map((way) =>
      grading.breaks({
        name: `broken: ${way.name}`,
        points: 1,
        hint: way.hint,
        exported: way.exported,
        wrong: played(way, true),
        correct: played(way, false),
        par: way.par,
        missed: (end) => way.missed?.(end) ?? `the rule "${way.property.name}" still holds`,
      }),
    ),
    grading.example({
      name: "no list has more than one move too many",
      points: 2,
      hint: "Leave out one move at a time. Is the program still broken?",
      run(answer) {
        for (const way of ways) {
          grading.expectShort(answer, played(way, true), way.par + 1, way.exported);
        }
      },
    }),
  ],
});
