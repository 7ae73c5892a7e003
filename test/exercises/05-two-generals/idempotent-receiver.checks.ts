/** Judges `05-two-generals/idempotent-receiver`: two clients and a replica whose handler is the answer's. */
import { always, grading, remoteCall, sometimes } from "distlab";
import type {
  AnyProtocol,
  ClientState,
  Data,
  IdempotentReceiver,
  Property,
  Protocol,
  Random,
  ReplicaTable,
  World,
} from "distlab";

type Receive = IdempotentReceiver["receive"];

const empty: ReplicaTable = { rows: [], memory: {} };

function replicaOf(answer: grading.Answer): AnyProtocol {
  const receive = answer.handler<Receive>("receive");
  const replica = {
    name: "replica",
    start: (): ReplicaTable => ({ rows: [], memory: {} }),
    onMessage: receive,
    view: (state: ReplicaTable) => ({ fields: { rows: state.rows } }),
  };
  return replica as unknown as AnyProtocol;
}

/** The system: so many rows for each client, whose ids are alike. */
function shop(
  answer: grading.Answer,
  calls: { ann: number; bob: number },
  attempts: number,
): { readonly [node: string]: AnyProtocol } {
  const client = (name: "ann" | "bob") => {
    const rows = Array.from({ length: calls[name] }, (_, index) => `${name} ${index + 1}`);
    return remoteCall({ calls: rows, attempts, client: name, server: "replica" })[name]! as unknown as AnyProtocol;
  };
  return { ann: client("ann"), bob: client("bob"), replica: replicaOf(answer) };
}

const table = (world: World): readonly Data[] => (world.state("replica") as ReplicaTable | null)?.rows ?? [];

const onceEach: Property = always("no row is in the table twice", (world) => {
  const rows = table(world);
  const twice = rows.find((row, index) => rows.indexOf(row) !== index);
  return twice === undefined || `${JSON.stringify(twice)} is in the table twice`;
});

const truthful: Property = always("every reply names the right row", (world) => {
  for (const { client, operation, result } of world.history) {
    if (result === undefined || table(world)[Number(result) - 1] === operation) continue;
    return `${client} asked for the row ${JSON.stringify(operation)} and got the number ${String(result)}, but row ${String(result)} is ${JSON.stringify(table(world)[Number(result) - 1] ?? null)}`;
  }
  return true;
});

function unanswered(world: Pick<World, "state">): string | undefined {
  return ["ann", "bob"].find((client) => {
    const state = world.state(client) as ClientState | null;
    return state === null || state.outcomes.filter((outcome) => outcome === "done").length < state.calls;
  });
}

/** Without it, a replica that does nothing would be safe. */
const everyoneIsAnswered: Property = sometimes("every request is answered", (world) => unanswered(world) === undefined);

function receiveOnce(answer: grading.Answer, state: ReplicaTable, client: string, id: number, body: Data) {
  const request = { kind: "Call", id, body };
  return grading.attempt(answer.handler<Receive>("receive"), state, (out) => [request, client, out]);
}

/** More than one reply does no harm: the line may repeat it anyway. */
function expectReply(
  sent: grading.Attempt<Data>["sent"],
  { to, id, result }: { to: string; id: number; result: number },
) {
  const expected = { to, message: { kind: "Reply", id, result } };
  grading.expectTrue(sent.length > 0, "there is no reply", { expected: `a reply to ${to}`, happened: "silence" });
  for (const one of sent) grading.expectEqual(one, expected, "the reply");
}

type Request = readonly [client: string, id: number, body: Data];

/** A client that is also the name of something in the answer's memory. */
const inMemory = "(a name in your state.memory)";

