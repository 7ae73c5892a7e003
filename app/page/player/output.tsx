/**
 * A cell's player output, in a shadow root that isolates its styles. It is rendered lazily. If the run cannot be shown,
 * the output's image or text is the fallback.
 */
import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX, RefObject } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { PlayerModel } from "../../../lib/draw/player/model";
import type { RunLines } from "../../../lib/lines/model";
import { announce } from "../announcer";
import { whenIdleAfterRun } from "../near";
import { useNear } from "../output/use-near";
import { isNotLoaded } from "../client/connected";
import { isPrerendering } from "../state/address";
import { holdTextBelow } from "../state/place";
import type { Errand, Future, Place, WhatIf } from "../state/what-if";
import { later } from "../views/later";
import { FutureHead, FutureMenu } from "./future";
import { spokenOf } from "./future-words";
import type { PagePlayer } from "./page-player";
import type { LongRuns, PageAdditions, Runs } from "./runs";
import { ThingMenu, type Clicked } from "./thing-menu";
import { WhatIfOffer } from "./what-if";
import { isObject } from "../../notebook/json";

const loadCode = (): Promise<typeof import("../lines/beside")> => import("../lines/beside");
/** Preloads the code panel. A failure is reported only when the reader opens it. */
const loadCodeAhead = (): void => void loadCode().catch(() => undefined);
const CodeBeside = later(async () => (await loadCode()).CodeBeside);

const opensWithMachines = (model: unknown): boolean => isObject(model) && model["picture"] === "machines";

/** How high a run's diagram is, in pixels. */
function heightOf(model: unknown): number {
  const { bottom } = isObject(model) && isObject(model["layout"]) ? model["layout"] : {};
  return typeof bottom === "number" ? bottom + 14 : 400;
}

/** The run behind a player: its name in the kernel, and its what-if state. */
export interface Changeable {
  readonly player: string;
  readonly whatIf: WhatIf;
}

interface Properties {
  /** A player's model. */
  readonly value: unknown;
  /** The run to change. Undefined if no kernel has it. */
  readonly run?: Changeable | undefined;
  /** The lines of its steps, where they are known without a kernel: the player then opens with the code. */
  readonly lines?: RunLines | undefined;
  /** Gets the index of each event that the player shows. */
  readonly onEvent?: ((event: number) => void) | undefined;
  /** Additional buttons above a changed run. */
  readonly actions?: ComponentChildren;
  /** The fallback content. */
  readonly children?: ComponentChildren;
}

/** The "What if …" or "What next …" button, and the player's callbacks to the what-if state. */
function additionsFor({ time }: PlayerModel, whatIf: WhatIf): PageAdditions {
  const control = document.createElement("button");
  control.type = "button";
  control.className = "dlp-own";
  control.textContent = time === "ms" ? "What if …" : "What next …";
  control.title = "Change what happens from this moment on (Enter)";
  control.addEventListener("click", () => void whatIf.offerNow());
  return {
    control,
    onScale: (scaled) => whatIf.scale(scaled),
    onSide: (side) => (whatIf.side.value = side),
  };
}

function longRuns(whatIf: WhatIf, events: LongRuns["events"]): LongRuns {
  return { events, part: (side, event) => whatIf.part(side, event), find: (side, query) => whatIf.find(side, query) };
}

function runsOf({ model, before, events, partsAt, differences }: Future, whatIf: WhatIf): Runs {
  const compared = { partsAt: before ? partsAt : NaN, differences: before ? differences.map(({ at }) => at) : [] };
  return { models: { before, after: model }, compared, long: longRuns(whatIf, events) };
}

/** In presentation mode, scrolls the player into view after a key press. */
function revealOnWall(whole: HTMLElement, player: PagePlayer): void {
  if (document.querySelector("[data-presenting]")) reveal(whole, player, "bottom");
}

