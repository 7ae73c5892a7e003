/** Formats a fault as the call that creates it, for reports and for reproducing a run. */
import { codeStyle, formatValue } from "../trace/brief";
import type { Fault } from "./faults";

/** For example `crash("A", { atMs: 200, restartAtMs: 300 })`. */
export function faultText(fault: Fault): string {
  switch (fault.kind) {
    case "crash":
    case "restart":
    case "pause":
    case "slow":
    case "clock":
    case "loseSaves":
    case "tearSaves": {
      const { kind, node, ...how } = fault;
      return `${kind}(${code(node)}, ${code(how)})`;
    }
    case "crashInStep": {
      const { kind: _, node, ...where } = fault;
      return `crash(${code(node)}, ${code(where)})`;
    }
    case "partition": {
      const { kind, groups, ...when } = fault;
      return `${kind}(${code(groups)}, ${code(when)})`;
    }
    case "cut":
    case "hold": {
      const { kind, from, to, ...when } = fault;
      return `${kind}Links(${code(from)}, ${code(to)}, ${code(when)})`;
    }
    case "link": {
      const { from, to, atMs, untilMs, options } = fault;
      return `linkFault(${code(from)}, ${code(to)}, ${code({ atMs, untilMs, ...(options as object) })})`;
    }
    default: {
      const { kind, ...which } = fault;
      return `${kind}(${code(which)})`;
    }
  }
}

/** Formats plain data as a TypeScript literal. Field names with a `$` are quoted. */
const code = (value: unknown): string => formatValue(value, { ...codeStyle, bareName: /^[a-z_]\w*$/i });
