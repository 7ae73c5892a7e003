/** Judges `08-replication/rumour`: one node, then whole groups, in which as few must miss the rumour as in the paper. */
import { createRandom, grading } from "distlab";
import type { Data } from "distlab";

const isInterested = (made: grading.Handle): Data => made.call("isInterested");

/** One rumour among so many nodes: the share that never heard it (residue), and the calls per node (traffic). */
function spread(answer: grading.Answer, nodes: number, k: number, seed: number): { residue: number; traffic: number } {
  const random = createRandom(seed, "rumour");
  const made = Array.from({ length: nodes }, () => answer.create("createSpreader", k));
  const knows = made.map((_, index) => index === 0);
  let callers = [0];
  made[0]!.call("hears");
  let calls = 0;
  while (callers.length > 0 && calls < 12 * nodes) {
    const found = callers.map((caller) => (caller + 1 + random.index(nodes - 1)) % nodes);
    const useful = found.map((node) => !knows[node]);
    callers.forEach((caller, place) => made[caller]!.call("called", !useful[place]));
    calls += callers.length;
    const fresh = [...new Set(found.filter((_, place) => useful[place]))];
    for (const node of fresh) {
      knows[node] = true;
      made[node]!.call("hears");
    }
    callers = [...callers, ...fresh].filter((node) => isInterested(made[node]!) === true);
  }
  return { residue: knows.filter((known) => !known).length / nodes, traffic: calls / nodes };
}

type Event = "hears" | "useful call" | "useless call";

/** The events that can happen to one node, and what `isInterested` returns after each: a node without interest makes no calls. */
function played(k: number, events: readonly Event[]): { possible: Event[]; interested: boolean[] } {
  const [possible, interested]: [Event[], boolean[]] = [[], []];
  let [hasHeard, useless] = [false, 0];
  for (const event of events) {
    const makesCalls = hasHeard && useless < k;
    if (event !== "hears" && !makesCalls) continue;
    if (event === "hears") hasHeard = true;
    else useless = event === "useful call" ? 0 : useless + 1;
    possible.push(event);
    interested.push(hasHeard && useless < k);
  }
  return { possible, interested };
}

/** Two nodes, and every short story of the first. Nothing is asked before its end, as in a group. */
function expectEachStory(answer: grading.Answer): void {
  const kinds: readonly Event[] = ["useless call", "useful call", "hears"];
  let stories: Event[][] = [["hears"]];
  for (let length = 1; length <= 6; length++) {
    for (const story of stories) {
      grading.beginCase();
      const [made, other] = [answer.create("createSpreader", 2), answer.create("createSpreader", 2)];
      for (const event of story) {
        if (event === "hears") made.call("hears");
        else made.call("called", event === "useless call");
      }
      const what = `k = 2: isInterested() after ${story.join(", ")}`;
      grading.expectEqual(isInterested(made), played(2, story).interested.at(-1)!, what);
      grading.expectEqual(isInterested(other), false, "isInterested() of another node, which has heard nothing");
    }
    const longer = stories.flatMap((story) => kinds.map((event) => [...story, event]));
    stories = longer.filter((story) => played(2, story).possible.length === story.length);
  }
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["createSpreader"],
  hints: [
    {
      text: "Two things are worth remembering: whether the node has heard the rumour, and how many useless calls it has made since its last useful one.",
      checks: ["once it has heard", "stops after k", "starts the count again", "as in the paper"],
    },
    { text: "`hears` may change only the first of the two.", checks: ["hearing the rumour again"] },
    "`called` sets the count to 0 after a useful call, and adds 1 after a useless one. `isInterested` changes nothing: it returns whether the node has heard the rumour and the count is below k. You do not need any randomness.",
  ],
  difference: "The reference solution stops counting at k, so nothing can bring the interest back.",
  checks: [
    grading.example({
      name: "a node calls once it has heard the rumour, and not before",
      points: 1,
      hint: "Has the node heard the rumour at the marked call?",
      run(answer) {
        const made = answer.create("createSpreader", 2);
        const before = isInterested(made);
        made.call("hears");
        grading.expectEqual([before, isInterested(made)], [false, true], "isInterested() before and after hears()");
      },
    }),
    grading.example({
      name: "it stops after k useless calls",
      points: 2,
      hint: "Go through the calls one by one. What does each of them change in your node?",
      run(answer) {
        const made = answer.create("createSpreader", 3);
        made.call("hears");
        const found = [1, 2, 3].map(() => {
          made.call("called", true);
          return isInterested(made);
        });
        grading.expectEqual(found, [true, true, false], "isInterested() after one, two and three useless calls, k = 3");
      },
    }),
    grading.example({
      name: "a useful call starts the count again",
      points: 2,
      hint: "How many useless calls in a row has the node made at the marked call? What has each call changed in your node?",
      run(answer) {
        const made = answer.create("createSpreader", 3);
        made.call("hears");
        for (const knew of [true, true, false, true, true]) made.call("called", knew);
        const still = isInterested(made);
        made.call("called", true);
        grading.expectEqual(
          [still, isInterested(made)],
          [true, false],
          "isInterested() after two useless calls, a useful one and two useless ones, and then after one more, k = 3",
        );
      },
    }),
    grading.generated({
      name: "hearing the rumour again changes nothing",
      points: 1,
      hint: "Go through the calls one by one. What does each of them change in your node?",
      input: (random): [k: number, events: Event[]] => {
        const k = 1 + random.index(random.pick([3, 12]));
        const events = Array.from({ length: 1 + random.index(3 * k + 3) }, () =>
          random.pick<Event>(["hears", "useless call", "useless call", "useful call"]),
        );
        return [k, played(k, ["hears", ...events]).possible];
      },
      expected: (k, events) => played(k, events).interested,
      call(answer, [k, events]) {
        const made = answer.create("createSpreader", k);
        return events.map((event) => {
          if (event === "hears") made.call("hears");
          else made.call("called", event === "useless call");
          return isInterested(made);
        });
      },
      describe: ([k, events]) => `k = ${k}, isInterested() after each of: ${events.join(", ")}`,
    }),
    grading.example({
      name: "as in the paper: with k = 2, about 4% of 400 nodes never hear the rumour, after about 3.3 calls per node",
      points: 3,
      hint: "When should a node lose interest? Stopping earlier reaches fewer nodes, and stopping later takes more calls.",
      smallCase: {
        hint: "Go through the calls one by one. What does each of them change in your node?",
        run: expectEachStory,
      },
      run(answer) {
        const found = [1, 2, 3, 4, 5].map((seed) => spread(answer, 400, 2, seed));
        const mean = (of: "residue" | "traffic"): number => found.reduce((sum, one) => sum + one[of], 0) / found.length;
        grading.expectBetween(mean("residue"), 0.022, 0.05, "the share of nodes that never hear it");
        grading.expectBetween(mean("traffic"), 3.1, 3.6, "the calls per node");
        return `residue ${mean("residue").toFixed(3)}, traffic ${mean("traffic").toFixed(2)}`;
      },
    }),
  ],
});