/** Several requests of a client may be open, so their ids come in any order. About half of what arrives are copies. */
function requestsOf(random: Random): Request[] {
  const requests: Request[] = [];
  for (let more = random.index(12); more >= 0; more--) {
    const copied = requests[random.index(requests.length)];
    if (copied !== undefined && random.chance(0.4)) requests.push(copied);
    else {
      const client = random.pick(["ann", "bob", "ann1", "eve", inMemory]);
      const used = requests.filter(([name]) => name === client).map(([, id]) => id);
      const free = [0, 1, 2, 3, 10, 11, 12, 100, 101, 110, 111, 120, 121].filter((id) => !used.includes(id));
      requests.push([client, random.pick(free), grading.anyValue(random)]);
    }
  }
  return requests;
}

/** A client that sends its next request whenever a story fires its timer. */
const senderOf = (requests: readonly Request[]): Protocol<{ sent: number }, Data, "send"> => ({
  name: "client",
  start(_self, _saved, out) {
    out.setTimer("send", [1, 1]);
    return { sent: 0 };
  },
  onTimer(state, _timer, out) {
    const [, id, body] = requests[state.sent++]!;
    out.send("replica", { kind: "Call", id, body });
    out.setTimer("send", [1, 1]);
  },
  onMessage() {},
  view: () => ({ fields: {} }),
});

/** Lets a request arrive. @returns the result of the reply that has its id, if there is one */
function ask(story: grading.Story, [client, id]: Request, isReplyLost: boolean): Data | undefined {
  const after = story.now;
  story.fire(client, "send");
  story.deliver({ to: "replica" });
  if (isReplyLost) story.lose();
  else story.deliverAll();
  const replies = story
    .sent({ to: client, after })
    .map(({ message }) => Object(message) as { readonly [field: string]: Data });
  return replies.find((reply) => reply["kind"] === "Reply" && reply["id"] === id)?.["result"];
}

/** The requests arrive in this order. If one is listed again, its earlier reply is lost. */
const storyOf =
  (requests: readonly Request[]): grading.StoryScript =>
  (story, answer) => {
    const { codeText, counted } = grading;
    const clients = Object.fromEntries(
      requests.map(([name]) => [name, senderOf(requests.filter(([client]) => client === name))]),
    );
    story.start({ protocol: { ...clients, replica: replicaOf(answer) } });
    const isLong = requests.length > 8;
    for (const [index, request] of requests.entries()) {
      const [client, id, body] = request;
      const isReplyLost = requests.includes(request, index + 1);
      const result = ask(story, request, isReplyLost);
      if (isLong && index > 0 && index < requests.length - 1) {
        if (index === requests.length - 2) story.say(`${client} sends ${index} other requests.`);
        continue;
      }
      const row = codeText(body);
      const verb = requests.indexOf(request) < index ? "repeats" : "sends";
      const reply =
        result === undefined
          ? "sends back no result for this id"
          : `answers “row ${codeText(result)}”${isReplyLost ? ", but the reply is lost" : ""}`;
      story.say(`${client} ${verb} request ${id}: insert ${row}. The replica ${reply}.`);
      const rows = story.state<ReplicaTable>("replica").rows.map((one) => codeText(one));
      const stored = rows.filter((one) => one === row).length;
      const wanted = new Set(requests.slice(0, index + 1).filter((other) => other[2] === body)).size;
      const count = `${counted(wanted, "request")} asked for ${row}, but the table has it ${stored === 1 ? "only once" : `${stored} times`}.`;
      if (stored > wanted) story.broken(count);
      if (isReplyLost) continue;
      if (result === undefined) story.unanswered(`${client} still does not know whether ${row} is stored.`);
      const found = rows[Number(result) - 1];
      const told = `${client} was told that ${row} is in row ${codeText(result)}`;
      if (stored === 0) story.broken(`${told}, but it is not in the table.`);
      if (found !== row) story.broken(`${told}, but ${found ? `that row holds ${found}` : "there is no such row"}.`);
      if (stored < wanted) story.broken(count);
      if (wanted > 1 && Number(result) === 1) story.broken(`${told}, but that row belongs to the earlier request.`);
    }
  };

const bob: Request = ["Ann", 0, "Bob"];
const eve: Request = ["Ann", 1, "Eve"];
const sam: Request = ["Ben", 0, "Sam"];
const later = (length: number): Request[] => Array.from({ length }, (_, index) => ["Ann", index + 1, index + 1]);

