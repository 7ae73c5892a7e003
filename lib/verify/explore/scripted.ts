/**
 * A client's script as a protocol. A generator cannot be copied, so the client's state is what its script has been
 * handed so far, and the script runs anew up to there whenever something happens to it. All that it can draw is gone
 * through, as for a handler.
 */
import { isReply, scriptContext } from "../../model/clients";
import type { Random, Script, ScriptCommand } from "../../model/clients";
import { OptionError } from "../../options/errors";
import type { AnyProtocol, Data, NodeId, Out } from "../../protocol";

type ScriptedState = {
  /** What each wait ended with: a message, or null where none came in time. */
  heard: Data[];
  /** What it has drawn. */
  drawn: number[];
  /** What it waits for; null once the script has ended. */
  waitsFor: Pause["kind"] | null;
};

type ScriptOut = Out<Data, string, Data>;
/** What a script waits for. */
type Pause = Exclude<ScriptCommand, { readonly kind: "send" }>;

/** So many messages without a wait between them are taken for a loop that never ends. */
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
  /** What it waits for now. */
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

  /** Its wait is over. */
  hear(answer: Data): void {
    this.state.heard.push(answer);
    this.goOn(answer);
  }

  /** Runs on until it waits again, and does what it asks for. */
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

/** A stream of chance of which every result is tried. */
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
