/** Scenarios that expose subtle bugs in leader election. */
import type { NodeId } from "../../../protocol";
import { calm, deadlineMs } from "../calm";
import type { Director, Steps } from "../director";

/** Elects a leader; after the deadline, it must stay. */
export function* steadyLeader(director: Director, away: readonly NodeId[] = []): Steps {
  const { ledger } = director;
  const sinceMs = director.nowMs;
  yield* calm(director, away);
  yield* director.wait(Math.max(0, sinceMs + deadlineMs + 10 - director.nowMs));
  director.hasReached = true;
  const near = director.others(...away);
  const leaders = (): string =>
    near
      .flatMap((server) => (ledger.leads(server) === null ? [] : `${server} leads epoch ${ledger.leads(server)}`))
      .join(" and ") || "no server leads";
  const before = leaders();
  const count = near.filter((server) => ledger.leads(server) !== null).length;
  if (count === 1 && !(yield* director.until(() => leaders() !== before, 2000))) return;
  const since = `${((director.nowMs - sinceMs) / 1000).toFixed(1)} s`;
  const what = count === 1 ? `the leader changes without a fault: first ${before}, then ${leaders()}` : before;
  const sentence = `after ${since} with a healthy network, ${what}`;
  director.complain({ rule: "a leader stays while there is no fault", sentence, about: { isElection: true } });
}

/** The leader crashes or is cut off, with as many others as the cluster can lose. */
export function* lostLeader(director: Director): Steps {
  const { random, servers } = director;
  const leader = yield* director.establishedLeader();
  if (leader === undefined) return yield* calm(director);
  const away = [leader, ...random.shuffled(director.others(leader))].slice(0, servers.length >> 1);
  if (random.chance(0.5)) director.crash(...away);
  director.hasReached = true;
  if (director.clients.length === 0 && random.chance(0.3)) yield* steadyLeader(director, away);
  else yield* calm(director, away);
  yield* calm(director);
}

/** A minority is on its own, and each of its messages arrives twice. */
export function* loneMinority(director: Director): Steps {
  const { random, servers, ledger } = director;
  const leader = yield* director.establishedLeader();
  if (leader === undefined) return yield* calm(director);
  const few = random.shuffled(director.others(leader)).slice(0, servers.length >> 1);
  director.connect(few, director.others(...few));
  director.alter(few, few, director.paced(1600), { duplication: 1 });
  // An election that was under way may still end.
  yield* director.wait(100);
  director.hasReached = true;
  const before = few.map((server) => ledger.leads(server));
  const usurper = (): NodeId | undefined =>
    few.find((server, place) => ledger.leads(server) !== null && ledger.leads(server) !== before[place]);
  if (yield* director.until(() => usurper() !== undefined, director.paced(1500))) {
    const reach =
      few.length === 1 ? "no other server" : `only ${few.filter((other) => other !== usurper()).join(", ")}`;
    const sentence = `${usurper()} leads epoch ${ledger.leads(usurper()!)}, although of ${servers.length} servers it reaches ${reach}`;
    return director.complain({
      rule: "only a majority elects a leader",
      sentence,
      about: { isElection: true, servers: few },
    });
  }
  yield* calm(director);
}

/** Returns when the server sends something to another server. */
function* speaks(director: Director, server: NodeId): Steps<boolean> {
  const isToPeer = (to: NodeId): boolean => to !== server && director.servers.includes(to);
  return yield* director.until(
    () =>
      director.step?.node === server && director.step.effects.some((each) => each.kind === "send" && isToPeer(each.to)),
    director.paced(1000),
  );
}

/** The votes for a candidate arrive when the others have held another election. */
export function* lateVotes(director: Director): Steps {
  const { random, servers } = director;
  const candidate = random.pick(servers);
  const voters = director.others(candidate);
  director.hold(voters, [candidate]);
  // Until the candidate has asked, the voters cannot elect one of their own.
  director.connect(...voters.map((voter) => [candidate, voter]));
  yield* speaks(director, candidate);
  yield* director.wait(32);
  director.connect(voters);
  director.hasReached = (yield* director.newLeader(voters)) !== undefined;
  yield* director.linger(0, 150);
  director.heal(voters, [candidate]);
  director.release(voters, [candidate]);
  yield* director.wait(20);
  yield* calm(director);
}

/** Two candidates ask the same voter. If the stage allows it, the voter restarts between their requests. */
export function* twoCandidates(director: Director): Steps {
  const { random, servers, scene } = director;
  const [voter, first, second] = random.shuffled(servers) as [NodeId, NodeId, NodeId];
  if (scene.restarts) director.crash(voter);
  director.connect([first, voter], [second, voter]);
  director.hold([first, second], [voter]);
  yield* director.linger(180, 320);
  director.restart(voter);
  yield* director.wait(1);
  // In some runs the voter crashes earlier: between its answer and a save that comes too late.
  let tears = scene.restarts && random.chance(0.5);
  director.run.beforeEffect(({ node, effects }, effect) => {
    if (!tears || node !== voter || effect.kind !== "save" || !effects.some(({ kind }) => kind === "send"))
      return undefined;
    tears = false;
    return { restartAfterMs: 0.1 };
  });
  director.release([first], [voter]);
  director.hasReached = (yield* director.newLeader([first, voter])) === first;
  tears = false;
  if (!scene.restarts) yield* director.wait(0, 40);
  director.connect([second, voter]);
  if (scene.restarts) yield* director.reboot(voter);
  director.release([second], [voter]);
  yield* director.wait(100);
  yield* calm(director);
}

/**
 * Two candidates of one epoch, in a cluster that has a log. The loser's request arrives after the voter, whose log is
 * short, has heard from the winner, or after one of the two has restarted.
 */
export function* lateRival(director: Director): Steps {
  const { random, servers } = director;
  const leader = yield* director.establishedLeader();
  if (leader === undefined) return yield* calm(director);
  const voter = random.pick(director.others(leader));
  const [first, second] = random.shuffled(director.others(voter)) as [NodeId, NodeId];
  director.crash(voter);
  yield* director.commitBy(leader);
  director.cut(director.clients, servers);
  yield* director.linger(100);
  director.crash(first, second);
  yield* director.wait(16);
  director.cut([first], [second]);
  director.hold([first, second], [first, voter]);
  director.restart(first, second);
  const silent = new Set([first, second]);
  yield* director.until(() => {
    const { step } = director;
    if (step?.effects.some(({ kind }) => kind === "send") === true) silent.delete(step.node);
    return silent.size === 0;
  }, director.paced(1000));
  director.restart(voter);
  yield* director.wait(0.1);
  director.release([first], [voter]);
  director.hasReached = (yield* director.newLeader([first, voter])) === first;
  yield* director.until(() => director.step?.node === voter, random.pick([0.1, 16, 16]));
  director.connect([second, first], [second, voter]);
  director.cut([first], [second]);
  yield* director.reboot(...random.pick([[], [], [voter], [first]]));
  yield* director.wait(16);
  if (director.ledger.leads(first) === null) director.heal([first], [second]);
  director.release([second], servers);
  yield* director.wait(50);
  yield* calm(director);
}
