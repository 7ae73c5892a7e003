/** Scenarios that expose stale reads. */
import type { NodeId } from "../../../protocol";
import { calm } from "../calm";
import { kindOf } from "../director";
import type { Director, Steps } from "../director";

/**
 * A leader is cut off with a client that only reads, while its successor acknowledges a write as early as it can. The
 * clients are those of the workload `readerAndWriter`.
 */
export function* deposedLeader(director: Director): Steps {
  const { random, servers, scene, run } = director;
  // These two clients are held back, so that each has a request ready at every server.
  director.hold(["ann", "bob"], servers);
  const leader = yield* director.establishedLeader();
  if (leader === undefined) return yield* calm(director);
  const rest = random.shuffled(director.others(leader));
  // A follower that has not heard from the leader is ready for an election while a lease still runs.
  const isReady = random.chance(0.4);
  if (isReady) {
    director.cut(servers, [rest[0]!]);
    director.hold([rest[0]!], servers);
  }
  if (scene.drifts) director.setDrift((server) => (server === leader ? "slow" : "fast"));
  yield* director.linger(350, 450);
  if (random.chance(0.8)) director.alter(run.nodes, run.nodes, director.paced(500), { latencyMs: [0.1, 0.3] });
  yield* director.linger(60, 110);
  const hasLateAnswers = random.chance(0.3);
  if (hasLateAnswers) {
    director.hold(rest, [leader]);
    yield* director.linger(60);
  }
  director.connect(rest);
  director.cut(["cy"], [leader]);
  if (scene.restarts && isReady && random.chance(0.6)) yield* director.reboot(...rest.slice(1));
  director.release(rest, rest);
  const successor = yield* director.newLeader(rest);
  if (successor === undefined) return yield* calm(director);
  director.release(["bob"], [successor]);
  director.hasReached = (yield* director.acknowledgement()) !== undefined;
  yield* readAtOnce(director, leader);
  if (hasLateAnswers) yield* lateConfirmation(director, leader);
  yield* calm(director);
}

/** Lets the reader through to the server, until it has had a few answers. */
function* readAtOnce(director: Director, server: NodeId): Steps {
  const enough = director.history.length + 4;
  director.release(["ann"], [server]);
  yield* director.until(() => director.history.length >= enough, 60);
}

/** A new read reaches the old leader, and then the answers that its followers sent before they elected another. */
function* lateConfirmation(director: Director, leader: NodeId, readers: readonly NodeId[] = ["cy"]): Steps {
  const rest = director.others(leader);
  const old = director.history.length;
  yield* director.until(() => director.history.slice(old).some(({ client }) => client === "cy"), 800);
  director.cut(["cy"], rest);
  for (const reader of readers) {
    director.heal([reader], [leader]);
    yield* director.until(() => {
      const { node, input } = director.step ?? {};
      return (
        node === leader && input?.kind === "message" && input.from === reader && kindOf(input.message) === "Request"
      );
    }, 800);
  }
  director.heal(rest, [leader]);
  director.release(rest, [leader]);
  yield* director.wait(30);
}

/** A leader acknowledges a write and is lost. Reads reach its successor in the moment of the election. */
export function* freshLeader(director: Director): Steps {
  const { random, servers, clients, scene } = director;
  const leader = yield* director.establishedLeader();
  if (leader === undefined) return yield* calm(director);
  const rest = director.others(leader);
  if (random.chance(0.7)) director.connect([leader, random.pick(rest)]);
  yield* director.wait(50, 300);
  yield* director.acknowledgement();
  director.connect();
  director.hold(clients, servers);
  if (scene.restarts && random.chance(0.3)) yield* director.reboot(...rest);
  yield* director.wait(500);
  director.connect(rest);
  director.hasReached = (yield* director.newLeader(rest)) !== undefined;
  yield* calm(director, [leader]);
}

/**
 * The reply to ann's read is lost, and one follower's answers from that time are late. They reach the leader when it has
 * been deposed, after a new read and ann's retry. The clients are those of the workload `readerAndWriter`.
 */
export function* retriedRead(director: Director): Steps {
  const { random, servers } = director;
  const leader = yield* director.establishedLeader();
  if (leader === undefined) return yield* calm(director);
  const rest = director.others(leader);
  director.hold([random.pick(rest)], [leader]);
  yield* director.wait(100);
  director.cut(servers, ["ann"]);
  yield* director.wait(60);
  director.cut(["ann"], servers);
  director.cut(["bob", "cy"], [leader]);
  director.connect(rest);
  if ((yield* director.newLeader(rest)) === undefined) return yield* calm(director);
  director.hasReached = (yield* director.acknowledgement()) !== undefined;
  yield* lateConfirmation(director, leader, ["cy", "ann"]);
  yield* calm(director);
}
