/**
 * A client's script as a protocol. A generator cannot be copied, so the client's state is the log of its inputs, and
 * the script is replayed from that log for each event. All its random choices are explored, as for a handler.
 */
import { isReply, scriptContext } from "../../model/clients";
import type { Random, Script, ScriptCommand } from "../../model/clients";
import { OptionError } from "../../options/errors";
import type { AnyProtocol, Data, NodeId, Out } from "../../protocol";

type ScriptedState = {
  /** The result of each wait: a message, or null after a timeout. */
  heard: Data[];
  /** The random choices so far. */
  drawn: number[];
  /** The kind of command that the script waits on; null once it has ended. */
  waitsFor: Pause["kind"] | null;
};

type ScriptOut = Out<Data, string, Data>;
/** A command that suspends the script. */
type Pause = Exclude<ScriptCommand, { readonly kind: "send" }>;

/** A script that sends this many messages without waiting is assumed to be in an infinite loop. */
const sendsInARowMax = 1000;

/** The client `self` as a protocol, for a host that runs no scripts. It cannot read `client.nowMs`. */
export function scripted(self: NodeId, script: Script): AnyProtocol {
  return {
    name: "client",
    start(_self, _saved, out) {
      const state: ScriptedState = { heard: [], drawn: [], waitsFor: null };
      new ScriptRun(self, script, state, out).goOn(null);
      return state;
    },
    onMessage(data, message, from, out) {
      const state = data as unknown as ScriptedState;
      if (state.waitsFor === null || state.waitsFor === "sleep") return;
      const run = new ScriptRun(self, script, state, out);
      const { pause } = run;
      if (pause?.kind === "call") {
        if (!isReply(pause, message, from)) return;
        out.complete(pause.result ? pause.result(message) : message);
      }
      out.cancelTimer("wait");
      run.hear(message);
    },
    onTimer(data, _timer, out) {
      new ScriptRun(self, script, data as unknown as ScriptedState, out).hear(null);
    },
    view: () => ({ role: "client" }),
  };
}

/** A script that has been run up to the state that it is given. */
class ScriptRun {
  /** The command that the script waits on now. */
  pause: Pause | undefined;
  private readonly generator: ReturnType<Script>;
  private draws = 0;

  constructor(
    self: NodeId,
    script: Script,
    private readonly state: ScriptedState,
    private readonly out: ScriptOut,
  ) {
    const now = (): never => {
      throw new Error("read client.nowMs; the checker has no clock: use client.sleep and timeoutMs");
    };
    this.generator = script(
      scriptContext(
        self,
        chanceOf((options) => this.draw(options)),
        now,
      ),
    );
    if (state.waitsFor === null) return;
    this.pause = this.next(null, false);
    for (const answer of state.heard) this.pause = this.next(answer, false);
  }

  /** Logs the result of a wait, and resumes the script. */
  hear(answer: Data): void {
    this.state.heard.push(answer);
    this.goOn(answer);
  }

  /** Runs the script until it waits again, and executes its commands. */
  goOn(answer: Data): void {
    this.pause = this.next(answer, true);
    this.state.waitsFor = this.pause?.kind ?? null;
    if (this.pause) this.begin(this.pause);
  }

  private next(answer: Data, isNew: boolean): Pause | undefined {
    let given = answer;
    for (let sends = 0; sends < sendsInARowMax; sends++) {
      const { done, value } = this.generator.next(given);
      if (done) return undefined;
      const command = value as ScriptCommand | undefined;
      if (command?.kind !== "send") return command;
      if (isNew) this.out.send(command.to, command.message);
      given = null;
    }
    throw new RangeError(`sent ${sendsInARowMax} messages without a wait: yield client.sleep(…) between them`);
  }

  private begin(pause: Pause): void {
    const { out } = this;
    if (pause.kind === "call") {
      out.invoke(pause.operation ?? pause.request);
      out.send(pause.to, pause.request);
    } else if (pause.kind !== "sleep" && pause.kind !== "receive") {
      const allowed = "client.call(…), client.send(…), client.receive() or client.sleep(…)";
      throw new OptionError("what it yielded", pause, allowed);
    }
    const ms = pause.kind === "sleep" ? pause.ms : (pause.timeoutMs ?? 1000);
    out.setTimer("wait", [ms, ms]);
  }

  private draw(options: number): number {
    const { drawn } = this.state;
    if (this.draws === drawn.length) drawn.push(this.out.choose(Array.from({ length: options }, (_, index) => index)));
    return drawn[this.draws++]!;
  }
}

/** A `Random` whose possible results are all explored. */
function chanceOf(draw: (options: number) => number): Random {
  const refuse = (name: string) => (): never => {
    throw new Error(
      `used client.random.${name}, which has endlessly many results; explore can try index, pick, chance and shuffled`,
    );
  };
  return {
    next: refuse("next"),
    between: refuse("between"),
    index: draw,
    chance: (probability) => probability >= 1 || (probability > 0 && draw(2) === 0),
    pick: (list) => list[draw(list.length)]!,
    shuffled(list) {
      const rest = [...list];
      return list.map(() => rest.splice(draw(rest.length), 1)[0]!);
    },
  };
}
