/** A notice for the reader, stored in a notebook's metadata until the page has shown it. */
import type { Notebook } from "./notebook";
import { isObject } from "./json";
import type { JsonObject } from "./json";

const aboutOf = ({ metadata }: Notebook): JsonObject => {
  const about = metadata["distlab"];
  return isObject(about) ? about : {};
};

export function withNews(notebook: Notebook, news: string): Notebook {
  const distlab = { ...aboutOf(notebook), news };
  return { ...notebook, metadata: { ...notebook.metadata, distlab } };
}

/** The news, and the notebook without them; the same notebook where there are none. */
export function takeNews(notebook: Notebook): { readonly notebook: Notebook; readonly news: string | null } {
  const { news, ...distlab } = aboutOf(notebook);
  if (typeof news !== "string") return { notebook, news: null };
  return { notebook: { ...notebook, metadata: { ...notebook.metadata, distlab } }, news };
}
