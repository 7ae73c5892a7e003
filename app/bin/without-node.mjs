// Browser stubs for the Node APIs that `distlab/core` uses: no terminal, no kernel, and no way to measure memory.
const tabBytes = 4e9;

export const process = {
  versions: { v8: "0" },
  stderr: { isTTY: false, write: () => true },
  memoryUsage: () => ({ rss: 0, heapUsed: 0 }),
};
export const totalmem = () => tabBytes;
export const getHeapStatistics = () => ({ heap_size_limit: tabBytes });
export const createRequire = () => ({ cache: {} });
