/**
 * Deferred layout. A prerendered chapter's off-screen cells are skipped in the first paint, which they would make
 * several times slower. Once the page is ready they are laid out a few at a time, so that input is not blocked.
 */

/** The class of a cell that is laid out only when it comes into view. */
const far = "is-far";

const atATime = 5;
const frameMs = 16;

/** Defers the layout of all but the first few cells. */
export function markFar(cells: readonly Element[]): void {
  for (const cell of cells.slice(atATime)) cell.classList.add(far);
}

/** Lays out the cells up to an element, so that its place is known, and a few more. */
export function layOutTo(target: Element): void {
  const cells = [...document.querySelectorAll(`.${far}`)];
  const isBehind = (cell: Element): boolean =>
    (cell.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING) !== 0;
  const behind = cells.findIndex(isBehind);
  for (const cell of behind < 0 ? cells : cells.slice(0, behind + atATime)) cell.classList.remove(far);
}

/** Lays out all remaining cells, in batches. */
export async function layOutAll(): Promise<void> {
  for (let cells = [...document.querySelectorAll(`.${far}`)]; cells.length > 0; cells = cells.slice(atATime)) {
    for (const cell of cells.slice(0, atATime)) cell.classList.remove(far);
    await new Promise((resolve) => setTimeout(resolve, frameMs));
  }
}
