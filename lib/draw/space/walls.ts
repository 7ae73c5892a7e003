/**
 * Positions the walls of a space-time diagram: vertical barriers between the nodes' columns (lanes), which show cut
 * links and partitions.
 */
import type { NodeId } from "../../base/protocol";
import { count, timeText } from "../words";
import type { PlacedWall } from "./layout";
import type { SpaceTimeStory, Wall } from "./items";
import type { ScaledPlan } from "./shown";

type BlockedDirections = PlacedWall["ways"];

/** The gap to the right of `lane`, with the directions and the number of the cut links that cross it. */
interface Gap {
  readonly lane: number;
  readonly ways: BlockedDirections;
  readonly links: number;
  /** Whether every link that crosses the gap in those directions is cut. */
  readonly isFullyBlocked: boolean;
}

/**
 * A partition gets a wall in each gap between two groups, marked `partial` if some messages still cross there. Any
 * other cut gets a wall in each gap that it blocks completely, in one direction or both. If there is no such gap, it
 * gets one partial wall in the gap that the most cut links cross.
 */
export function wallsOf(plan: Omit<ScaledPlan, "walls">): readonly PlacedWall[] {
  // `story.walls` has all of the run's cuts and partitions; `from` and `to` bound the time that is drawn.
  const { story, lanes, scale, from, to } = plan;
  return story.walls
    .filter((wall) => wall.to >= from && wall.from <= to)
    .flatMap((wall) =>
      gapsOf(plan, wall).map(({ lane, ways, isFullyBlocked }) => ({
        event: wall.event,
        cut: wall.cut,
        x: (lanes[lane]!.x + lanes[lane + 1]!.x) / 2,
        y1: scale.y(Math.max(from, wall.from)),
        y2: scale.y(Math.min(to, wall.to)),
        ways,
        ...(isFullyBlocked ? {} : { partial: true }),
        title: wallTitle(story, wall),
      })),
    );
}

/** The gaps in which one partition or cut is drawn. */
function gapsOf({ lanes, laneOf }: Omit<ScaledPlan, "walls">, wall: Wall): readonly Gap[] {
  const nodes = [...laneOf.keys()];
  const groupOf = new Map(wall.groups?.flatMap((group, index) => group.map((node) => [node, index] as const)));
  const gaps = lanes.slice(1).flatMap((_, lane) => gapAt(wall.links, laneOf, lane) ?? []);
  if (wall.groups) return gaps.filter(({ lane }) => groupOf.get(nodes[lane]!) !== groupOf.get(nodes[lane + 1]!));
  const blockedGaps = gaps.filter(({ isFullyBlocked }) => isFullyBlocked);
  if (blockedGaps.length > 0) return blockedGaps;
  const maxCutLinks = Math.max(...gaps.map(({ links }) => links));
  const busiestGaps = gaps.filter(({ links }) => links === maxCutLinks);
  return busiestGaps.slice(Math.floor((busiestGaps.length - 1) / 2), Math.floor((busiestGaps.length - 1) / 2) + 1);
}

function gapAt(
  links: readonly (readonly [NodeId, NodeId])[],
  laneOf: ReadonlyMap<NodeId, number>,
  lane: number,
): Gap | undefined {
  let rightwardCuts = 0;
  let leftwardCuts = 0;
  for (const [from, to] of links) {
    const start = laneOf.get(from);
    const end = laneOf.get(to);
    if (start === undefined || end === undefined) continue;
    if (start <= lane && end > lane) rightwardCuts += 1;
    if (end <= lane && start > lane) leftwardCuts += 1;
  }
  if (rightwardCuts === 0 && leftwardCuts === 0) return undefined;
  const linksPerDirection = (lane + 1) * (laneOf.size - lane - 1);
  const isFullyBlocked =
    (rightwardCuts === 0 || rightwardCuts === linksPerDirection) &&
    (leftwardCuts === 0 || leftwardCuts === linksPerDirection);
  return {
    lane,
    ways: rightwardCuts > 0 && leftwardCuts > 0 ? "both" : rightwardCuts > 0 ? "right" : "left",
    links: rightwardCuts + leftwardCuts,
    isFullyBlocked,
  };
}

/** The legend for the kinds of walls that are drawn. */
export function wallNotes(walls: readonly PlacedWall[]): readonly string[] {
  const fullWalls = walls.filter(({ partial }) => !partial);
  const hasOneWayWall = walls.some(({ ways }) => ways !== "both");
  return [
    ...(fullWalls.length > 0 ? ["Hatched wall: no message gets through"] : []),
    ...(fullWalls.length < walls.length ? ["Dashed wall: only some messages get through"] : []),
    ...(hasOneWayWall ? ["Arrow at a wall: the direction that is cut"] : []),
  ];
}

function wallTitle(story: SpaceTimeStory, wall: Wall): string {
  const linkTexts = wall.links.slice(0, 6).map(([from, to]) => `${from}→${to}`);
  const description = wall.groups
    ? `partition ${wall.groups.map((group) => group.join(" ")).join(" | ")}`
    : `${count(wall.links.length, "link")} cut: ${linkTexts.join(", ")}${wall.links.length > 6 ? " …" : ""}`;
  const endText = wall.isHealed ? timeText(story.time, wall.to) : "the end";
  return `${timeText(story.time, wall.from)} to ${endText} · ${description}`;
}
