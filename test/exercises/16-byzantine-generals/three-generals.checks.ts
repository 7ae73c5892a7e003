/** Judges `16-byzantine-generals/three-generals`: each treason is played among three generals, and among four. */
import { grading } from "distlab";
import type { Order, Treason } from "distlab";

type Rule = "retreat" | "attack" | "commander" | "colleague";
const rules: readonly Rule[] = ["retreat", "attack", "commander", "colleague"];

/** The fewest lies that do harm under any of the rules. */
const par = 1;

function inDoubt(rule: Rule, letters: readonly Order[]): Order {
  if (rule === "commander") return letters[0]!;
  return rule === "colleague" ? letters[1]! : rule;
}

/** The letters of each lieutenant: first the commander's, then what each of the others says that he was told. */
function lettersOf({ order, lies }: Treason, lieutenants: readonly string[]): Map<string, Order[]> {
  const say = (from: string, to: string, truth: Order): Order =>
    lies.find((lie) => lie.from === from && lie.to === to)?.says ?? truth;
  const told = new Map(lieutenants.map((to): [string, Order] => [to, say("A", to, order)]));
  const others = (to: string): string[] => lieutenants.filter((from) => from !== to);
  return new Map(
    lieutenants.map((to) => [to, [told.get(to)!, ...others(to).map((from) => say(from, to, told.get(from)!))]]),
  );
}

/** What harm is done, in a sentence; undefined where none is. */
function harm(
  treason: Treason,
  lieutenants: readonly string[],
  choose: (letters: readonly Order[]) => Order,
): string | undefined {
  const traitors = new Set(treason.lies.map(({ from }) => from));
  const loyal = lieutenants.filter((name) => !traitors.has(name));
  const letters = lettersOf(treason, lieutenants);
  const deeds = loyal.map((name) => ({ name, deed: choose(letters.get(name)!) }));
  const other = deeds.find(({ deed }) => deed !== deeds[0]!.deed);
  if (other !== undefined)
    return `${deeds[0]!.name} decides to ${deeds[0]!.deed}, and ${other.name} decides to ${other.deed}`;
  const wrong = traitors.has("A") ? undefined : deeds.find(({ deed }) => deed !== treason.order);
  return wrong && `A ordered ${treason.order}, and ${wrong.name} decides to ${wrong.deed}`;
}

/** Each message of a treason, and what each loyal lieutenant then does. */
function treasonLines(
  treason: Treason,
  lieutenants: readonly string[],
  choose: (letters: readonly Order[]) => Order,
): readonly string[] {
  const traitors = [...new Set(treason.lies.map(({ from }) => from))];
  const letters = lettersOf(treason, lieutenants);
  const told = (from: string, to: string, said: Order, truth: Order): string =>
    `${from} tells ${to} "${said}"${said === truth ? "" : ", which is a lie"}`;
  const reports = lieutenants.flatMap((to) =>
    lieutenants
      .filter((from) => from !== to)
      .map((from, at) => told(from, to, letters.get(to)![at + 1]!, letters.get(from)![0]!)),
  );
  const deeds = [...letters].map(([name, read]) =>
    traitors.includes(name)
      ? `${name} is a traitor, so what he does counts for nothing`
      : `${name} reads "${read.join('" and "')}", and decides to ${choose(read)}`,
  );
  const commander = traitors.includes("A")
    ? "A is a traitor, so no lieutenant has to obey him"
    : `A is loyal, and his order is "${treason.order}"`;
  const orders = lieutenants.map((to) => told("A", to, letters.get(to)![0]!, treason.order));
  const unsent = treason.lies
    .filter(({ from, to }) => from === to || !lieutenants.includes(to))
    .map(({ from, to }) => `${from} sends no message to ${to}, so that lie is never told`);
  return grading.numberedSteps([commander, ...orders, ...reports, ...unsent, ...deeds]);
}

const byMajority = (letters: readonly Order[]): Order =>
  letters.filter((order) => order === "attack").length * 2 > letters.length ? "attack" : "retreat";

