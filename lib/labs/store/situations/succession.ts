/**
 * One leader after another, each with a bare majority, and each lost at a delicate moment. The named situations are
 * single paths through this space; this script draws other paths from the seed.
 */
import type { NodeId } from "../../../protocol";
import { calm } from "../calm";
import type { Director, Steps } from "../director";
import { tearSteps } from "./crashes";

/** The probability of each kind of fault in a run. All of them at once would prevent any progress. */
interface Tricks {
  readonly reboots: number;
  readonly lateMessages: number;
  readonly waitingClients: number;
}

export function* succession(director: Director): Steps {
  const { random, scene, servers } = director;
  const tricks: Tricks = {
    reboots: scene.restarts ? random.pick([0, 0.3, 0.7]) : 0,
    lateMessages: random.pick([0, 0.5]),
    waitingClients: random.pick([0, 0, 0.5]),
  };
  const stopTearing = tearSteps(director, scene.restarts ? random.pick([0, 0, 0.2]) : 0);
  if (random.chance(0.3))
    director.alter(servers, servers, 1000, { duplication: 0.3, reordering: 0.2, reorderingMs: 400 });
  const soundAtMs = director.nowMs + 1000;
  let leader: NodeId | undefined;
  for (let rounds = 3 + random.index(4); rounds > 0; rounds--) {
    leader = yield* round(director, tricks, leader);
    director.hasReached ||= leader !== undefined;
  }
  stopTearing();
  if (director.nowMs < soundAtMs) yield* director.wait(soundAtMs - director.nowMs);
  yield* calm(director, leader !== undefined && random.chance(0.7) ? [leader] : []);
}

function* round(director: Director, tricks: Tricks, last: NodeId | undefined): Steps<NodeId | undefined> {
  const { random, servers, clients } = director;
  const eligible = last !== undefined && random.chance(0.85) ? director.others(last) : servers;
  const majority = random.shuffled(eligible).slice(0, (servers.length >> 1) + 1);
  const minority = director.others(...majority);
  if (last !== undefined && random.chance(tricks.lateMessages)) {
    director.cut([last], servers);
    director.hold(servers, [last]);
    yield* director.wait(16);
  }
  director.connect(majority, minority);
  if (random.chance(tricks.reboots)) yield* director.reboot(...servers.filter(() => random.chance(0.5)));
  if (random.chance(tricks.waitingClients)) director.hold(clients, majority);
  // Held messages wait for the next round, or arrive now.
  if (majority.length === 2 || random.chance(0.5)) director.release(majority, majority);
  const leader = director.leader(majority) ?? (yield* director.newLeader(majority));
  director.release(clients, servers);
  if (leader === undefined) return undefined;
  if (random.chance(tricks.lateMessages)) {
    director.heal(minority, [leader]);
    director.release(servers, [leader]);
  }
  // Of five servers, the leader may reach only one other before it is lost.
  if (servers.length > 3 && random.chance(0.3)) director.connect([leader, random.pick(director.others(leader))]);
  // A leader that is cut off first keeps its part of the backlog to itself.
  if (director.scene.backlog.length > 0 && random.chance(0.7)) {
    if (random.chance(0.5)) director.connect();
    yield* director.letThrough(leader);
  }
  const ending = random.pick(["at once", "soon", "at a commit", "at a commit", "later, at a commit", "at a snapshot"]);
  if (ending === "soon") yield* director.wait(5, 45);
  if (ending === "at a snapshot" && director.ledger.compactedOf(leader) > 0) yield* director.snapshotBy(majority, 300);
  if (ending === "later, at a commit") yield* director.wait(50, 300);
  if (ending.endsWith("at a commit")) yield* director.commitBy(leader, clients.length === 0 ? 30 : 300);
  return leader;
}
