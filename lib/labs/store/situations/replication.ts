/** Scenarios that expose subtle bugs in log replication. */
import type { NodeId } from "../../../protocol";
import { calm, serving } from "../calm";
import type { Director, Steps } from "../director";

export function* noFaults(director: Director): Steps {
  director.hasReached = true;
  yield* serving(director, director.servers, 0, () => director.history.length >= 20);
  yield* calm(director);
}

/** Messages arrive twice, and some of them long after later ones. */
export function* lateCopies(director: Director): Steps {
  const { random, run } = director;
  const late = { reordering: random.pick([0.2, 0.5]), reorderingMs: random.pick([60, 300, 1000]) };
  director.alter(run.nodes, run.nodes, 1200, { duplication: 0.3, ...late });
  director.hasReached = true;
  yield* director.wait(1200);
  yield* calm(director);
}

/**
 * Figure 8 of the Raft paper. A leader that is cut off collects commands, and its successor is cut off at once. The
 * first one leads again, and is lost in the step in which it commits. Then the second one returns.
 */
export function* figure8(director: Director): Steps {
  const { random } = director;
  const first = yield* director.establishedLeader();
  if (first === undefined) return yield* calm(director);
  director.connect();
  const backlog = yield* director.letThrough(first);
  yield* director.wait(0, random.pick([100, 800]));
  director.connect(director.others(first));
  const second = yield* director.newLeader(director.others(first));
  if (second === undefined) return yield* calm(director);
  director.connect();
  yield* director.linger(20, 400);
  director.connect(director.others(second));
  const third = yield* director.newLeader(director.others(second));
  if (third === undefined) return yield* calm(director);
  // A leader with no new commands can commit only old ones.
  if (random.chance(0.5)) director.cut(director.clients, [third]);
  director.hasReached = (yield* director.commitBy(third, 600 + 20 * backlog)) && third === first;
  director.connect();
  if (director.scene.restarts) yield* director.reboot(...director.others(third));
  if (backlog === 0) return yield* calm(director, [third]);
  // The next commit decides, and every further step with so long a log is slow.
  director.connect(director.others(third));
  const fourth = yield* director.newLeader(director.others(third));
  if (fourth !== undefined) yield* director.commitBy(fourth);
  yield* director.wait(50);
}

/** Of five servers, a leader keeps one follower, whose acknowledgements arrive only when it leads a later epoch. */
export function* lateAcknowledgements(director: Director): Steps {
  const { random, clients } = director;
  const leader = yield* director.establishedLeader();
  if (leader === undefined) return yield* calm(director);
  const [follower, ...rest] = random.shuffled(director.others(leader)) as [NodeId, ...NodeId[]];
  director.connect([leader, follower]);
  director.hold([follower], [leader]);
  yield* director.letThrough(leader);
  yield* director.linger(300, 900);
  director.cut(clients, director.servers);
  director.connect([leader, ...rest]);
  const successor = yield* director.newLeader([leader, ...rest]);
  yield* director.linger(150);
  // Only the centre of a star can gather a majority.
  const voters = rest.filter((server) => server !== successor).slice(0, 2);
  director.connect(...voters.map((voter) => [leader, voter]));
  if ((yield* director.newLeader([leader])) === undefined) return yield* calm(director);
  director.hasReached = true;
  director.connect([leader, voters[0]!]);
  director.heal([follower], [leader]);
  director.release([follower], [leader]);
  yield* director.wait(1);
  director.heal(clients, director.servers);
  yield* director.commitBy(leader, 300);
  yield* calm(director, [leader, voters[0]!]);
}

/** A follower misses this many commands, and has to catch up. Afterwards it is made the leader, if that can be done. */
export function serverAway(commands: number): (director: Director) => Steps {
  return function* (director) {
    const { random, scene } = director;
    const leader = yield* director.establishedLeader();
    if (leader === undefined) return yield* calm(director);
    const away = random.pick(director.others(leader));
    if (scene.restarts && random.chance(0.5)) director.crash(away);
    director.connect(director.others(away));
    const enough = director.history.length + commands;
    yield* serving(director, director.others(away), director.nowMs, () => director.history.length >= enough);
    director.hasReached = true;
    yield* calm(director);
    yield* director.promote(away);
    yield* calm(director);
  };
}

/**
 * A server returns with a log that is too short, or that ends in entries of a lost epoch. It is disturbed in the moment
 * in which it catches up, and then the cluster depends on it.
 */
