/** The unsaved draft of an answer used to have one key in localStorage, which all tabs shared. */
import { readDraft, type Draft } from "../../model/answer-draft";
import { namespacedKey } from "../storage/namespaced-key";

/** Hands such a draft to `adopt`, and removes it unless `adopt` returns false. */
export async function adoptSharedDraft(id: string, adopt: (draft: Draft) => Promise<boolean>): Promise<void> {
  const key = namespacedKey(`exercise:${id}`);
  const draft = readDraft(localStorage.getItem(key));
  if (draft === null || (await adopt(draft))) localStorage.removeItem(key);
}
