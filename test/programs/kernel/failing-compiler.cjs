// The kernel's compiler thread dies when it is called or told to warm up, so only cached cells can run.
const { workerData } = require("node:worker_threads");

if (workerData?.cwd !== undefined) {
  workerData.port.on("message", () => {
    throw new Error("called");
  });
  // A listener that throws does not stop the next one. The compiler's own would still answer the call, and the cell
  // could finish before the thread's death ends the kernel.
  workerData.port.on = () => workerData.port;
}
