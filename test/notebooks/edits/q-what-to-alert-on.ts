/** The edits that q-what-to-alert-on invites, and the faults that its advice must survive or exclude. */
import type { Edit } from "../edits";

export const edits: Edit[] = [
  {
    invited: "why",
    cell: "picture",
    replace: [["slider(0.8,", "slider(5,"]],
    shows: /burn rate alert fires at 10:1\d/,
  },
  { invited: "why", cell: "picture", replace: [["slider(0.8,", "slider(0.5,"]], shows: /burn rate alert never fires/ },
  // No requests are counted, so the share of failures is 0 / 0.
  {
    invited: "why",
    cell: "picture",
    replace: [["alarms(alert, sums)", "alarms(alert, day(0 / 0))"]],
    shows: /burn rate alert never fires/,
  },
  // For six hours of a month, the traffic is five times as high, and 0.5 % of it fails.
  {
    invited: "why",
    cell: "picture",
    replace: [
      [
        "const sums = day(percent / 100);",
        `const sums = day(percent / 100);
        const [requests, failures] = [[0], [0]];
        for (let minute = 0; minute < 30 * 1440; minute++) {
          const isPeak = minute >= 1000 && minute < 1360;
          requests.push(requests[minute] + (isPeak ? 5 : 1));
          failures.push(failures[minute] + (isPeak ? 5 * 0.005 : 0));
        }
        const inLast = (counts: number[], now: number, minutes: number) => counts[now] - counts[Math.max(0, now - minutes)];
        const pages = requests.some((_, now) => burnRate((minutes) => inLast(failures, now, minutes) / inLast(requests, now, minutes)));
        const spent = failures[30 * 1440] / requests[30 * 1440] / budget;
        console.log("The peak costs " + Math.round(100 * spent) + " %, with " + (pages ? "an" : "no") + " alert");`,
      ],
    ],
    shows: /The peak costs 20 %, with no alert/,
  },
];
