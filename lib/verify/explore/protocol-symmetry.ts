/** Symmetry reduction for protocols: swapping two nodes swaps their cells, and their names everywhere. */
import { canonical, ownField } from "../../model/data";
import type { Data } from "../../model/data";
import type { NodeId } from "../../protocol";
import type { Effect, Input } from "../../step";
import { down } from "./cells";
import type { HandlerCall, Outcome } from "./handlers";
import { Canonicaliser, fingerprint, mix, symmetryAdvice } from "./symmetry";
import type { Exchangeable } from "./symmetry";
import { PairMap } from "./tables";
import { renameIn } from "./values";
import type { Renaming } from "./values";
import type { ProtocolRows } from "./protocol-rows";

/** Roles of names in a fingerprint; those in the n-th group that play no part are `others` + n. */
const self = 1;
const owner = 2;
const others = 3;

/**
 * Returns a function that replaces the current row with the canonical representative of its orbit.
 * @throws RangeError where a bound on faults names one of the interchangeable nodes
 */
export function protocolSymmetry(subject: ProtocolRows): () => void {
  const { faults, symmetry: groups } = subject.setting;
  for (const [fault, bound] of Object.entries(faults)) {
    const named = typeof bound === "object" ? groups.flat().find((node) => Object.hasOwn(bound, node)) : undefined;
    if (named !== undefined) {
      throw new RangeError(
        `faults.${fault} names ${named}, although symmetry makes it interchangeable; use a number for all nodes`,
      );
    }
  }
  const canonicaliser = new Canonicaliser(subject, new ExchangeableNodes(subject), "nodes");
  subject.catalogue.handlers.onLearned = (call, outcomes) =>
    checkHandler(subject, canonicaliser.generators, call, outcomes);
  return () => canonicaliser.run();
}

class ExchangeableNodes implements Exchangeable {
  private readonly groupOf = new Map<NodeId, number>();
  private readonly weights: readonly PairMap[];
  private readonly renamedCells: readonly PairMap[];
  private readonly renamedSurroundings = new PairMap();

  constructor(private readonly subject: ProtocolRows) {
    subject.setting.symmetry.forEach((group, number) => group.forEach((node) => this.groupOf.set(node, number)));
    this.weights = subject.nodes.map(() => new PairMap());
    this.renamedCells = subject.nodes.map(() => new PairMap());
  }

  weight(name: NodeId): number {
    const { nodes } = this.subject.catalogue.setting;
    const place = nodes.indexOf(name);
    let sum = this.partInHistory(name);
    for (let node = 0; node < nodes.length; node++) {
      const part = this.partInCell(node, this.subject.states.get(node), place);
      const group = this.groupOf.get(nodes[node]!);
      const whose = node === place ? -1 : group === undefined ? 1000 + node : group;
      sum = (sum + mix(whose, part)) | 0;
    }
    return sum;
  }

  /** A fingerprint of how the node with index `place` occurs in a cell of `node`. */
  private partInCell(node: number, cell: number, place: number): number {
    const known = this.weights[node]!.get(cell, place);
    if (known >= 0) return known;
    const { catalogue } = this.subject;
    const name = catalogue.setting.nodes[place]!;
    const home = catalogue.setting.nodes[node]!;
    const part = fingerprint(this.contents(node, cell), (text) => {
      if (text === name) return self;
      const group = this.groupOf.get(text);
      return group === undefined ? undefined : text === home ? owner : others + group;
    });
    this.weights[node]!.set(cell, place, part);
    return part;
  }

  private partInHistory(name: NodeId): number {
    const { catalogue, surroundings, surroundingsColumn } = this.subject;
    const history = surroundings.right(this.subject.states.get(surroundingsColumn));
    if (history === catalogue.histories.empty) return 0;
    const text = catalogue.histories.operations(history) as unknown as Data;
    return fingerprint(text, (word) => {
      if (word === name) return self;
      const group = this.groupOf.get(word);
      return group === undefined ? undefined : others + group;
    });
  }

  /** A cell's whole content as one value. The order of messages counts only on an ordered link. */
  private contents(node: number, cell: number): Data {
    const { catalogue, nodes } = this.subject;
    const { cells } = nodes[node]!;
    const links: { [from: NodeId]: Data } = {};
    for (const message of catalogue.inboxes.contents(cells.inbox(cell))) {
      const { from, message: contents } = catalogue.envelope(message, node);
      const count = ownField(links, from) as Data[] | undefined;
      links[from] = [...(count ?? []), contents];
    }
    if (catalogue.setting.network !== "ordered") {
      for (const [from, list] of Object.entries(links))
        links[from] = countedByShape(list as readonly Data[], this.groupOf);
    }
    const { state, saved, timers } = cells.partsOf(cell);
    const { values } = catalogue;
    return [state === down ? "down" : values.value(state), values.value(saved), values.value(timers), links];
  }

  renamedRow(renaming: Renaming): readonly number[] {
    const { catalogue, surroundingsColumn } = this.subject;
    const row: number[] = [];
    for (const [node, name] of catalogue.setting.nodes.entries()) {
      const to = renaming.names.get(name);
      row[to === undefined ? node : catalogue.place(to)] = this.renamedCell(
        node,
        this.subject.states.get(node),
        renaming,
      );
    }
    row[surroundingsColumn] = this.renamedHistory(this.subject.states.get(surroundingsColumn), renaming);
    return row;
  }

