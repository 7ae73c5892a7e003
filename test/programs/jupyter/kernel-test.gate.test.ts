/** Jupyter's own tests of a kernel (Debian's python3-jupyter-kernel-test), on the course's. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { useJupyter } from "./support";

const jupyter = useJupyter();

test("the kernel passes them all; only the pager, which no notebook shows, is left out", async () => {
  const told = JSON.parse(await jupyter.run(fileURLToPath(new URL("kernel_test.py", import.meta.url)))) as object;
  expect(told).toEqual({
    test_clear_output: "ok",
    test_completion: "ok",
    test_display_data: "ok",
    test_error: "ok",
    test_execute_result: "ok",
    test_execute_stderr: "ok",
    test_execute_stdout: "ok",
    test_history: "ok",
    test_inspect: "ok",
    test_is_complete: "ok",
    test_kernel_info: "ok",
    test_pager: "skipped",
  });
});
