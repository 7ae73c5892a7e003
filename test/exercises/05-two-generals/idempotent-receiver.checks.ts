/** Judges `05-two-generals/idempotent-receiver`: two clients and a replica whose handler is the answer's. */
import { always, grading, remoteCall, sometimes } from "distlab";
import type {
  AnyProtocol,
  ClientState,
  Data,
  IdempotentReceiver,
  Property,
  Random,
  ReplicaTable,
  World,
} from "distlab";

type Receive = IdempotentReceiver["receive"];

const empty: ReplicaTable = { rows: [], memory: {} };

/** The system: so many rows for each client, whose ids are alike. */
function shop(
  answer: grading.Answer,
  calls: { ann: number; bob: number },
  attempts: number,
): { readonly [node: string]: AnyProtocol } {
  const receive = answer.handler<Receive>("receive");
  const replica = {
    name: "replica",
    start: (): ReplicaTable => ({ rows: [], memory: {} }),
    onMessage: receive,
    view: (state: ReplicaTable) => ({ fields: { rows: state.rows } }),
  };
  const client = (name: "ann" | "bob") => {
    const rows = Array.from({ length: calls[name] }, (_, index) => `${name} ${index + 1}`);
    return remoteCall({ calls: rows, attempts, client: name, server: "replica" })[name]! as unknown as AnyProtocol;
  };
  return { ann: client("ann"), bob: client("bob"), replica: replica as unknown as AnyProtocol };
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
      const client = random.pick(["ann", "bob", "ann1", "constructor", inMemory]);
      const used = requests.filter(([name]) => name === client).map(([, id]) => id);
      const free = [0, 1, 2, 3, 10, 11, 12, 100, 101, 110, 111, 120, 121].filter((id) => !used.includes(id));
      requests.push([client, random.pick(free), grading.anyValue(random)]);
    }
  }
  return requests;
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["receive"],
  hints: [
    "How can the replica know that it has seen a request before? Keep what it needs in `state.memory`.",
    "The first reply may have been lost. Answer every copy of a request, with the same result as the first time.",
    "Store the result of each request under its client and id together, for example `${client}/${request.id}`.",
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
        for (let id = 0; id < 300; id++) state = receiveOnce(answer, state, "ann", id, 0).state;
        for (const id of [0, 299]) {
          grading.expectEqual(
            receiveOnce(answer, state, "ann", id, 0).state.rows.length,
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
