/** Runs that measure what a store costs: disk, saves and messages. */
import { tallyText } from "../../judge/floods";
import { calm, deadlineMs, serving } from "../calm";
import { kindOf } from "../director";
import type { Director, Steps } from "../director";

const diskMax = 8000;
const messagesPerCommand = 6;
const messagesPerSecond = 150;

/** 1,000 commands, of which one server misses 600. */
export function* smallDisk(director: Director): Steps {
  const { run, scene, servers, random } = director;
  run.afterStep(({ node, effects }) => {
    const size = Math.max(0, ...effects.map((effect) => (effect.kind === "save" ? scene.sizeOf(effect.saved) : 0)));
    if (size <= diskMax) return;
    const sentence = `after ${director.history.length} commands, ${node} saves ${size} characters; the disk holds ${diskMax}`;
    director.complain({ rule: "what is saved fits on the disk", sentence });
  });
  director.hasReached = true;
  yield* serving(director, servers, 0, () => director.history.length >= 200);
  const away = random.pick(director.others(director.leader() ?? ""));
  director.crash(away);
  yield* serving(director, director.others(away), director.nowMs, () => director.history.length >= 800);
  yield* calm(director);
  yield* serving(director, servers, director.nowMs, () => director.history.length >= 1000);
}

/** The clients write a little, and then only read. */
export function* onlyReads(director: Director): Steps {
  const { servers, ledger } = director;
  const sinceWrite = (): number => {
    const last = director.history.findLast(({ operation }) => kindOf(operation) !== "get");
    return director.nowMs - (last === undefined ? 0 : (last.returned ?? Infinity));
  };
  yield* serving(director, servers, 0, () => director.nowMs > deadlineMs + 1000 && sinceWrite() > 1000);
  director.hasReached = true;
  const { top } = ledger;
  let what: string | undefined;
  yield* director.until(() => {
    if (director.step?.effects.some(({ kind }) => kind === "save")) what = `${director.step.node} saves`;
    else if (ledger.top > top) what = `the log grows to position ${ledger.top}`;
    return what !== undefined;
  }, 2000);
  if (what === undefined) return;
  const sentence = `${what}, although the clients have only read for ${(sinceWrite() / 1000).toFixed(1)} s`;
  director.complain({ rule: "reads write nothing", sentence });
}

/** Counts the messages between servers for three seconds. */
export function* fewMessages(director: Director): Steps {
  const { servers, run } = director;
  const seconds = 3;
  yield* serving(director, servers, 0, () => director.nowMs > deadlineMs);
  director.hasReached = true;
  const kinds = new Map<unknown, number>();
  run.afterStep(({ node, effects }) => {
    for (const effect of effects) {
      if (effect.kind !== "send" || effect.to === node || !servers.includes(node) || !servers.includes(effect.to))
        continue;
      kinds.set(kindOf(effect.message), (kinds.get(kindOf(effect.message)) ?? 0) + 1);
    }
  });
  const before = director.history.filter(({ returned }) => returned !== undefined).length;
  yield* director.wait(seconds * 1000);
  const commands = director.history.length - before;
  const sent = [...kinds.values()].reduce((sum, count) => sum + count, 0);
  const budget = commands * messagesPerCommand + seconds * messagesPerSecond;
  if (sent <= budget) return;
  const sentence = `for ${commands} commands in ${seconds} s, the servers send ${sent} messages (${tallyText(kinds)}); the budget is ${budget}`;
  director.complain({ rule: "the servers keep to the budget of messages", sentence });
}
