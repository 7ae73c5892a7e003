/** Situations around the moment of a snapshot. They wait until a view shows it, however late the store compacts. */
import type { Millis, NodeId } from "../../../protocol";
import { calm } from "../calm";
import type { Director, Steps } from "../director";

/**
 * A server that has missed commands asks for the vote of one that has just compacted its log. With a single client, no
 * entry follows the snapshot.
 */
export function* voteAfterSnapshot(director: Director): Steps {
  const { random, ledger, servers, clients } = director;
  const leader = yield* director.establishedLeader();
  if (leader === undefined) return yield* calm(director);
  const behind = random.pick(director.others(leader));
  const voter = random.pick(director.others(behind));
  director.connect(director.others(behind));
  const missed = ledger.top + 2;
  director.hasReached = yield* director.until(() => ledger.compactedOf(leader) > missed, director.paced(5000));
  director.cut(clients, servers);
  yield* director.linger(150);
  director.connect();
  yield* director.reboot(voter);
  yield* calm(director, director.others(voter, behind));
}

/** The first leader's first messages reach a follower only when the log has been compacted, and nothing added since. */
export function* messagesBeforeSnapshot(director: Director): Steps {
  const { random, servers, clients } = director;
  const follower = random.pick(servers);
  const rest = director.others(follower);
  const arrivalMs = director.paced(2500);
  director.cut([follower], rest);
  yield* delay(director, rest, follower, arrivalMs, () => director.leader() !== undefined);
  director.heal([follower], rest);
  const hasSnapshot = (): boolean => rest.some((server) => director.ledger.compactedOf(server) > 0);
  director.hasReached = yield* director.until(hasSnapshot, arrivalMs - director.nowMs);
  director.cut(clients, servers);
  yield* waitUntil(director, arrivalMs + 2 * sliceMs);
  yield* calm(director);
}

/**
 * A follower falls behind, and its answer from that time arrives when the leader has committed and compacted a backlog
 * with its help. The leader may then send a snapshot that is shorter than the follower's log, and is lost right after.
 */
export function* answerBeforeSnapshot(director: Director): Steps {
  const { random, ledger, servers, clients } = director;
  const leader = yield* director.establishedLeader();
  if (leader === undefined) return yield* calm(director);
  const follower = random.pick(director.others(leader));
  director.cut([leader], [follower]);
  yield* director.wait(60);
  director.cut(clients, servers);
  director.heal([leader], [follower]);
  const [answeredMs, arrivalMs] = [director.nowMs + director.paced(80), director.nowMs + director.paced(600)];
  yield* delay(director, [follower], leader, arrivalMs, () => director.nowMs >= answeredMs);
  yield* waitUntil(director, arrivalMs - 50);
  // The follower gets the backlog in order, and does not learn that it is committed.
  director.connect([leader, follower]);
  director.alter(servers, servers, 50, { latencyMs: [1, 1] });
  director.hold([follower], [leader]);
  yield* director.letThrough(leader);
  director.cut([leader], [follower]);
  director.release([follower], [leader]);
  yield* waitUntil(director, arrivalMs);
  director.hasReached = ledger.topOf(leader) > ledger.topOf(follower);
  director.heal([leader], [follower]);
  yield* director.snapshotBy([follower], 200);
  yield* calm(director, [leader]);
}

/** A link fault cannot be ended early, so `delay` injects one short fault after another. */
const sliceMs = 10;

/** Until `isOver`, messages on these links are delayed to about `arrivalMs`. Unlike held ones, later ones overtake them. */
function* delay(
  director: Director,
  from: readonly NodeId[],
  to: NodeId,
  arrivalMs: Millis,
  isOver: () => boolean,
): Steps {
  while (!isOver() && director.nowMs + sliceMs < arrivalMs) {
    const ms = arrivalMs - director.nowMs;
    director.alter(from, [to], sliceMs, { latencyMs: [ms, ms] });
    yield* director.wait(sliceMs);
  }
}

const waitUntil = (director: Director, atMs: Millis): Steps => director.wait(Math.max(0, atMs - director.nowMs));
