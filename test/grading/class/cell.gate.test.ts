/** An answer that a notebook's cell hands over is judged in the kernel, and leaves it as it was. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { startSharingKernel, type SharingKernel } from "../../support/shared-compiler";

const id = "05-two-generals/find-disagreement";
let kernel: SharingKernel;
beforeAll(async () => {
  kernel = await startSharingKernel();
  await kernel.execute(`import { check, grading } from "distlab";`);
});
afterAll(() => kernel.shutdown());

const shown = async (code: string): Promise<string> => JSON.stringify((await kernel.execute(code)).outputs);

test("a warning that it prints costs no point, and is no word on stderr, which nbgrader would take for a failure", async () => {
  const answer = `const findDisagreement = (plan: any) => {
    console.warn("hm");
    for (let first = plan.messengers; first >= 1; first--) {
      const lost = Array.from({ length: plan.messengers - first + 1 }, (_, at) => first + at);
      const night = plan.play(lost);
      if (night.A !== night.B) return lost;
    }
    return [];
  };`;
  const outputs = await shown(`${answer}\ngrading.points("${id}", { findDisagreement })`);
  expect(outputs).toContain('"text/plain":"11"');
  expect(outputs).not.toContain("stderr");
  expect(await shown(`await check("${id}", { findDisagreement });`)).toContain("Your code printed:");
});

test("one that never ends is interrupted, and the kernel has its clock, its chance and its console again", async () => {
  const endless = `await check("${id}", { findDisagreement: () => { for (;;); } });`;
  const { status } = await kernel.execute(endless, { timeoutMs: 1_500 });
  expect(status).toBe("error");
  const after = `console.log(Math.random() < 1, Date.now() > 0, new Date() > new Date(0)); await new Promise((go) => setTimeout(go, 1)); "on"`;
  const outputs = await shown(after);
  expect(outputs).toContain("true true true");
  expect(outputs).toContain("on");
});
