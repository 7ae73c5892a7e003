// A kernel's process begins late, as on a busy machine.
if (require("node:worker_threads").isMainThread) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 14_000);
