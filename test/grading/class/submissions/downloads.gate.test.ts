/** A class's download as one .zip. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";
import { expect, test } from "vitest";
import { readSubmissions } from "../../../../app/classroom/submissions/read";
import { limits } from "../../../../app/classroom/submissions/listing";
import { handedIn, id, right, root, zipOf } from "./class";

async function answeredBy(path: string): Promise<readonly string[]> {
  const { submissions } = await readSubmissions([path], { root, ids: [id] });
  return submissions.filter(({ answers }) => answers.length === 1).map(({ learner }) => learner);
}

const answers = { "ada/find-disagreement.ts": right, "bob/find-disagreement.ts": right };

test("a .zip may begin with the entry /, as Dropbox's do", async () => {
  const folder = handedIn({ "download.zip": zipOf({ "/": "", ...answers }) });
  expect(await answeredBy(join(folder, "download.zip"))).toEqual(["ada", "bob"]);
});

test("a .zip may be larger than any archive that is read into memory", async () => {
  const path = join(handedIn({}), "download.zip");
  const files = Object.entries(answers).map(([name, text]) => [name, Buffer.from(text)]);
  const video = ["ada/video.mp4", Buffer.alloc(limits.archiveBytes)];
  writeFileSync(path, zipSync(Object.fromEntries([video, ...files]), { level: 0 }));
  expect(await answeredBy(path)).toEqual(["ada", "bob"]);
});
