/** A shared/exclusive lock: judges normally run concurrently, but a retry gets the machine to itself. */
export class Turns {
  private running = 0;
  private isTaken = false;
  private waiting: (() => void)[] = [];

  /** Runs `work` under the shared lock. */
  async beside<Result>(work: () => Promise<Result>): Promise<Result> {
    while (this.isTaken) await this.change();
    this.running += 1;
    try {
      return await work();
    } finally {
      this.running -= 1;
      this.tell();
    }
  }

  /** Runs `work` under the exclusive lock. */
  async alone<Result>(work: () => Promise<Result>): Promise<Result> {
    while (this.isTaken) await this.change();
    this.isTaken = true;
    while (this.running > 0) await this.change();
    try {
      return await work();
    } finally {
      this.isTaken = false;
      this.tell();
    }
  }

  private change(): Promise<void> {
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  private tell(): void {
    const waiters = this.waiting;
    this.waiting = [];
    for (const wake of waiters) wake();
  }
}
