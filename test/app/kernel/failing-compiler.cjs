// The kernel's compiler thread dies at its first call, so only cached cells can run.
const { workerData } = require("node:worker_threads");

if (workerData?.warmUp !== undefined) {
  workerData.port.on("message", () => {
    throw new Error("called");
  });
}
