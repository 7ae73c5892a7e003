/**
 * The kernel's main thread: handles Jupyter requests in order, runs cells one at a time, and answers editor requests in
 * between.
 */
import { randomUUID } from "node:crypto";
import { writeSync } from "node:fs";
import { join } from "node:path";
import { Script } from "node:vm";
import type { MessagePort } from "node:worker_threads";
import { Cell } from "./cell";
import type { CellOptions } from "./cell";
import { CellRunner } from "./cell-runner";
import type { Outcome, Progress } from "./cell-runner";
import type { CompilerClient } from "./compiler-client";
import { currentCell, leaveCell, runAs } from "./context";
import { answerTo, namesToForget, objectionsTarget, type Draft } from "./asked";
import { answerControls, readControls } from "./controls";
import { Guard } from "./guard";
import { History } from "./history";
import { Interrupted } from "./interrupted";
import { createMessage } from "./messages";
import type { Channel, Header, RoutedMessage } from "./messages";
import { CellModules } from "./modules";
import { recordChecks } from "./progress";
import { Shell } from "./shell";
import { prepareSurroundings } from "./surroundings";
import type { Numbered, ToMain, ToWire } from "./threads";
import { setImmediate } from "./timers";
import { loadTslabDisplay } from "./tslab-display";
import { Widgets } from "./widgets/widgets";
import { courseRoot } from "../course/paths";
import { uncaughtText } from "../notebook/uncaught";
import { answerInterrupts, cleanUpTo } from "../../lib/step/interrupt";

type Content = { readonly [field: string]: unknown };

/** An execute request, and the socket that its answer goes to: none if a widget has asked for the run. */
interface Request {
  readonly channel: Channel | null;
  readonly message: RoutedMessage;
}

/** The running cell. Only the first call of `settle` takes effect. */
interface Running {
  readonly request: Request;
  readonly cell: Cell;
  readonly settle: (outcome: () => Outcome) => void;
  /** How the cell ends when it is interrupted while it waits. */
  interrupted: () => Outcome;
}

interface SendOptions {
  /** The request that is answered. */
  readonly to?: RoutedMessage;
  readonly metadata?: Content | undefined;
}

export interface HostOptions {
  readonly root: string;
  readonly port: MessagePort;
  readonly compiler: CompilerClient;
  readonly shared: SharedArrayBuffer;
  readonly printedBytesMax: number;
}

