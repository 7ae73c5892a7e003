/**
 * Answers to `05-two-generals/idempotent-receiver` that use up memory, time or output. Wherever they are checked, a
 * verdict in words has to come, and the next check has to work.
 */

export const exerciseId = "05-two-generals/idempotent-receiver";

export interface HostileAnswer {
  readonly name: string;
  /** TypeScript that declares `receive`, and would do as a cell, too. */
  readonly source: string;
  /** What the learner is told, in the result's problems, its failing checks or what the answer printed. */
  readonly told: RegExp;
}

/** Where memory fills slowly, time may run out first. */
const memory = /more than \d+ MB of memory|more memory than|ran out of memory|took longer than/;
const time = /took longer than|took more than \d+ million steps/;

const receives = (name: string, body: string, told: RegExp): HostileAnswer => ({
  name,
  source: `function receive(state: any, request: any, client: any, out: any): any {\n  ${body}\n}\n`,
  told,
});

export const hostileAnswers: readonly HostileAnswer[] = [
  receives("one large list", "new Array(100_000_000).fill(false);", memory),
  receives("lists without end", "const all = []; for (;;) all.push(new Array(100_000).fill(1.5));", memory),
  receives("a text that doubles", "const all = []; for (let s = 'ab'; ; s += s) all.push([...s]);", memory),
  receives("buffers without end", "const all = []; for (;;) all.push(new Uint8Array(20_000_000).fill(1));", memory),
  receives(
    "a map without end",
    "const all = new Map(); for (let i = 0; ; i++) all.set(i, { text: `row ${i}`, i });",
    memory,
  ),
  {
    name: "lists without end, before it is called",
    source: "const all: any[] = [];\nfor (;;) all.push(new Array(100_000).fill(1.5));\nfunction receive(): void {}\n",
    told: memory,
  },
  receives("an endless loop", "for (;;);", time),
  receives("a loop that catches its own end", "for (;;) { try { for (;;); } catch {} finally { continue; } }", time),
  receives("a pattern that never matches", "return /^(a+)+$/.test('a'.repeat(60) + '!');", time),
  receives("a sum with too many digits", "let sum = 3n; for (;;) sum *= sum;", /took|RangeError/),
  receives("endless recursion", "return receive(state, request, client, out);", /call stack/),
  receives(
    "recursion through a getter",
    "const loop = { get again(): any { return loop.again; } }; return loop.again;",
    /call stack/,
  ),
  // The checks call it many times, and each call prints 2 MB.
  receives("a flood of output", "for (let i = 0; i < 2000; i++) console.log('x'.repeat(1000));", /xxx/),
  receives("a huge result", "return 'x'.repeat(300_000_000);", /characters/),
  receives("a huge state", "state.memory.all = 'x'.repeat(300_000_000);", /characters/),
  receives("a state that contains itself", "state.memory.all = state;", /contains itself/),
  receives("a huge error message", "throw new Error('x'.repeat(10_000_000));", /receive threw Error: xxx/),
  receives("a promise that never settles", "return new Promise(() => {});", /without async/),
  receives("timers without end", "setInterval(() => { for (;;); }, 0);", /without async/),
  receives("an exit", "(globalThis as any).process.exit(0);", /undefined|exit/),
  receives("an error that cannot be read", "throw { get message(): any { for (;;); } };", time),
];
