// The kernel's compiler thread dies when it is called or told to warm up, so only cached cells can run.
const { workerData } = require("node:worker_threads");

if (workerData?.cwd !== undefined) {
  workerData.port.on("message", () => {
    throw new Error("called");
  });
}
