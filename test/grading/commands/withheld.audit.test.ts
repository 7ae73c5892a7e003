/** Nothing that our plan withholds is anywhere in a site, except the answers that the manual admits. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { leakedNamesIn, leaksIn, oldLeaks, records, teachersCourse, weeks } from "./withheld";

test(
  "a site has nothing that is withheld, also in a folder with the parts of 0.13.0",
  { timeout: 30 * 60_000 },
  async () => {
    const { root, publish } = teachersCourse();
    const out = join(root, "site");
    mkdirSync(join(out, "parts"), { recursive: true });
    writeFileSync(join(out, "index.html"), '<meta name="distlab-site" content="parts/list-0123456789.json" />');
    writeFileSync(join(out, "parts/one-file-0123456789.html"), gzipSync(records).toString("base64"));
    expect(leakedNamesIn(out)).toEqual(oldLeaks);
    writeFileSync(join(out, "parts/records-13-paxos-OOVFVI5N.js"), records);
    for (const week of weeks) {
      await publish(week, "site", "--out", out);
      expect(leaksIn(out, week), `week ${week}`).toEqual([]);
    }
  },
);
