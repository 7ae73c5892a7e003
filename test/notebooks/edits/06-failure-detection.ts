/** What chapter 06 invites its reader to change. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "nap-explained",
    cell: "nap",
    replace: [["slider(940,", "slider(640,"]],
    shows: /B pauses, [^]*no\s+false\s+alarm/,
  },
  {
    invited: "fenced-explained",
    cell: "switches-off",
    replace: [["suspect(state, out) {", "suspect(state, out) {\n    state.isPrimary = true;"]],
    run: "fenced",
    shows: /switches B off first +✓[^✓✗]+✗ €200 +✓/,
  },
  // Each rule of the failover is needed for some fault.
  {
    invited: "harmless",
    cell: "switches-off",
    replace: [["state.isPrimary = true;", ""]],
    run: "fenced",
    shows: /switches B off first +✗ €0 /,
  },
  {
    invited: "standby",
    cell: "takes-over",
    replace: [["!state.isPrimary || ", ""]],
    run: "fenced",
    shows: /switches B off first +✓[^✓✗]+✗ €200/,
  },
  {
    invited: "standby",
    cell: "takes-over",
    replace: [['out.send(state.peer, { kind: "Balance", euros: state.balance });', ""]],
    run: "fenced",
    shows: /switches B off first +✓[^✓✗]+✗ €200/,
  },
  {
    invited: "standby",
    cell: "takes-over",
    replace: [["state.balance -= euros;", ""]],
    run: "cash-figure",
    shows: /gets €500/,
  },
  // A right rewrite keeps its ticks, and so do other savings.
  {
    invited: "harmless",
    cell: "switches-off",
    replace: [
      [
        'out.send("switch", { kind: "SwitchOff" });',
        'if (!state.isPrimary) out.send("switch", { kind: "SwitchOff" });',
      ],
      ["state.isPrimary = true;", 'state.isPrimary = true;\n    console.log("A takes over");'],
    ],
    run: "fenced",
    shows: /A takes over\n[^]*switches B off first( +✓[^✓✗]+){3} ✗ €200$/,
  },
  {
    invited: "withdrawal",
    cell: "failover-machines",
    replace: [["savings = 100", "savings = 250"]],
    run: "fenced",
    shows: /switches B off first( +✓ €250[^✓✗]+){3} ✗ €500$/,
  },
  // The summary's checks catch a broken mechanism.
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["+= growthMs", "+= 0"]],
    shows: /at most 2 false alarms +✗/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["state.suspected.includes(from)", "false"]],
    shows: /each false alarm +✗/,
  },
  // So do those of the detector and of the health check.
  {
    invited: "two-rules",
    cell: "detector",
    replace: [["node !== from", "false"]],
    run: "detectors-card",
    shows: /✗ A third node.*It suspects \[\]/,
  },
  {
    invited: "health-check",
    cell: "deep",
    replace: [["state.connections > 0", "false"]],
    shows: /✗ .*A suspects B; free connections: 1/,
  },
  // Other timeouts are right too, and the picture follows them.
  {
    invited: "two-rules",
    cell: "detector",
    replace: [["periodMs: 100", "periodMs: 50"]],
    run: "nap",
    shows: /A gets number 9,/,
  },
  {
    invited: "two-rules",
    cell: "detector",
    replace: [["= 250", "= 500"]],
    run: "detectors-card",
    shows: /in a row are lost +✓/,
  },
  {
    invited: "summary-text",
    cell: "summary-code",
    replace: [["120, 50]", "300, 50]"]],
    shows: /^(?![^]*✗)[^]*found within 400 ms +✓/,
  },
  { invited: "two-rules", cell: "detector", replace: [["= 250", "= 7000"]], run: "deep", shows: /^A suspects:\s*$/ },
];
