/** What player.test.ts and player.gate.test.ts both use. */
import type { PlayerModel } from "../../../lib/draw/player/model";
import { statesAt } from "../../../lib/draw/player/playback";
import { changes } from "../../../lib/draw/space/changes";
import { formatCompactData } from "../../../lib/draw/words";
import type { Traced } from "../../../lib/base/trace/replay";

/** Steps at which a player shows another role or other fields than the run had, found by replaying the run. */
export function wrongSteps(run: Traced, model: PlayerModel): readonly string[] {
  const found = new Map(changes(run).map((change) => [change.event, change]));
  const expected = new Map<string, { readonly role: string; readonly fields: readonly string[] }>();
  return model.steps.flatMap((step, index) => {
    const end = model.steps[index + 1]?.event ?? run.trace.events.length;
    for (let at = index === 0 ? 0 : step.event; at < end; at++) {
      const [event, change] = [run.trace.events[at]!, found.get(at)];
      if (change?.view) expected.set(change.node, { role: change.view.role ?? "", fields: fieldsOf(change.view) });
      if (event.kind === "crash") expected.set(event.node, { role: "", fields: [] });
    }
    return statesAt(model, index).flatMap((node) => {
      const name = model.layout.lanes[node.lane]!.name;
      const { role, fields } = expected.get(name) ?? { role: "", fields: [] };
      const shown = node.fields.map((field) => `${field.name} ${field.value}`);
      const right = node.role === role && shown.join() === fields.join();
      return right || !run.protocols[name] ? [] : [`${index}: ${name}`];
    });
  });
}

function fieldsOf(view: { readonly fields?: object; readonly decided?: unknown }): readonly string[] {
  const fields = Object.entries(view.fields ?? {}).map(([name, value]) => `${name} ${formatCompactData(value, 72)}`);
  return view.decided === undefined ? fields : [...fields, `decided ${formatCompactData(view.decided as string, 72)}`];
}
