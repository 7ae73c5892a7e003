/** Every kind of problem, in the order of the chapters. */
import type { ProblemKind } from "../kind";
import { acceptorReplies } from "./acceptor-replies";
import { consistentCuts } from "./consistent-cuts";
import { happenedBefore } from "./happened-before";
import { movedKeys } from "./moved-keys";
import { nextLeader } from "./next-leader";
import { possibleLogs } from "./possible-logs";
import { proposedValue } from "./proposed-value";
import { readResult } from "./read-result";
import { retries } from "./retries";
import { safeEntries } from "./safe-entries";
import { serialOrders } from "./serial-orders";
import { timestamps } from "./timestamps";

export const kinds: readonly ProblemKind[] = [
  retries,
  happenedBefore,
  timestamps,
  consistentCuts,
  movedKeys,
  readResult,
  proposedValue,
  acceptorReplies,
  nextLeader,
  safeEntries,
  possibleLogs,
  serialOrders,
];
