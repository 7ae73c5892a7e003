/** The open chapter's compiler, shared by its cells and exercises. It is loaded on demand. */
import { TabCompiler } from "../compiler";
import { siteFiles } from "./site";

export const chapterCompiler = new TabCompiler(siteFiles);
