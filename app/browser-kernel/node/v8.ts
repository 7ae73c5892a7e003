/** A stub of `node:v8` for a tab, which has no access to the engine. */
export const getHeapStatistics = (): object => ({ heap_size_limit: 4e9, used_heap_size: 0 });
export const promiseHooks = { createHook: () => undefined };
