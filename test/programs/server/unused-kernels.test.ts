// The end of kernels that nobody uses.
import { describe, expect, it } from "vitest";
import { Kernels } from "../../../app/server/kernels";
import { FakeProcess, settle } from "./fake-process";

interface Scene {
  readonly kernels: Kernels;
  readonly processes: FakeProcess[];
}

function scene(): Scene {
  const processes: FakeProcess[] = [];
  const start = async (): Promise<FakeProcess> => {
    const process = new FakeProcess(`process ${processes.length + 1}`);
    process.becomeReady();
    processes.push(process);
    return process;
  };
  return { kernels: new Kernels(start), processes };
}

const outlet = { send: () => {}, close: () => {} };

describe("kernels that nobody uses", () => {
  it("are ended when there are more than three, the longest unused first", async () => {
    const { kernels, processes } = scene();
    const ids: string[] = [];
    for (let count = 0; count < 5; count += 1) {
      const { id } = await kernels.open(`${count}.ipynb`);
      ids.push(id);
      await settle();
      kernels.connect(id, `page ${count}`, outlet).leave();
      await new Promise((resolve) => setTimeout(resolve, 2));
    }
    await settle();
    expect(kernels.list().map(({ id }) => id)).toEqual(ids.slice(2));
    expect(processes.map(({ stopped }) => stopped)).toEqual([true, true, false, false, false]);
    await kernels.close();
  });

  it("are left alone while they run something or a page is there", async () => {
    const { kernels, processes } = scene();
    for (let count = 0; count < 6; count += 1) {
      const { id } = await kernels.open(`${count}.ipynb`);
      await settle();
      const page = kernels.connect(id, `page ${count}`, outlet);
      if (count < 3) processes[count]!.say("iopub", "status", { execution_state: "busy" });
      if (count !== 5) page.leave();
    }
    await settle();
    expect(kernels.list()).toHaveLength(6);
    await kernels.close();
  });
});

it("a kernel whose process cannot be started is dead", async () => {
  const kernels = new Kernels(() => Promise.reject(new Error("the kernel is not built")));
  expect((await kernels.open("a.ipynb")).isDead).toBe(false);
  await settle();
  expect(kernels.list()[0]?.execution_state).toBe("dead");
  await kernels.close();
});
