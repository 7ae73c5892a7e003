/** Seeded choices for generated tests. */
import { createRandom } from "../../lib/sim/random";

export function picker(seed: number): <Item>(items: readonly Item[]) => Item {
  const random = createRandom(seed);
  return (items) => items[random.index(items.length)]!;
}