export function* troubledReturn(director: Director): Steps {
  const { random, servers, scene } = director;
  const first = yield* director.establishedLeader();
  if (first === undefined) return yield* calm(director);
  const away = random.chance(0.6) ? first : random.pick(director.others(first));
  const rest = director.others(away);
  director.connect(rest);
  yield* director.letThrough(first);
  yield* director.linger(200, 900);
  const leader = director.leader(rest) ?? (yield* director.newLeader(rest));
  if (leader === undefined) return yield* calm(director);
  yield* director.letThrough(leader);
  if (scene.restarts && random.chance(0.5)) yield* director.reboot(away);
  if (random.chance(0.4))
    director.alter(servers, servers, 400, { duplication: 0.5, reordering: 0.5, reorderingMs: 300 });
  // Without the other servers, whatever is committed from now on depends on the one that returns.
  const voters = random.shuffled(director.others(leader, away)).slice(0, (servers.length >> 1) - 1);
  director.connect(random.chance(0.6) ? [leader, away, ...voters] : servers);
  const hasSnapshots = director.ledger.compactedOf(leader) > 0 && random.chance(0.7);
  director.hasReached = yield* hasSnapshots ? director.snapshotBy([away], 1500) : director.commitBy(away, 1500);
  if (random.chance(0.4)) yield* director.commitBy(leader, 100);
  director.cut([leader], [away]);
  yield* director.wait(16);
  director.cut([away], [leader]);
  if (scene.restarts && random.chance(0.7)) yield* director.reboot(away);
  yield* calm(director, random.chance(0.6) ? [leader] : []);
}

/**
 * A leader's backlog reaches its followers, but their answers are lost. It adds more entries alone, and returns when
 * the others have committed different ones there. The repair of its log may then begin far before the first conflict.
 */
export function* sharedBacklog(director: Director): Steps {
  const { servers, clients, random, ledger } = director;
  const first = yield* director.establishedLeader();
  if (first === undefined) return yield* calm(director);
  const rest = director.others(first);
  director.cut(rest, [first]);
  yield* director.letThrough(first);
  yield* director.linger(60);
  director.connect(rest);
  yield* director.letThrough(first);
  const second = yield* director.newLeader(rest);
  if (second === undefined) return yield* calm(director);
  yield* director.commitBy(second);
  yield* director.linger(50, 200);
  // A further leader begins its search for the conflict at the end of a longer log.
  director.connect();
  if (director.scene.restarts) yield* director.reboot(second, ...(random.chance(0.5) ? [first] : []));
  director.connect(rest);
  const third = yield* director.newLeader(rest);
  if (third !== undefined) yield* director.commitBy(third);
  director.hasReached = ledger.top > ledger.topOf(first);
  if (random.chance(0.5)) director.cut(clients, servers);
  director.connect(servers);
  yield* director.commitBy(first);
  yield* calm(director);
}

/**
 * A server gets a snapshot because it was down, and restarts right after that step; or because its answers are late, so
 * that it already has later entries. Then the leader depends on it.
 */
export function* installedSnapshot(director: Director): Steps {
  const { random, ledger } = director;
  const leader = yield* director.establishedLeader();
  if (leader === undefined) return yield* calm(director);
  const away = random.pick(director.others(leader));
  const rest = director.others(leader, away);
  if (random.chance(0.7)) {
    yield* director.wait(0, 400);
    director.hold([away], [leader]);
    yield* director.snapshotBy([leader], 1500);
    director.connect([leader, away]);
    director.hasReached = yield* director.snapshotBy([away]);
    yield* director.linger(0, 60);
    return yield* calm(director, rest);
  }
  director.crash(away);
  const { top } = ledger;
  yield* director.until(() => ledger.compactedOf(leader) > top + 3, 2000);
  director.connect([leader, away]);
  // No second copy of the snapshot is to be on its way.
  director.cut(director.clients, director.servers);
  yield* director.wait(16);
  director.restart(away);
  yield* director.wait(0.1);
  director.hasReached = yield* director.snapshotBy([away]);
  yield* director.reboot(away);
  yield* calm(director, rest);
}

type Script = (director: Director) => Steps;

/** Holds the backlog in this many waves, which the script releases. */
export const withBacklog = (script: Script, waves: number): Script =>
  function* (director) {
    director.holdBacklog(waves);
    yield* script(director);
  };

/** One of the scripts begins when the backlog has been committed. */
export const afterLongLog = (...scripts: readonly Script[]): Script =>
  function* (director) {
    const { ledger, random, scene } = director;
    const waves = Math.ceil(scene.backlog.length / 10);
    director.holdBacklog(waves);
    const leader = yield* director.establishedLeader();
    if (leader === undefined) return yield* calm(director);
    for (let wave = 0; wave < waves; wave++) yield* director.letThrough(leader);
    yield* director.until(() => ledger.top >= scene.backlog.length, director.paced(2000));
    yield* random.pick(scripts)(director);
  };
