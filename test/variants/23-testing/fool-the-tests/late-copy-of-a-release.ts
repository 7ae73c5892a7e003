// A Release is matched by client only, so a late copy frees that client's next turn.
import type { LockGrant, LockMemory, LockRequest, NodeId, Out } from "distlab";

type Ticket = { client: string; turn: number };

export function receive(memory: LockMemory, request: LockRequest, client: NodeId, out: Out<LockGrant>): void {
  const line = (memory.line ??= []) as Ticket[]; // The first in line has the lock.
  const asked = (memory.asked ??= {}) as Record<string, number>;
  const grant = (ticket: Ticket) => out.send(ticket.client, { kind: "Granted", turn: ticket.turn });
  if (request.kind === "Acquire") {
    if (request.turn <= (asked[client] ?? 0)) return;
    asked[client] = request.turn;
    line.push({ client, turn: request.turn });
    if (line.length === 1) grant(line[0]!);
  } else if (line[0]?.client === client) {
    line.shift();
    if (line[0]) grant(line[0]);
  }
}
