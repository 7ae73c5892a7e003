// Lets one build at a time write into a course. Each build announces itself with a file of its own and then looks for
// others, so the file of a build that was killed can be removed without a race.
import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const heartbeatMs = 2000;
/** A process id may be reused, or belong to another machine. Without a heartbeat for this long, a lock is abandoned. */
const abandonedMs = 120_000;
const host = encodeURIComponent(hostname());

function isRunning(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return error.code === "EPERM";
  }
}

function isHeld(folder, name) {
  const [pid, machine] = name.split("@");
  const heartbeat = statSync(join(folder, name), { throwIfNoEntry: false })?.mtimeMs;
  if (heartbeat === undefined) return false;
  if (Date.now() - heartbeat < abandonedMs && (machine !== host || isRunning(Number(pid)))) return true;
  rmSync(join(folder, name), { force: true });
  return false;
}

/** Waits until no other process holds the lock, and holds it while `work` runs. @param {() => Promise<void>} work */
export async function withLock(folder, work) {
  const own = `${process.pid}@${host}`;
  const announce = () => writeFileSync(join(folder, own), "building\n");
  const withdraw = () => rmSync(join(folder, own), { force: true });
  mkdirSync(folder, { recursive: true });
  for (let attempt = 0; ; attempt++) {
    announce();
    const other = readdirSync(folder).find((name) => name !== own && name.includes("@") && isHeld(folder, name));
    if (other === undefined) break;
    withdraw();
    if (attempt === 0) console.error(`distlab: waiting for another build (process ${other.split("@")[0]}) …`);
    // Two builds that have both withdrawn try again at different times.
    await sleep(100 + Math.random() * 200);
  }
  const heartbeat = setInterval(announce, heartbeatMs);
  try {
    await work();
  } finally {
    clearInterval(heartbeat);
    withdraw();
  }
}