/** Mounts the player, and replaces it when the run changes. */
function usePlayer(
  { value, run }: Properties,
  whole: RefObject<HTMLDivElement | null>,
  host: RefObject<HTMLDivElement | null>,
  onClicked: (clicked: Clicked) => void,
  told: PageAdditions,
): PagePlayer | "waiting" | "failed" {
  const near = useNear(whole);
  const [shown, setShown] = useState<PagePlayer | "waiting" | "failed">("waiting");
  const restoreScroll = useRef<() => void>(undefined);
  useLayoutEffect(() => (shown === "failed" ? undefined : restoreScroll.current?.()), [shown]);
  const ownPlaces = useRef(new Map<string, Place>());
  const { player = "", whatIf } = run ?? {};
  useLayoutEffect(() => {
    whatIf?.noteRun(player);
    if (!near || isPrerendering) return;
    const places = whatIf?.places ?? ownPlaces.current;
    let mounted: PagePlayer | null = null;
    let cancelled = false;
    const onThing: PageAdditions["onThing"] = (at, model, { clientX, clientY }) => {
      const box = whole.current!.getBoundingClientRect();
      onClicked({ at, model, x: clientX - box.left, y: clientY - box.top });
    };
    const mount = async (): Promise<void> => {
      const [page, { readModel }] = await Promise.all([
        import("./page-player"),
        import("../../../lib/draw/player/model"),
      ]);
      const model = readModel(value);
      if (typeof model !== "string" && model.picture === "machines") await page.loadMachines();
      const element = host.current;
      if (cancelled || element === null) return;
      if (typeof model === "string") return setShown("failed");
      restoreScroll.current = holdTextBelow(whole.current!);
      const place = document.createElement("div");
      (element.shadowRoot ?? element.attachShadow({ mode: "open" })).replaceChildren(place);
      // Shown first: the player measures itself.
      element.classList.remove("unseen");
      const onKeyed = (): void => revealOnWall(whole.current!, mounted!);
      const additions = { ...told, onKeyed, ...(whatIf ? { ...additionsFor(model, whatIf), onThing } : {}) };
      // A cell rerun for a what-if request shows the same run, although the saved output may name it differently.
      const isAsked = whatIf && (whatIf.isBusy || whatIf.errands.peek().length > 0 || whatIf.offer.peek() !== null);
      const left = places.get(player) ?? (isAsked ? places.get("") : undefined);
      mounted = new page.PagePlayer(place, model, additions, left);
      setShown(mounted);
    };
    mount().catch((error: unknown) => {
      if (!cancelled) setShown("failed");
      // Rethrow a load failure, so that ../missing-part.ts shows its banner.
      if (isNotLoaded(error)) throw error;
    });
    return () => {
      cancelled = true;
      if (mounted !== null && !whatIf?.future.peek()) places.set(player, mounted.left).set("", mounted.left);
      mounted?.destroy();
    };
  }, [near, value, player, whatIf]);
  return shown;
}

/**
 * Shows the changed run in the player, or else the original, in full if the kernel has it.
 * @returns a function that runs the cell to load the rest of the run, or null if that is not needed
 */
function useRuns(player: PagePlayer | null, original: PlayerModel, whatIf: WhatIf | undefined): (() => void) | null {
  const future = whatIf?.future.value ?? null;
  const [more, setMore] = useState<(() => void) | null>(null);
  const compares = useRef<PagePlayer | null>(null);
  // A layout effect, so that the change is visible in the next paint.
  useLayoutEffect(() => {
    if (player === null || whatIf === undefined) return;
    let isCurrent = true;
    const lengthen = async (peeks: boolean): Promise<void> => {
      const found = await whatIf.part("before", player.event, peeks);
      if (!isCurrent) return;
      setMore(() => (found === null ? () => void lengthen(false) : null));
      if (found !== null) player.lengthen(longRuns(whatIf, { before: found.events }));
    };
    player.showOffer(whatIf.offer.peek() !== null, future === null && compares.current !== player);
    if (future !== null) {
      whatIf.side.value = "after";
      player.showRuns(runsOf(future, whatIf), "after");
    } else if (compares.current === player) player.showRuns({ models: { before: original } }, "before");
    compares.current = future && player;
    setMore(null);
    if (future === null && original.beyond !== undefined) void lengthen(true);
    return () => void (isCurrent = false);
  }, [player, future]);
  return more;
}

/** Scrolls as little as it takes to have the answer, the drawing and the choices in the window. */
function reveal(whole: HTMLElement, player: PagePlayer, prefers: "top" | "bottom"): void {
  const edge = (bar: string): DOMRect | undefined => document.querySelector(bar)?.getBoundingClientRect();
  const above = whole.getBoundingClientRect().top - Math.max(0, edge(".toolbar")?.bottom ?? 0) - 4;
  const below = player.bottom - (edge(".presenter")?.top ?? innerHeight) + 4;
  const by = below > above ? (prefers === "top" ? above : below) : above < 0 ? above : Math.max(0, below);
  if (by !== 0) scrollBy({ top: by, behavior: "instant" });
}

function perform(errand: Errand, whole: HTMLElement, player: PagePlayer, whatIf: WhatIf): void {
  if (errand.kind === "go") return player.go(errand.to);
  if (errand.kind === "scaled") {
    player.goOn(errand);
    return announce(spokenOf(whatIf.future.peek()!));
  }
  if (errand.kind === "touch")
    return player.touchPicture(errand.x, errand.y, errand.byFinger, () => reveal(whole, player, "bottom"));
  reveal(whole, player, errand.kind === "answer" ? "top" : "bottom");
  const wanted =
    errand.kind === "answer" ? [".future-head h3"] : ["[data-first]:enabled", ".what-if li button:enabled", ".what-if"];
  const target = wanted.map((selector) => whole.querySelector<HTMLElement>(selector)).find((found) => found !== null);
  if (target) target.focus({ preventScroll: true });
  else player.focus();
  const future = whatIf.future.peek();
  if (future !== null) announce(spokenOf(future));
  if (errand.kind === "answer" && errand.playsOn) player.playOn();
}

