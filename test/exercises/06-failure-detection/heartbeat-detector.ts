/**
 * A detector that learns from false alarms.
 *
 * Write lines 3 to 7 of the chapter's summary, for a node that watches several others. Each of them has its own timer
 * and its own timeout. The course sends the heartbeats, and sets the first timers.
 *
 * - `heartbeat` runs when a heartbeat from `from` arrives.
 * - `silence` runs when the timer for `node` fires. That node is not suspected yet.
 *
 * Two things go beyond the summary: count the false alarms, and save the timeouts whenever one changes, so that a
 * restart keeps them.
 *
 * Try it: `npx distlab check 06-failure-detection/heartbeat-detector`, or the Check button on the page.
 */
import type { HeartbeatConfig, HeartbeatOut, HeartbeatState, NodeId } from "distlab";

// state: { suspected: ["C"], timeoutsMs: { B: 250, C: 330 }, falseAlarms: 2 }. Change it in place.
// config.growthMs is the summary's G.
// out.setTimer(`silence of ${from}`, [ms, ms]) sets or replaces a node's timer.
// out.save({ timeoutsMs: state.timeoutsMs }) saves the timeouts.
export function heartbeat(state: HeartbeatState, from: NodeId, out: HeartbeatOut, config: HeartbeatConfig): void {
  void [state, from, out, config]; // Replace this line with your code.
}

export function silence(state: HeartbeatState, node: NodeId, out: HeartbeatOut, config: HeartbeatConfig): void {
  void [state, node, out, config]; // And this one.
}
