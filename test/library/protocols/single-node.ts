/** One node of a protocol, to which a test gives its inputs by hand. */
import { step } from "distlab";
import type { AnyProtocol, Data } from "distlab";

export class SingleNode<State = Data> {
  state = null as State;
  nowMs = 0;
  #sent: Data[] = [];

  constructor(
    private readonly protocol: object,
    private readonly self: string,
    private saved: Data = null,
  ) {
    this.restart();
  }

  restart(): this {
    return this.#take({ kind: "start", saved: this.saved });
  }

  /** Delivers the message once from each sender. */
  receive(senders: string | readonly string[], message: Data): this {
    for (const from of [senders].flat()) this.#take({ kind: "message", from, message });
    return this;
  }

  fire(timer: string): this {
    return this.#take({ kind: "timer", timer });
  }

  /** The first message of this kind that the node's last step has sent. */
  sent(kind: string): Record<string, Data> | undefined {
    return (this.#sent as Record<string, Data>[]).find((message) => message["kind"] === kind);
  }

  #take(input: Parameters<typeof step>[3]): this {
    const environment = { localTime: () => this.nowMs, choose: () => 0 };
    const before = input.kind === "start" ? null : (this.state as Data);
    const { state, effects } = step(this.protocol as AnyProtocol, this.self, before, input, environment);
    this.state = state as State;
    this.#sent = effects.flatMap((effect) => (effect.kind === "send" ? [effect.message] : []));
    for (const effect of effects) if (effect.kind === "save") this.saved = effect.saved;
    return this;
  }
}
