/** Runs a cluster's scripted clients: generators that yield commands to call, send, receive or sleep. */
import { isReply, scriptContext } from "../base/data/clients";
import type { Call, Script, ScriptCommand } from "../base/data/clients";
import { frozenCopy } from "../base/data/data";
import { checkTime, OptionError } from "../base/options/errors";
import type { Data, Millis } from "../base/protocol";
import { HandlerError, thrownText } from "../base/step";
import type { SimulatedNode, Arrival } from "./node";
import { createRandom } from "./random";
import type { Recording } from "./recording";
import type { Scheduler } from "./scheduler";

/** A script that yields this many commands at one instant is assumed to be in an infinite loop. */
const maxCommandsPerInstant = 100_000;

export class Scripts<Node extends SimulatedNode> {
  constructor(
    private readonly scheduler: Scheduler<Node>,
    private readonly recording: Recording,
    private readonly seed: number | string,
  ) {}

  start(node: Node, script: Script): void {
    const { scheduler, seed } = this;
    this.runCatching(node, () => {
      const random = createRandom(seed, `workload ${node.id}`);
      node.script = { generator: script(scriptContext(node.id, random, () => scheduler.now)), waitsFor: undefined };
    });
    if (node.script) this.resume(node, null);
  }

  /** Resumes a script whose sleep or timeout has expired. */
  wake(node: Node): void {
    node.script!.waitsFor = undefined;
    this.resume(node, null);
  }

  deliver(node: Node, arrival: Arrival): void {
    const { recording, scheduler } = this;
    // If tracing is on, record the delivery.
    if (recording.on) recording.handled(scheduler.now, node, arrival);
    const pending = node.script?.waitsFor;
    if (!pending || pending.command.kind === "sleep") return;
    if (pending.command.kind === "call" && !this.acceptReply(node, pending.command, arrival, pending.operation)) return;
    scheduler.stopWaiting(node);
    node.script!.waitsFor = undefined;
    this.resume(node, arrival.message);
  }

  /** Whether the message is the call's reply. If so, records the operation's result. */
  private acceptReply(node: Node, call: Call, { from, message }: Arrival, operation: number): boolean {
    let isAccepted = false;
    this.runCatching(node, () => {
      if (!isReply(call, message, from)) return;
      const result = call.result ? frozenCopy(call.result(message), "result") : message;
      this.recording.complete(this.scheduler.now, operation, result);
      isAccepted = true;
    });
    return isAccepted;
  }

  /** Continues the script, with `resumeValue` as the result of its `yield`, until it has to wait or ends. */
  private resume(node: Node, resumeValue: Data): void {
    let nextValue = resumeValue;
    this.runCatching(node, () => {
      for (let commands = 0; commands < maxCommandsPerInstant; commands++) {
        if (this.scheduler.isOver) return;
        const { done, value } = node.script!.generator.next(nextValue);
        if (done || !this.startCommand(node, value as ScriptCommand)) return;
        nextValue = null;
      }
      throw new RangeError(
        `sent ${maxCommandsPerInstant} messages without any time passing: yield client.sleep(…) between them`,
      );
    });
  }

  /** Starts a command that the script has yielded. Returns true if the script can continue without waiting. */
  private startCommand(node: Node, command: ScriptCommand): boolean {
    switch ((command as ScriptCommand | undefined)?.kind) {
      case "send": {
        const { to, message } = command as Extract<ScriptCommand, { kind: "send" }>;
        this.scheduler.send(node, to, frozenCopy(message, "message"));
        return true;
      }
      case "sleep":
        return this.wait(node, command, (command as Extract<ScriptCommand, { kind: "sleep" }>).ms, "sleep(ms): ms");
      case "receive":
        return this.wait(
          node,
          command,
          (command as Extract<ScriptCommand, { kind: "receive" }>).timeoutMs,
          "receive: timeoutMs",
        );
      case "call":
        return this.call(node, command as Call);
      default:
        throw new OptionError(
          "what it yielded",
          command,
          "client.call(…), client.send(…), client.receive() or client.sleep(…)",
        );
    }
  }

  /** Records the call's operation and sends its request. Returns false, since the script must wait for the reply. */
  private call(node: Node, call: Call): boolean {
    const { scheduler, recording } = this;
    const operation = frozenCopy(call.operation ?? call.request, "operation");
    const request = frozenCopy(call.request, "request");
    // Checked before `wait` does, so that an invalid time leaves no operation in the trace.
    checkTime("call: timeoutMs", call.timeoutMs ?? 1000);
    const op = recording.invoke(scheduler.now, node.id, operation);
    this.wait(node, call, call.timeoutMs ?? 1000, "call: timeoutMs", op);
    scheduler.send(node, call.to, request);
    return false;
  }

  /**
   * Suspends the script for up to `ms`. `option` names that duration in errors, and `operation` is a call's index in
   * the history. Returns false, as the result of `startCommand`.
   */
  private wait(node: Node, command: ScriptCommand, ms: Millis, option: string, operation = -1): false {
    checkTime(option, ms);
    this.scheduler.wakeAfter(node, ms);
    node.script!.waitsFor = { command, operation };
    return false;
  }

  /** Runs a script's code. An exception ends the run, as a handler's exception does. */
  private runCatching(node: Node, run: () => void): void {
    try {
      run();
    } catch (error) {
      const text = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
      const failure = new HandlerError("script", node.id, { kind: "start", saved: null }, text, { cause: error });
      failure.message = `client ${node.id}: its script ${thrownText(error)}`;
      this.scheduler.fail(failure);
    }
  }
}