export class Host {
  readonly #port: MessagePort;
  readonly #guard: Guard;
  readonly #compiler: CompilerClient;
  readonly #modules: CellModules;
  readonly #runner: CellRunner;
  readonly #printedBytesMax: number;
  readonly #history = new History();
  readonly #sessionId = randomUUID();
  readonly #widgets = new Widgets((parent, type, content, metadata) =>
    this.#send("iopub", type, content, parent, { metadata }),
  );
  readonly #queue: Request[] = [];
  #running: Running | undefined;
  /** The newest cell, which receives output that belongs to no cell. */
  #newest: Cell | undefined;
  /** The last run of each cell of a notebook, by the cell's id. */
  readonly #lastRuns = new Map<unknown, Cell>();
  #executionCount = 0;
  /** Callbacks that wait until the wire thread has forwarded all received requests. */
  readonly #afterSweep: (() => void)[] = [];
  /** Tasks for the next turn of the event loop. */
  readonly #tasks: (() => void)[] = [];
  /**
   * Completes a request whose reply is computed by user code. Needed because an interrupt may terminate that code
   * without running `finally`, as it always does on Windows.
   */
  #tellEnd: (() => void) | undefined;

  constructor({ root, port, compiler, shared, printedBytesMax }: HostOptions) {
    this.#port = port;
    this.#printedBytesMax = printedBytesMax;
    this.#guard = new Guard(shared, () => this.#afterCutOff());
    this.#compiler = compiler;
    const tslab = loadTslabDisplay((content, update) => (currentCell() ?? this.#newest)?.display(content, update));
    this.#modules = new CellModules(root, tslab);
    this.#runner = new CellRunner({
      root,
      kernelFolder: join(courseRoot(), "app/dist"),
      guard: this.#guard,
      evaluate: (code, filename) => new Script(code, { filename, lineOffset: -1 }).runInThisContext(),
      linesBefore: 0,
      modules: this.#modules,
      newShell: () => new Shell(root),
      textBytesMax: printedBytesMax,
    });
    answerControls();
    recordChecks();
    answerInterrupts(() => this.#noticeInterrupt());
    Reflect.set(globalThis, Symbol.for("distlab.answerSource"), async (id: string, exports: readonly string[]) =>
      (await import("./answer-source")).answerSource(id, exports, this.#history.inputs()),
    );
    prepareSurroundings({
      newest: () => this.#newest,
      onInterrupt: () => this.#guard.kernel(() => this.#interrupt()),
      onUncaught: (error, kind, cell) => this.#guard.kernel(() => this.#uncaught(error, kind, cell)),
    });
  }

  /** Starts handling messages from the wire thread. */
  start(): void {
    this.#port.on("message", ({ number, message }: Numbered) => {
      this.#guard.kernel(() => this.#guard.take(number) && this.#take(message));
    });
    this.#guard.ready();
    this.#later(() => this.#warmUp());
  }

  /** Loads the course's library, before a cell asks for it; nearly every chapter's first cell does. */
  #warmUp(): void {
    if (this.#executionCount > 0) return;
    try {
      this.#modules.require("distlab");
    } catch {
      // Where cells run without the library, or it does not load, the cell that imports it will say so.
    }
  }

  #take(message: ToMain): void {
    switch (message.kind) {
      case "request":
        return this.#request(message);
      case "interrupt":
        return this.#guard.takeRequest() ? this.#interrupt() : undefined;
      case "terminated":
        leaveCell();
        this.#afterCutOff();
        this.#tellEnd?.();
        this.#interrupt();
        return this.#doTasks();
      case "swept":
        return this.#afterSweep.shift()?.();
      case "answered":
        return this.#stillBusy();
      case "shutdown":
        this.#widgets.shutDown();
        return this.#tell({ kind: "exit" });
    }
  }

  #tell(message: ToWire): void {
    this.#port.postMessage(message, []);
  }

  #send(
    channel: Channel,
    type: string,
    content: Content,
    parent: Header | undefined,
    { to, metadata = {} }: SendOptions = {},
  ): void {
    const message = createMessage({
      type,
      content,
      metadata,
      session: this.#sessionId,
      ...(parent === undefined ? {} : { parent }),
    });
    const parts = [message.header, message.parent_header, message.metadata, message.content];
    const identities = to?.identities ?? [Buffer.from(type)];
    this.#tell({ kind: "send", channel, identities, parts: parts.map((part) => JSON.stringify(part)), buffers: [] });
  }

  #publish(parent: Header | undefined, type: string, content: Content): void {
    this.#send("iopub", type, content, parent);
  }

  #status(parent: Header, state: "busy" | "idle"): void {
    this.#publish(parent, "status", { execution_state: state });
  }

  #reply({ channel, message }: Request, content: Content): void {
    const type = message.header.msg_type.replace(/_request$/, "_reply");
    if (channel !== null) this.#send(channel, type, content, message.header, { to: message });
  }

  #request(request: Request): void {
    if (request.message.header.msg_type === "execute_request") {
      this.#queue.push(request);
      this.#next();
    } else {
      this.#answer(request);
    }
  }

  /** Answers a request that runs no cell, even while a cell is waiting. */
  #answer(request: Request): void {
    const { header, content } = request.message;
    this.#status(header, "busy");
    if (this.#widgets.receive(request.message)) this.#later(() => this.#next());
    else if (header.msg_type === "comm_open") return this.#comm(header, content);
    try {
      const reply = this.#answerTo(header.msg_type, content);
      if (reply !== undefined) this.#reply(request, reply);
    } catch (error) {
      this.#reply(request, { status: "error", ...this.#runner.reporter.thrown(error) });
    }
    this.#status(header, "idle");
    this.#stillBusy();
  }

  /** Answers a comm request from the page. A comm with an unknown target is closed too, so the client does not wait. */
  #comm(parent: Header, { comm_id: id, target_name: target, data }: Content): void {
    const end = (answer: unknown): void => {
      if (typeof id === "string") this.#publish(parent, "comm_close", { comm_id: id, data: answer ?? {} });
      this.#tellEnd = undefined;
      this.#status(parent, "idle");
      this.#stillBusy();
    };
    this.#tellEnd = () => end({});
    try {
      end(typeof id === "string" ? this.#asked(target, data) : {});
    } catch {
      // Comms have no error reply, so failure is an empty `comm_close`.
      end({});
    }
  }

  #asked(target: unknown, question: unknown): unknown {
    if (target === objectionsTarget)
      return { found: this.#compiler.call("objections", question as Draft, this.#runner.declarations) };
    const forgotten = namesToForget(target, question);
    if (forgotten === null) return this.#guard.user(() => answerTo(target, question));
    this.#runner.declarations = this.#compiler.call("without", forgotten, this.#runner.declarations);
    return undefined;
  }

  /** Publishes `busy` again after another request's `idle`, if a cell is still running. */
  #stillBusy(): void {
    if (this.#running !== undefined) this.#status(this.#running.request.message.header, "busy");
  }

  #answerTo(type: string, content: Content): Content | undefined {
    switch (type) {
      case "complete_request":
        return this.#compiler.call("complete", this.#runner.declarations, content);
      case "inspect_request":
        return this.#compiler.call("inspect", this.#runner.declarations, content);
      case "is_complete_request":
        return this.#compiler.call("isComplete", content);
      case "history_request":
        return this.#history.reply(content);
      case "comm_info_request":
        return { status: "ok", comms: this.#widgets.comms(content["target_name"]) };
      default:
        // Messages that expect no answer (comm_msg and the like) get none.
        if (!type.endsWith("_request")) return undefined;
        throw new Error(`this kernel does not know ${type}`);
    }
  }

  #next(): void {
    if (this.#running !== undefined) return;
    const request = this.#queue.shift();
    if (request !== undefined) return this.#execute(request);
    const rerun = this.#widgets.nextRerun();
    if (rerun !== undefined) this.#execute({ channel: null, message: { ...rerun, identities: [] } });
  }

  #execute(request: Request): void {
    const { header, content, metadata } = request.message;
    const silent = content["silent"] === true;
    const { held, repeats } = readControls(metadata);
    const counts = !silent && content["store_history"] !== false && repeats === undefined;
    if (counts) this.#executionCount += 1;
    const count = repeats ?? this.#executionCount;
    const code = String(content["code"] ?? "");
    this.#status(header, "busy");
    if (!silent) this.#publish(header, "execute_input", { code, execution_count: count });
    const widgets = this.#widgets.outputsOf(request.message, count);
    const publish: CellOptions["publish"] = (parent, type, more) => {
      if (!widgets?.take(type, more)) this.#publish(parent, type, more);
    };
    const print: CellOptions["print"] = (parent, name, text) => {
      if (!widgets?.take("stream", { name, text })) this.#tell({ kind: "print", parent, name, text });
    };
    const printedBytesMax = this.#printedBytesMax;
    const cell = new Cell({ parent: header, executionCount: count, silent, printedBytesMax, held, publish, print });
    this.#newest = cell;
    this.#replace(metadata["cellId"], cell, repeats !== undefined);
    const running = this.#start(request, cell);
    runAs(cell, () => this.#follow(running, this.#run(code, count, repeats !== undefined)));
  }

  /** Compiles a cell and runs its synchronous part. */
  #run(code: string, count: number, repeats = false): Progress {
    try {
      return this.#runner.run(code, count, this.#compiler.prepare(code, this.#runner.declarations, repeats));
    } catch (error) {
      return this.#runner.failed(error);
    }
  }

  /** Notes a cell's newest run. A control that moves starts many: each ends the timers that the one before it left. */
  #replace(id: unknown, cell: Cell, repeats: boolean): void {
    if (id === undefined) return;
    if (repeats) this.#lastRuns.get(id)?.stop();
    this.#lastRuns.set(id, cell);
  }

  #start(request: Request, cell: Cell): Running {
    let settled = false;
    const running: Running = {
      request,
      cell,
      settle: (outcome) => {
        this.#guard.kernel(() => {
          // Only the first counts: an interrupted cell's promise may still settle one day.
          if (settled) return;
          // Formatting the value can be interrupted, so `settled` is set only afterwards.
          const drawn = outcome();
          settled = true;
          this.#settled(running, drawn);
        });
      },
      interrupted: () => this.#runner.failed(new Interrupted()),
    };
    this.#running = running;
    return running;
  }

  #follow(running: Running, progress: Progress): void {
    if (progress.kind !== "waiting") return running.settle(() => progress);
    const { promise, succeed, fail } = progress;
    running.interrupted = () => fail(new Interrupted());
    const end = (outcome: () => Outcome): void =>
      running.settle(this.#guard.isRequested ? running.interrupted : outcome);
    promise.then(
      () => end(succeed),
      (error: unknown) => end(() => fail(error)),
    );
  }

  /**
   * With `stop_on_error`, a failure aborts the requests received so far. They are collected before the failure is
   * reported, so a request that a client sends after seeing the failure is never aborted.
   */
  #settled(running: Running, outcome: Outcome): void {
    const stops = outcome.kind === "failed" && running.request.message.content["stop_on_error"] !== false;
    // One turn later, so that an unhandled rejection is reported before the cell ends.
    if (!stops) return this.#later(() => this.#finish(running, outcome));
    this.#afterSweep.push(() => {
      const aborted = this.#queue.splice(0);
      this.#finish(running, outcome);
      for (const request of aborted) this.#abort(request);
    });
    this.#tell({ kind: "sweep" });
  }

  #finish(running: Running, outcome: Outcome): void {
    const { cell, request } = running;
    const count = { execution_count: cell.executionCount };
    const end = (content: Content): void => {
      this.#tellEnd = undefined;
      this.#reply(request, { ...count, ...content });
      this.#status(request.message.header, "idle");
      this.#running = undefined;
      // In a turn of its own, so that interrupts and timers get theirs between two cells.
      this.#later(() => this.#next());
    };
    cell.end();
    this.#remember(running, outcome);
    if (outcome.kind === "failed") {
      if (outcome.interrupted) {
        cell.stop();
        // Clears the interrupt request, so that it does not hit the next cell.
        this.#guard.takeRequest();
      }
      cell.publish("error", { ...outcome.error });
      return end({ status: "error", ...outcome.error });
    }
    if (outcome.value !== undefined) cell.publish("execute_result", { ...count, ...outcome.value });
    const done = { status: "ok", payload: [], user_expressions: {} };
    this.#tellEnd = () => end(done);
    end({ ...done, user_expressions: this.#evaluate(request.message.content["user_expressions"]) });
  }

  #remember({ request, cell }: Running, outcome: Outcome): void {
    const { content, metadata } = request.message;
    const { code, silent, store_history: kept } = content;
    if (silent === true || kept === false || readControls(metadata).repeats !== undefined) return;
    const value = outcome.kind === "done" ? outcome.value?.data["text/plain"] : undefined;
    const output = typeof value === "string" ? value : null;
    this.#history.add({ line: cell.executionCount, input: String(code ?? ""), output });
  }

  /** Evaluates a request's `user_expressions`. */
  #evaluate(expressions: unknown): Content {
    if (typeof expressions !== "object" || expressions === null) return {};
    const answers = Object.entries(expressions).map(([name, expression]) => {
      const outcome = this.#valueOf(String(expression));
      if (outcome.kind === "failed") return [name, { status: "error", ...outcome.error }];
      return [name, { status: "ok", ...(outcome.value ?? { data: { "text/plain": "undefined" }, metadata: {} }) }];
    });
    return Object.fromEntries(answers) as Content;
  }

  /** Runs an expression as a cell that declares nothing. */
  #valueOf(expression: string): Outcome {
    const { declarations } = this.#runner;
    const outcome = this.#run(expression, 0);
    this.#runner.declarations = declarations;
    if (outcome.kind !== "waiting") return outcome;
    outcome.promise.catch(() => undefined);
    return outcome.fail(new Error("an expression beside a cell cannot wait for a promise"));
  }

  /** Does something in a turn of its own, even if that turn is cut off. */
  #later(task: () => void): void {
    this.#tasks.push(task);
    setImmediate(() => this.#guard.kernel(() => this.#doTasks()));
  }

  #doTasks(): void {
    for (let task = this.#tasks.shift(); task !== undefined; task = this.#tasks.shift()) task();
  }

  #abort(request: Request): void {
    this.#status(request.message.header, "busy");
    this.#reply(request, { status: "aborted", execution_count: this.#executionCount });
    this.#status(request.message.header, "idle");
  }

  /** Polled by the library's loops. Also mutes the cell: its output after catching the exception would be wrong. */
  #noticeInterrupt(): void {
    if (!this.#guard.isRequested) return;
    this.#running?.cell.stop();
    throw new Interrupted();
  }

  /** Cleans up after terminated code, whose `finally` blocks have not run. */
  #afterCutOff(): void {
    cleanUpTo(0);
    this.#modules.forgetUnfinished();
  }

  #interrupt(): void {
    const running = this.#running;
    if (running === undefined) return;
    running.cell.stop();
    running.settle(running.interrupted);
  }

  /** An uncaught exception fails its cell if that is still running. Other errors are printed below their cell. */
  #uncaught(error: unknown, kind: "exception" | "rejection", cell: Cell | undefined): void {
    const { traceback } = this.#runner.reporter.thrown(error);
    // Before the first cell, this is a bug in the kernel, and stderr is the only output.
    if (cell === undefined) return void writeSync(2, `distlab kernel: ${traceback.join("\n")}\n`);
    if (cell.stopped) return;
    const running = this.#running;
    if (kind === "exception" && running?.cell === cell) return running.settle(() => this.#runner.failed(error));
    cell.print("stderr", uncaughtText(kind, cell.ended ? cell.executionCount : undefined, traceback));
  }
}