/** The code beside a player. */
interface Code {
  readonly isShown: boolean;
  /** The callbacks through which the player updates the code panel. */
  readonly told: PageAdditions;
  readonly makeRoom: (player: PagePlayer | null) => void;
  readonly beside: (player: PagePlayer | null) => JSX.Element | null;
}

function useCode({ value, run, lines, onEvent: onShown }: Properties, whole: RefObject<HTMLDivElement | null>): Code {
  const whatIf = run?.whatIf;
  const [shown, ofGiven] = [useSignal(0), useSignal(true)];
  const showsCode = lines ? ofGiven : whatIf?.showsCode;
  const isShown = showsCode?.value === true;
  const isAsked = useRef(false);
  useLayoutEffect(() => whatIf && whenIdleAfterRun(loadCodeAhead), [whatIf]);
  const onEvent = (event: number, at: number): void => {
    whatIf?.noteMoment(event, at);
    shown.value = event;
    onShown?.(event);
  };
  const onCode = (): void => {
    isAsked.current = !showsCode!.peek();
    if (lines) ofGiven.value = isAsked.current;
    else whatIf!.showCode(isAsked.current);
    if (isAsked.current) loadCodeAhead();
  };
  return {
    isShown,
    told: { onEvent, ...(showsCode ? { onCode } : {}) },
    makeRoom(player) {
      player?.showCode(isShown);
      if (player && isAsked.current) reveal(whole.current!, player, "bottom");
      isAsked.current = false;
    },
    beside: (player) =>
      isShown && player ? (
        <div slot="code" class="code-slot">
          <CodeBeside {...{ player, whatIf, shown }} given={lines} isSimulated={(value as PlayerModel).time === "ms"} />
        </div>
      ) : null,
  };
}

/** Takes about the room that the player will need. */
function Placeholder({ value, children }: Properties): JSX.Element {
  return (
    <div
      class="player-room"
      data-machines={opensWithMachines(value) || undefined}
      style={{ "--tall": `${heightOf(value)}px` }}
    >
      {children}
    </div>
  );
}

function WholeRun({ onClick }: { onClick: () => void }): JSX.Element {
  return (
    <div class="player-more">
      <button type="button" class="small" onClick={onClick}>
        Show the whole run
      </button>
    </div>
  );
}

/** A player, with the result of the reader's changes above it. */
export function PlayerOutput({ value, run, lines, onEvent, actions, children }: Properties): JSX.Element {
  const whole = useRef<HTMLDivElement>(null);
  const host = useRef<HTMLDivElement>(null);
  const [clicked, setClicked] = useState<Clicked | null>(null);
  const whatIf = run?.whatIf;
  const code = useCode({ value, run, lines, onEvent }, whole);
  const shown = usePlayer({ value, run }, whole, host, setClicked, code.told);
  const player = typeof shown === "string" ? null : shown;
  useLayoutEffect(() => code.makeRoom(player), [player, code.isShown]);
  const more = useRuns(player, value as PlayerModel, whatIf);
  const [future, offer, errands] = [whatIf?.future.value, whatIf?.offer.value, whatIf?.errands.value];
  useLayoutEffect(() => player?.showOffer(Boolean(offer)), [player, Boolean(offer)]);
  useLayoutEffect(() => {
    if (!player?.isInPage || !whatIf || !errands?.length) return;
    whatIf.errands.value = [];
    for (const errand of errands) perform(errand, whole.current!, player, whatIf);
  }, [player, errands]);
  const closeMenu = (): void => {
    setClicked(null);
    player?.focus();
  };
  return (
    <div class="player-output" ref={whole}>
      {future && whatIf && player ? (
        <FutureHead future={future} whatIf={whatIf} player={player}>
          {actions}
        </FutureHead>
      ) : null}
      {whatIf ? <Progress whatIf={whatIf} /> : null}
      <div ref={host} class={player ? "player-host" : "player-host unseen"}>
        {offer && whatIf && player ? (
          <WhatIfOffer offer={offer} whatIf={whatIf} onClose={() => player.focus()} />
        ) : null}
        {future && whatIf && player ? <FutureMenu future={future} whatIf={whatIf} player={player} /> : null}
        {code.beside(player)}
      </div>
      {shown === "waiting" ? <Placeholder value={value}>{children}</Placeholder> : null}
      {shown === "failed" ? children : null}
      {whatIf && clicked && player ? (
        <ThingMenu
          key={`${clicked.x} ${clicked.y}`}
          clicked={clicked}
          whatIf={whatIf}
          onClose={closeMenu}
          onKey={(event) => player.onKey(event)}
        />
      ) : null}
      {more === null ? null : <WholeRun onClick={more} />}
    </div>
  );
}

/** An overlay on the visible part of the drawing that says that the kernel is busy, or why it refused. */
export function Progress({ whatIf }: { whatIf: WhatIf }): JSX.Element | null {
  const problem = whatIf.problem.value;
  if (problem === null && !whatIf.isBusy) return null;
  return (
    <div class="player-progress">
      {problem === null ? (
        <p role="status">Running …</p>
      ) : (
        <p role="alert" class="what-if-problem">
          {problem}
        </p>
      )}
    </div>
  );
}