const arrivals: readonly (readonly Request[])[] = [
  [bob, eve, sam],
  [bob, bob],
  [bob, bob, bob],
  [bob, sam],
  [bob, eve, bob],
  [eve, bob, eve],
  [bob, eve, bob, eve],
  [bob, sam, bob, sam],
  [bob, ["Ben", 1, "Sam"], bob],
  [bob, bob, eve],
  [bob, ["Ann", 1, "Bob"]],
  [bob, ["Ben", 0, "Bob"]],
  [
    ["Ann", 10, "Bob"],
    ["Ann1", 0, "Eve"],
  ],
  [["Ann", 10, "Bob"], eve],
  [
    ["Ann", 0, 0],
    ["Ann", 1, ["Bob", "Eve"]],
  ],
  [bob, ...later(20), bob],
  [bob, ...later(110), bob],
];
const stories = arrivals.map(storyOf);

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["receive"],
  harm: { stories },
  hints: [
    {
      text: "How can the replica know that it has seen a request before? Keep what it needs in `state.memory`.",
      checks: ["a repeated request", "on a bad network", "no row is inserted twice"],
    },
    {
      text: "The first reply may have been lost. Answer every copy of a request, with the same result as the first time.",
      checks: ["a repeated request"],
      when: /reply/,
    },
    "Store the result of each request under its client and id together, for example `${client}/${request.id}`.",
    {
      text: "A new request adds `request.body` to the table. Reply to its client with the request's own id and the row's number, counted from 1.",
      checks: ["a request inserts"],
    },
    {
      text: "A copy may arrive after any number of newer requests. Remember every request in `state.memory`, and look for it before you insert a row.",
      checks: ["a repeated request"],
      when: /the table|number of rows/,
    },
    {
      text: "An id identifies a request only together with its client. If you join the two into one key, put a separator between them.",
      checks: ["two clients"],
    },
    {
      text: "Equal rows may come from different requests, so a row's contents tell you neither whether a request is new nor which number it gets.",
      checks: ["equal rows"],
    },
    {
      text: "Ids may arrive in any order and with gaps, so a low id can still be new. A row may also be 0 or a list, and a client may have any name.",
      checks: ["any sequence"],
    },
    {
      text: "`state.memory` must stay plain data. Instead of a `Map` or a `Set`, use its own fields: `state.memory[key] = value`.",
      checks: ["a request inserts"],
      when: /\b(?:Map|Set)\b|is not a function/,
    },
  ],
  difference:
    "The reference solution keeps every id for ever. In a real system, clients say which replies they have received, and the server forgets those.",
  checks: [
    grading.example({
      name: "a request inserts a row and is answered",
      points: 1,
      hint: "What should the table and the reply be after one request?",
      run(answer) {
        const { state, sent } = receiveOnce(answer, empty, "ann", 0, "10 Bob");
        grading.expectEqual(state.rows, ["10 Bob"], "the table after one request");
        expectReply(sent, { to: "ann", id: 0, result: 1 });
      },
    }),
    grading.example({
      name: "a repeated request gets the same reply and changes nothing",
      points: 2,
      hint: "The last request is a copy of the first. What was the client told the first time?",
      run(answer) {
        const first = receiveOnce(answer, empty, "ann", 0, "10 Bob");
        const other = receiveOnce(answer, first.state, "ann", 1, "11 Eve");
        const again = receiveOnce(answer, other.state, "ann", 0, "10 Bob");
        grading.expectEqual(again.state.rows, ["10 Bob", "11 Eve"], "the table after a copy of the first request");
        expectReply(again.sent, { to: "ann", id: 0, result: 1 });
      },
      largeCase(answer) {
        let state = empty;
        for (let id = 0; id < 300; id++) state = receiveOnce(answer, state, "ann", id, id + 1).state;
        for (const id of [0, 299]) {
          grading.expectEqual(
            receiveOnce(answer, state, "ann", id, id + 1).state.rows.length,
            300,
            `the number of rows after ann's requests 0 to 299, and a copy of request ${id}`,
          );
        }
      },
    }),
    grading.example({
      name: "two clients may use the same id",
      points: 1,
      hint: "What makes two requests the same, according to the task?",
      run(answer) {
        const first = receiveOnce(answer, empty, "ann", 0, "10 Bob");
        const second = receiveOnce(answer, first.state, "bob", 0, "11 Eve");
        grading.expectEqual(
          second.state.rows,
          ["10 Bob", "11 Eve"],
          "the table after request 0 of ann and request 0 of bob",
        );
        const tenth = receiveOnce(answer, empty, "ann", 10, "10 Bob");
        const alike = receiveOnce(answer, tenth.state, "ann1", 0, "11 Eve");
        const what = "the table after request 10 of ann and request 0 of ann1";
        grading.expectEqual(alike.state.rows, ["10 Bob", "11 Eve"], what);
      },
    }),
    grading.example({
      name: "two different requests may insert equal rows",
      points: 1,
      hint: "Is the second request a copy of the first? What does your code make of it?",
      run(answer) {
        const first = receiveOnce(answer, empty, "ann", 0, "Bob");
        const second = receiveOnce(answer, first.state, "ann", 1, "Bob");
        grading.expectEqual(second.state.rows, ["Bob", "Bob"], "the table after requests 0 and 1, both for a row Bob");
        expectReply(second.sent, { to: "ann", id: 1, result: 2 });
      },
    }),
    grading.generated({
      name: "any sequence of requests and copies fills the table correctly",
      points: 1,
      hint: "After each of these requests, what exactly should the table hold, and which number should the reply name?",
      count: 400,
      input: (random) => [requestsOf(random)] as const,
      call(answer, [requests]) {
        const { memory } = receiveOnce(answer, empty, "ann", 0, "10 Bob").state;
        const name = Object.keys(memory).find((field) => field !== "ann") ?? "results";
        grading.beginCase();
        let state = empty;
        return requests.map(([client, id, body]) => {
          const tried = receiveOnce(answer, state, client === inMemory ? name : client, id, body);
          state = tried.state;
          const [result = null] = tried.sent.map(({ message }) => (message as { result?: Data }).result ?? null);
          return { result, rows: state.rows };
        });
      },
      expected(requests) {
        const seen: (readonly [client: string, id: number])[] = [];
        const rows: Data[] = [];
        return requests.map(([client, id, body]) => {
          const before = seen.findIndex(([other, number]) => other === client && number === id);
          if (before === -1) rows.push(body);
          return { result: before === -1 ? seen.push([client, id]) : before + 1, rows: [...rows] };
        });
      },
      describe: ([requests]) =>
        requests
          .map(([client, id, body]) => `request ${id} of ${client} for the row ${JSON.stringify(body)}`)
          .join(", "),
    }),
    grading.seeds({
      name: "on a bad network, every row is inserted once",
      points: 2,
      hint: "In the run below, look at each request that the replica receives. Has it seen that one before, and what does it remember of it?",
      seeds: 80,
      simulate: (answer) => ({
        run: (seed) => ({
          protocol: shop(answer, { ann: 3, bob: 3 }, 30),
          network: { latencyMs: [10, 150], loss: 0.25, duplication: 0.2 },
          seed,
        }),
        properties: [onceEach, truthful],
        check: (run) => {
          const client = unanswered({ state: (node) => run.states[node] ?? null });
          return client === undefined || `${client} has sent a request 30 times and still has no reply`;
        },
      }),
    }),
    grading.exhaustive({
      name: "no row is inserted twice, whichever message is lost or duplicated",
      points: 3,
      hint: "Look at the last request that the replica receives. Is it new or a copy, and how does the replica treat it?",
      explore: (answer) => ({
        protocol: shop(answer, { ann: 2, bob: 1 }, 2),
        properties: [onceEach, truthful, everyoneIsAnswered],
        time: "asynchronous",
        faults: { drops: 1, duplicates: 1 },
        firings: 1,
      }),
    }),
  ],
});
