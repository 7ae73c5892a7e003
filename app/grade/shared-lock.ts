/** A shared/exclusive lock: judges normally run concurrently, but a retry gets the machine to itself. */
export class SharedLock {
  private sharedCount = 0;
  private isExclusive = false;
  private waiters: (() => void)[] = [];

  /** Runs `work` under the shared lock. */
  async runShared<Result>(work: () => Promise<Result>): Promise<Result> {
    while (this.isExclusive) await this.waitForRelease();
    this.sharedCount += 1;
    try {
      return await work();
    } finally {
      this.sharedCount -= 1;
      this.notifyAll();
    }
  }

  /** Runs `work` under the exclusive lock. */
  async runExclusive<Result>(work: () => Promise<Result>): Promise<Result> {
    while (this.isExclusive) await this.waitForRelease();
    this.isExclusive = true;
    while (this.sharedCount > 0) await this.waitForRelease();
    try {
      return await work();
    } finally {
      this.isExclusive = false;
      this.notifyAll();
    }
  }

  private waitForRelease(): Promise<void> {
    return new Promise((resolve) => this.waiters.push(resolve));
  }

  private notifyAll(): void {
    const waiters = this.waiters;
    this.waiters = [];
    for (const wake of waiters) wake();
  }
}