function treasonOf(answer: grading.Answer, rule: Rule): Treason {
  const treason = (answer.value("treasons") as unknown as { [rule in Rule]?: Treason } | null)?.[rule];
  const lies = treason?.lies;
  grading.expectTrue(Array.isArray(lies) && lies.length > 0, `the treason for the rule "${rule}" has no lies yet`);
  return treason!;
}

function expectHarm(answer: grading.Answer, rule: Rule): string {
  const treason = treasonOf(answer, rule);
  const liars = [...new Set(treason.lies.map(({ from }) => from))];
  grading.expectEqual(
    liars.length,
    1,
    `the number of traitors for the rule "${rule}" (lies come from ${liars.join(" and ")})`,
  );
  const decide = ([mine, theirs]: readonly Order[]): Order =>
    mine === theirs ? mine! : inDoubt(rule, [mine!, theirs!]);
  const done = harm(treason, ["B", "C"], decide);
  const letters = [...lettersOf(treason, ["B", "C"])]
    .map(([name, got]) => `${name} reads "${got.join('" and "')}"`)
    .join(", ");
  grading.expectTrue(done !== undefined, `with the rule "${rule}" the lies do no harm: ${letters}`, {
    calls: treasonLines(treason, ["B", "C"], decide),
  });
  return done!;
}

export default grading.exercise({
  kind: "break",
  exports: ["treasons"],
  hints: [
    {
      text: "A loyal lieutenant who reads the same order twice obeys it. So at least one loyal lieutenant must read two different orders.",
      checks: ['rule "retreat"', 'rule "attack"', 'rule "colleague"'],
    },
    {
      text: "C's lie does harm if B disobeys A. A's lie does harm if B and C act differently. What does each of them read?",
      checks: ['rule "retreat"', 'rule "attack"', 'rule "colleague"'],
    },
    {
      text: "With one of the four rules, no lieutenant can do harm by lying. Who else can lie?",
      checks: ['rule "commander"'],
    },
    {
      text: "All lies for a rule must come from the same general, and one of them is enough.",
      checks: ["four generals", "one lie is enough"],
    },
    {
      text: "The general in `from` is the traitor, and there may be only one.",
      checks: ['rule "retreat"', 'rule "attack"', 'rule "commander"', 'rule "colleague"'],
      when: /number of traitors/,
    },
  ],
  difference:
    "The reference solution tells one lie for each rule. No rule helps: a lieutenant who reads one order of each kind cannot know which general lied, and every choice is wrong in one of the two cases.",
  checks: [
    ...rules.map((rule) =>
      grading.example({
        name: `one traitor causes harm under the rule "${rule}"`,
        points: 1,
        hint: "Write down the two orders that each loyal lieutenant reads. If they differ, what does the rule make him do? Is that wrong?",
        run: (answer) => expectHarm(answer, rule),
      }),
    ),
    grading.example({
      name: "the same lies do no harm to four generals",
      points: 1,
      hint: "There is now a third lieutenant, D, who is loyal and passes on what he was told. Each lieutenant now reads three orders and follows the majority. Only one general may lie.",
      run(answer) {
        for (const rule of rules) {
          const done = harm(treasonOf(answer, rule), ["B", "C", "D"], byMajority);
          grading.expectTrue(
            done === undefined,
            `the lies for the rule "${rule}" also do harm to four generals: ${done}`,
            { calls: treasonLines(treasonOf(answer, rule), ["B", "C", "D"], byMajority) },
          );
        }
      },
    }),
    grading.example({
      name: "one lie is enough for each rule",
      points: 1,
      hint: "Which of your lies change what a loyal lieutenant does?",
      run(answer) {
        for (const rule of rules) {
          expectHarm(answer, rule);
          grading.expectBetween(
            treasonOf(answer, rule).lies.length,
            1,
            par,
            `the number of lies for the rule "${rule}" (${grading.codeText(treasonOf(answer, rule).lies)})`,
          );
        }
        return "one lie for each rule";
      },
    }),
  ],
});
