/** Which links are cut at a step, in words. The links of clients are left out. */
import type { NodeId } from "../../protocol";
import type { CutEvent, Trace } from "../../trace/trace";
import type { StoryFrame } from "../evidence";

export type Links = CutEvent["links"];

/** Describes the links that are cut at a frame. Empty if there are none. */
export type CutsAt = (frame: StoryFrame) => string;

/** @param lasting the cuts of a shrunk stall, whose trace has no events for them */
export function cutsOf(
  trace: Trace,
  clients: ReadonlySet<NodeId>,
  lasting: { readonly afterStep: number; readonly links: Links },
): CutsAt {
  const nodes = trace.nodes.filter((node) => !clients.has(node));
  const changes = trace.events.flatMap((change, place) => ("links" in change ? { ...change, place } : []));
  return ({ step, event }) => {
    const open = new Map<number, Links>();
    for (const { kind, id, links, place } of changes) if (place < event) open.set(id, kind === "cut" ? links : []);
    return linksText([...open.values(), step > lasting.afterStep ? lasting.links : []].flat(), nodes);
  };
}

/** For example `A, D ↔ B, C and E → A`. */
function linksText(links: Links, nodes: readonly NodeId[]): string {
  const isCut = (from: NodeId, to: NodeId): boolean => links.some((link) => link[0] === from && link[1] === to);
  const bothWays = (from: NodeId): readonly NodeId[] => nodes.filter((to) => isCut(from, to) && isCut(to, from));
  const named = new Set<NodeId>();
  const parts: string[] = [];
  for (const node of nodes.toSorted((one, other) => bothWays(other).length - bothWays(one).length)) {
    const far = bothWays(node).filter((other) => !named.has(other));
    if (far.length > 0 && !named.has(node)) {
      const near = nodes.filter((other) => bothWays(other).join() === bothWays(node).join());
      for (const other of near) named.add(other);
      parts.push(`${near.join(", ")} ↔ ${far.join(", ")}`);
    }
    const oneWay = nodes.filter((to) => isCut(node, to) && !isCut(to, node));
    if (oneWay.length > 0) parts.push(`${node} → ${oneWay.join(", ")}`);
  }
  return parts.join(" and ");
}

/** A frame names the cut links if they differ from those of the frame before it. */
export function withCuts(frames: readonly StoryFrame[], cutsAt: CutsAt, before = ""): readonly StoryFrame[] {
  const texts = frames.map(cutsAt);
  return frames.map((frame, place) => {
    if (texts[place] === (texts[place - 1] ?? before)) return frame;
    const text = texts[place] === "" ? "links healed" : `links cut: ${texts[place]}`;
    return { ...frame, when: frame.when === undefined ? text : `${frame.when}, ${text}` };
  });
}
