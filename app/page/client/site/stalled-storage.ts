/**
 * Tells the reader while the browser's storage does not answer. The page's components wait for that storage before they
 * start, so this banner is none of them.
 */
const patienceSeconds = 10;

let stalledCount = 0;
let banner: HTMLElement | undefined;

function countStalled(change: 1 | -1): void {
  stalledCount += change;
  banner ??= Object.assign(document.createElement("p"), {
    className: "banner banner-bad stalled-storage",
    role: "alert",
    textContent:
      `Your work is not being saved: this browser's storage has not answered for ${patienceSeconds} seconds. ` +
      "Close all tabs of the course, and open it again. Text that you have typed will be restored.",
  });
  if (stalledCount === 0) banner.remove();
  else if (!banner.isConnected) document.body.append(banner);
}

/** Waits for a request to the storage, however long it takes: a write that is late may still happen. */
export function reportingStall<Value>(request: Promise<Value>): Promise<Value> {
  let isStalled = false;
  const timer = setTimeout(() => {
    isStalled = true;
    countStalled(1);
  }, 1000 * patienceSeconds);
  return request.finally(() => (isStalled ? countStalled(-1) : clearTimeout(timer)));
}