  private renamedCell(node: number, cell: number, renaming: Renaming): number {
    const known = this.renamedCells[node]!.get(cell, renaming.number);
    if (known >= 0) return known;
    const { catalogue, nodes } = this.subject;
    const home = nodes[node]!.cells;
    const away = nodes[this.placeOf(node, renaming)]!.cells;
    const { values, inboxes } = catalogue;
    const messages = inboxes.contents(home.inbox(cell)).map((message) => {
      const from = this.placeOf(catalogue.sender(message), renaming);
      return catalogue.message(from, values.renamed(catalogue.contents(message), renaming));
    });
    const { state, saved, timers } = home.partsOf(cell);
    const slot = away.slot({
      state: state === down ? down : values.renamed(state, renaming),
      saved: values.renamed(saved, renaming),
      timers: values.renamed(timers, renaming),
    });
    const renamed = away.cell(slot, inboxes.of(messages));
    this.renamedCells[node]!.set(cell, renaming.number, renamed);
    return renamed;
  }

  private placeOf(node: number, renaming: Renaming): number {
    const { catalogue } = this.subject;
    const to = renaming.names.get(catalogue.setting.nodes[node]!);
    return to === undefined ? node : catalogue.place(to);
  }

  private renamedHistory(number: number, renaming: Renaming): number {
    const { catalogue, surroundings } = this.subject;
    const history = surroundings.right(number);
    if (history === catalogue.histories.empty) return number;
    const known = this.renamedSurroundings.get(number, renaming.number);
    if (known >= 0) return known;
    const renamed = surroundings.intern(
      surroundings.left(number),
      catalogue.histories.renamed(
        history,
        (node) => this.placeOf(node, renaming),
        (data) => renameIn(data, renaming.names),
      ),
    );
    this.renamedSurroundings.set(number, renaming.number, renamed);
    return renamed;
  }
}

/** Sorts a list by a fingerprint that ignores interchangeable names. On a tie, returns only the fingerprints. */
function countedByShape(list: readonly Data[], groupOf: ReadonlyMap<NodeId, number>): Data {
  if (list.length < 2) return list;
  const sorted = list.map((item) => ({
    item,
    shape: fingerprint(item, (text) => (groupOf.has(text) ? others : undefined)),
  }));
  sorted.sort((one, other) => one.shape - other.shape);
  return sorted.some(({ shape }, place) => place > 0 && sorted[place - 1]!.shape === shape)
    ? sorted.map(({ shape }) => shape)
    : sorted.map(({ item }) => item);
}

/** Checks that a handler is symmetric: with names permuted, its outcomes must be the same up to that permutation. */
function checkHandler(
  subject: ProtocolRows,
  generators: readonly Renaming[],
  call: HandlerCall,
  outcomes: readonly Outcome[],
): void {
  const { catalogue } = subject;
  const strictly = catalogue.handlers.orderMatters;
  for (const renaming of generators) {
    const to = renaming.names.get(catalogue.setting.nodes[call.node]!);
    const renamedCall: HandlerCall = {
      node: to === undefined ? call.node : catalogue.place(to),
      state: catalogue.values.renamed(call.state, renaming),
      input: renamedInput(call.input, renaming),
    };
    const expected = outcomes.map(({ state, effects }) =>
      outcomeText(catalogue.values.renamed(state, renaming), effects, renaming.names, strictly),
    );
    const found = catalogue.handlers
      .runOnce(renamedCall, false)
      .map(({ state, effects }) => outcomeText(state, effects, new Map(), strictly));
    if (expected.toSorted().join("\n") === found.toSorted().join("\n")) continue;
    const exchange = [...renaming.names].map(([from, other]) => `${from} becomes ${other}`).join(", ");
    const effects = outcomes.flatMap((outcome) => outcome.effects as unknown as readonly Data[]);
    const seen = [catalogue.values.value(call.state), call.input as unknown as Data, ...effects];
    const usual =
      "Keep a set of nodes as a record ({ A: true }), whose order does not matter, and do not compare names" +
      (strictly ? "; a node that crashes between two sends also treats them differently" : "");
    throw catalogue.handlers.error(
      call,
      `is not symmetric, although symmetry says that these nodes are interchangeable: if ${exchange}, it does something ` +
        `else. ${symmetryAdvice(seen, renaming, usual)}`,
    );
  }
}

function renamedInput(input: Input, { names }: Renaming): Input {
  if (input.kind === "message") {
    return { ...input, from: names.get(input.from) ?? input.from, message: renameIn(input.message, names) };
  }
  if (input.kind === "start") return { ...input, saved: renameIn(input.saved, names) };
  return { ...input, timer: names.get(input.timer) ?? input.timer };
}

function outcomeText(
  state: number,
  effects: readonly Effect[],
  names: ReadonlyMap<string, string>,
  strictly: boolean,
): string {
  const texts = effects.map((effect) => canonical(renameIn(effect as unknown as Data, names)));
  return `${state} ${(strictly ? texts : texts.toSorted()).join(" ")}`;
}
