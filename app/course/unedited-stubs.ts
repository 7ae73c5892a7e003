/** Recognises an answer that is still a stub, even if a later release has reworded that stub. */
import { fingerprintOf } from "../notebook/fingerprint";
import records from "./released-stubs.json";

/** By exercise id, the fingerprints of its stubs in all releases. */
const releasedStubs: { readonly [id: string]: readonly string[] } = records;

const withUnixLineEndings = (text: string): string => text.replaceAll("\r\n", "\n");

/** Whether a text is the exercise's current stub, or that of any release. A comment of the learner's is an edit. */
export function isUntouched(id: string, text: string, stub?: string | null): boolean {
  const content = withUnixLineEndings(text);
  if (typeof stub === "string" && content === withUnixLineEndings(stub)) return true;
  return Object.hasOwn(releasedStubs, id) && releasedStubs[id]!.includes(fingerprintOf(content));
}
