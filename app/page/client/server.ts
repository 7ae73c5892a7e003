/** The modules that talk to a server. A static site does not load them. */
export { request } from "./server-request";
export { serverWork } from "./server-work";
export { SocketKernel } from "./socket-kernel";
