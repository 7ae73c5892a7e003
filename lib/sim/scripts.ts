/** Runs clients that are scripts. */
import { isReply, scriptContext } from "../model/clients";
import type { Call, Script, ScriptCommand } from "../model/clients";
import { frozenCopy } from "../model/data";
import { checkTime, OptionError } from "../options/errors";
import type { Data, Millis } from "../protocol";
import { HandlerError } from "../step";
import type { SimulatedNode, Arrival } from "./node";
import { createRandom } from "./random";
import type { Recording } from "./recording";
import type { Scheduler } from "./scheduler";

/** A script that yields this many commands at one instant is assumed to be in an infinite loop. */
const commandsAtOnceMax = 100_000;

export class Scripts<Node extends SimulatedNode> {
  constructor(
    private readonly scheduler: Scheduler<Node>,
    private readonly recording: Recording,
    private readonly seed: number | string,
  ) {}

  start(node: Node, script: Script): void {
    const { scheduler, seed } = this;
    this.guarded(node, () => {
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
    if (recording.on) recording.handled(scheduler.now, node, arrival);
    const waiting = node.script?.waitsFor;
    if (!waiting || waiting.command.kind === "sleep") return;
    if (waiting.command.kind === "call" && !this.takesReply(node, waiting.command, arrival, waiting.operation)) return;
    scheduler.stopWaiting(node);
    node.script!.waitsFor = undefined;
    this.resume(node, arrival.message);
  }

  /** Whether the message is the call's reply. If so, records the operation's result. */
  private takesReply(node: Node, call: Call, { from, message }: Arrival, operation: number): boolean {
    let answers = false;
    this.guarded(node, () => {
      if (!isReply(call, message, from)) return;
      const result = call.result ? frozenCopy(call.result(message), "result") : message;
      this.recording.complete(this.scheduler.now, operation, result);
      answers = true;
    });
    return answers;
  }

  private resume(node: Node, given: Data): void {
    let answer = given;
    this.guarded(node, () => {
      for (let commands = 0; commands < commandsAtOnceMax; commands++) {
        if (this.scheduler.isOver) return;
        const { done, value } = node.script!.generator.next(answer);
        if (done || !this.begin(node, value as ScriptCommand)) return;
        answer = null;
      }
      throw new RangeError(
        `sent ${commandsAtOnceMax} messages without any time passing: yield client.sleep(…) between them`,
      );
    });
  }

  /** Begins a command of the script; true if it is done at once. */
  private begin(node: Node, command: ScriptCommand): boolean {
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

  private call(node: Node, call: Call): boolean {
    const { scheduler, recording } = this;
    const operation = frozenCopy(call.operation ?? call.request, "operation");
    const request = frozenCopy(call.request, "request");
    checkTime("call: timeoutMs", call.timeoutMs ?? 1000);
    const op = recording.invoke(scheduler.now, node.id, operation);
    this.wait(node, call, call.timeoutMs ?? 1000, "call: timeoutMs", op);
    scheduler.send(node, call.to, request);
    return false;
  }

  private wait(node: Node, command: ScriptCommand, ms: Millis, option: string, operation = -1): false {
    checkTime(option, ms);
    this.scheduler.wakeAfter(node, ms);
    node.script!.waitsFor = { command, operation };
    return false;
  }

  /** A script that throws has failed like a handler that does. */
  private guarded(node: Node, run: () => void): void {
    try {
      run();
    } catch (error) {
      const text = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
      const failure = new HandlerError("script", node.id, { kind: "start", saved: null }, text, { cause: error });
      failure.message = `client ${node.id}: its script threw ${text}`;
      this.scheduler.fail(failure);
    }
  }
}
