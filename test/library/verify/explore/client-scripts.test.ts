/** The checker restores a client's script by replaying it, which must not show in any run. */
import { always, explore } from "distlab";
import type { AnyProtocol, Script, World } from "distlab";
import { expect, test } from "vitest";
import { collector, heardBy, notes } from "./small-protocols";

function reachable(protocol: AnyProtocol, script: Script, read: (world: World) => string): string[] {
  const { seen, watch } = collector(read);
  expect(explore({ protocol, clients: { ann: script }, properties: [always("watched", watch)] }).complete).toBe(true);
  return [...seen].toSorted();
}

test("a message that was sent before a wait is not sent again after it", () => {
  const script: Script = function* (client) {
    yield client.send("B", { kind: "Note", text: "a" });
    yield client.sleep(10);
    yield client.send("B", { kind: "Note", text: "b" });
  };
  expect(reachable(notes([]), script, heardBy("B"))).toEqual(["", "a", "ab", "b", "ba"]);
});

test("a message from another node is not taken for the reply to a call", () => {
  const protocol: ReturnType<typeof notes> = {
    ...notes([]),
    onMessage(state, { text }, from, out) {
      if (text === "request") out.send(from, { kind: "Note", text: "reply" });
      else if (text === "interrupt me") out.send(from, { kind: "Note", text: "unrelated" });
      else state.heard.push(text);
    },
  };
  const script: Script = function* (client) {
    yield client.send("A", { kind: "Note", text: "interrupt me" });
    const reply = yield client.call({ to: "B", request: { kind: "Note", text: "request" } });
    yield client.send("B", reply ?? { kind: "Note", text: "timeout" });
  };
  expect(reachable(protocol, script, heardBy("B"))).toEqual(["", "reply", "timeout"]);
});
