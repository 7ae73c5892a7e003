/** A saved file of 0.12.0 or earlier has the progress on the tour only among the browser's own state. */
import { isJsonFields, parseJsonFields, type JsonFields } from "../json-fields";
import { progressPath } from "../record-paths";
import type { Store } from "../store";
import { localStatePath } from "../work-file";

export async function hasTourOnlyForBrowser(store: Store): Promise<boolean> {
  const fieldsOf = async (path: string): Promise<JsonFields> => parseJsonFields((await store.read(path))?.text) ?? {};
  return (
    isJsonFields((await fieldsOf(localStatePath))["evening"]) && (await fieldsOf(progressPath))["tour"] === undefined
  );
}
