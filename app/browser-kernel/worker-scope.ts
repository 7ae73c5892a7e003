/** Typed access to the globals of a web worker, including its messages to and from the page. */

interface WorkerScope {
  postMessage(message: unknown, transfer: readonly never[]): void;
  addEventListener(type: string, listener: (event: ScopeEvent) => void): void;
}

/** An `error` or `unhandledrejection` event. */
interface ScopeEvent {
  readonly error?: unknown;
  readonly reason?: unknown;
  preventDefault(): void;
}

export const workerScope = globalThis as unknown as WorkerScope;

/** Posts a message to the page. */
export const postToPage = (message: unknown): void => workerScope.postMessage(message, []);

/**
 * Sets the handler for the page's messages. It replaces the worker's initial handler, which evaluates a message as code
 * in order to load the worker's script.
 */
export function onPageMessage(listener: (message: unknown) => void): void {
  Reflect.set(globalThis, "onmessage", ({ data }: { readonly data: unknown }) => listener(data));
}

export const hasWebAssembly = (): boolean => "WebAssembly" in globalThis;

/** Calls `WebAssembly.compile`, which Node's type declarations lack. */
export const compileWebAssembly = (bytes: ArrayBuffer): Promise<object> =>
  (globalThis as unknown as { WebAssembly: { compile(bytes: ArrayBuffer): Promise<object> } }).WebAssembly.compile(
    bytes,
  );

/** The course's folder in the in-memory file system. */
export const courseRoot = "/course";
