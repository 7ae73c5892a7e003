// Jupyter's own client library as the other side of the server's tests, and what it hears in short.
import { KernelConnection, ServerConnection } from "@jupyterlab/services";
import type { Kernel, KernelMessage } from "@jupyterlab/services";
import type { CourseServer } from "../../../app/server/main";
import { ask } from "./sample-course";

export function settingsFor(server: CourseServer): ServerConnection.ISettings {
  return ServerConnection.makeSettings({ baseUrl: `http://127.0.0.1:${server.port}/`, token: server.token });
}

export interface Run {
  readonly status: string;
  /** "stdout: text", "result: text", "error: name: value". */
  readonly shown: readonly string[];
}

function shownText(message: KernelMessage.IIOPubMessage): string[] {
  const content = message.content as Record<string, unknown>;
  switch (message.header.msg_type) {
    case "stream":
      return [`${String(content["name"])}: ${String(content["text"])}`];
    case "execute_result":
      return [`result: ${String((content["data"] as Record<string, unknown>)["text/plain"])}`];
    case "error":
      return [`error: ${String(content["ename"])}: ${String(content["evalue"])}`];
    default:
      return [];
  }
}

/** Runs code and waits for its reply and its last output. */
export async function run(kernel: Kernel.IKernelConnection, code: string): Promise<Run> {
  const shown: string[] = [];
  const future = kernel.requestExecute({ code });
  future.onIOPub = (message) => void shown.push(...shownText(message));
  const reply = await future.done;
  return { status: reply.content.status, shown };
}

/** All that is printed on a connection, whoever asked for it. */
export function overhear(kernel: Kernel.IKernelConnection): string[] {
  const shown: string[] = [];
  kernel.iopubMessage.connect((_sender, message) => void shown.push(...shownText(message)));
  return shown;
}

/** Connects to a notebook's kernel, as a page does. */
export async function openKernel(server: CourseServer, path: string): Promise<Kernel.IKernelConnection> {
  const model = (await ask(server, "POST", "/api/kernels", { path })).json as Kernel.IModel;
  return new KernelConnection({ model, serverSettings: settingsFor(server) });
}

export const soon = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 10));

/** Waits until `condition` holds; a test's own time limit is the limit. */
export async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await soon();
}
