/** Makes an update's commits, without moving a branch or changing a file. */
import { join } from "node:path";
import type { Checkout, TreeEntry } from "../../../course/git";
import { updateFolder } from "./journal";

export async function stage(git: Checkout, entries: readonly TreeEntry[]): Promise<void> {
  const input = entries.map(({ mode, id, path }) => `${mode} ${id}\t${path}\0`).join("");
  await git.with({ input }).run("update-index", "-z", "--index-info");
}

/** Writes the tree of `base` with `entries` applied, and returns its id. A temporary index spares the person's own. */
export async function treeWith(git: Checkout, base: string, entries: readonly TreeEntry[]): Promise<string> {
  const merging = git.with({ index: join(git.folder, updateFolder, `index-${process.pid}`) });
  await merging.run("read-tree", base);
  await stage(merging, entries);
  return merging.run("write-tree");
}

/** Makes the commit that has the first parent's files with these changes. */
export async function commitEntries(git: Checkout, entries: readonly TreeEntry[], parents: string[]): Promise<string> {
  // Keep this text: a partner's updater may find the merge commits by it.
  const subject = `${parents.length > 1 ? "Merge" : "Take"} the newest course (distlab update)`;
  const tree = await treeWith(git, parents[0]!, entries);
  const commit = ["commit-tree", tree, ...parents.flatMap((id) => ["-p", id]), "-m", subject];
  // Git may not know the person's name on this machine.
  return (
    (await git.tryRun(...commit)) ?? git.run("-c", "user.name=distlab", "-c", "user.email=distlab@localhost", ...commit)
  );
}
