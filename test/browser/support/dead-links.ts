/** Links of a site that lead nowhere: to a file that is not there, or to a place that its page does not have. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseHTML } from "linkedom";

/** What a page refers to, and the places that one can go to in it. */
function pageIn(folder: string, name: string) {
  const { document } = parseHTML(readFileSync(join(folder, name), "utf8"));
  const elements = [...document.querySelectorAll("[href], [src]")];
  const addresses = elements.map((element) => element.getAttribute("href") ?? element.getAttribute("src") ?? "");
  const places = new Set([...document.querySelectorAll("[id]")].map(({ id }) => id));
  // The page opens a lab's workbench itself.
  for (const bar of document.querySelectorAll(".lab-bar"))
    places.add(`workbench-${bar.closest("[data-exercise]")!.getAttribute("data-exercise")!.split("/")[1]}`);
  return { name, places, addresses };
}

/** @returns "05-two-generals.html: 99-nowhere.html" … */
export function deadLinks(folder: string): readonly string[] {
  const pages = readdirSync(folder).flatMap((name) => (name.endsWith(".html") ? [pageIn(folder, name)] : []));
  const isDead = (from: (typeof pages)[number], address: string): boolean => {
    // Links out to the web are the reader's matter.
    if (/^(?:https?|data|mailto):/.test(address)) return false;
    const [file = "", place = ""] = address.split("#");
    const to = file === "" ? from : pages.find(({ name }) => name === file);
    if (to === undefined) return !existsSync(join(folder, file));
    // The first page makes its places itself.
    return place !== "" && to.name !== "index.html" && !to.places.has(decodeURIComponent(place));
  };
  return pages.flatMap((page) =>
    page.addresses.filter((address) => isDead(page, address)).map((address) => `${page.name}: ${address}`),
  );
}
