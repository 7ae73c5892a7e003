/**
 * Shows an error banner when a script or style sheet fails to load or run. Browsers never retry a failed module import,
 * so only a reload helps.
 */
import { neededBrowsers } from "./browsers";
import { isConnected, isNotLoaded } from "./client/connected";
import { pageOf } from "./state/address";
import { early } from "./state/early-events";
import { keepPlace, topCell } from "./state/place";

const lookAgainMs = 2000;

let text: HTMLElement | null = null;
let isTold = false;

function say(...words: (string | Node)[]): void {
  if (text === null) {
    text = document.createElement("p");
    text.className = "stuck";
    text.setAttribute("role", "alert");
    // The page's body may not be there yet.
    document.documentElement.append(text);
  }
  text.replaceChildren(...words);
}

function button(label: string, act: () => void): HTMLElement {
  const made = Object.assign(document.createElement("button"), { type: "button", className: "small" });
  made.textContent = label;
  made.addEventListener("click", act);
  return made;
}

function close(): void {
  text?.remove();
  text = null;
  isTold = false;
}

const sayReload = (words: string): void =>
  say(words, " ", button("Reload the page", reload), " ", button("Close", close));

/** Reloads the page, preserving the reading position. */
function reload(): void {
  const place = topCell();
  if (pageOf !== null && place !== null) keepPlace(pageOf, place);
  location.reload();
}

/** Waits for the connection, then reloads automatically only if that cannot lose the reader's input. */
async function waitForConnection(): Promise<void> {
  say("There is no connection, so this page has not loaded completely. It continues when the connection is back.");
  // oxlint-disable-next-line no-await-in-loop -- until somebody answers
  while (!(await isConnected())) await new Promise((resolve) => setTimeout(resolve, lookAgainMs));
  const isUntouched = document.documentElement.dataset["live"] === undefined && early.length === 0;
  if (isUntouched) reload();
  else sayReload("The connection is back. Reload the page, so that the rest of it loads.");
}

/** Offers to open the page in its own tab, since a host may block scripts in an iframe. */
function sayOpenAlone(): void {
  const { href } = location;
  const link = Object.assign(document.createElement("a"), { href, target: "_blank", textContent: href });
  say("Cells cannot run here, because part of the page did not load. Open the page in its own tab: ", link);
}

async function tell(reason: string | null): Promise<void> {
  if (isTold) return;
  isTold = true;
  if (location.protocol !== "file:" && !(await isConnected())) return waitForConnection();
  if (reason !== null) return say(`Part of this page does not run in this browser (${reason}). ${neededBrowsers}`);
  if (self !== top) return sayOpenAlone();
  sayReload(
    "Part of this page did not load. Reload the page. If that does not help, an extension of your browser, such as an ad blocker, may stop the page: turn it off for this site.",
  );
}

/** Whether the page failed to start (set by ./main.ts). */
const isStuck = (): boolean => document.documentElement.dataset["stuck"] !== undefined;

function judge(error: unknown): void {
  const words = String(error);
  if (isNotLoaded(error)) void tell(null);
  // A syntax error, other than in JSON data, means that the browser is too old.
  else if ((error instanceof SyntaxError && !words.includes("JSON")) || isStuck()) void tell(words);
}

/** Installs the global listeners that detect load failures. */
export function watchParts(): void {
  addEventListener("unhandledrejection", ({ reason }) => judge(reason));
  const folder = new URL(".", location.href).href;
  addEventListener(
    "error",
    (event) => {
      const { target } = event;
      const isScript = target instanceof HTMLScriptElement && target.type === "module";
      if (isScript) document.documentElement.dataset["stuck"] = "";
      if (isScript || (target instanceof HTMLLinkElement && target.rel === "stylesheet")) void tell(null);
      else if (event instanceof ErrorEvent && event.filename.startsWith(folder)) judge(event.error);
    },
    true,
  );
}
