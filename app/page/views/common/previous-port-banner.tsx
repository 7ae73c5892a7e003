/**
 * A banner that links to unsaved drafts at a port that the course's server used before. Browser storage is separate for
 * each port, so only a page at that port can save them.
 */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { otherPortsWithDrafts } from "../../state/saving/drafts-on-other-ports";

export function PreviousPortBanner(): JSX.Element {
  const [portsWithDrafts, setPortsWithDrafts] = useState(otherPortsWithDrafts);
  useEffect(() => {
    const refresh = (): void => setPortsWithDrafts(otherPortsWithDrafts());
    const timer = setInterval(refresh, 3000);
    addEventListener("focus", refresh);
    return () => {
      clearInterval(timer);
      removeEventListener("focus", refresh);
    };
  }, []);
  return (
    <>
      {portsWithDrafts.map(({ port, address }) => (
        <div class="banner banner-warn" key={port}>
          <p>
            <strong>You have unsaved text at the course's former address.</strong> Open it there to save it. If that
            page does not open, start the course with <code>--port {port}</code>.
          </p>
          <a href={address} target="_blank" rel="noreferrer">
            Open it at port {port}
          </a>
        </div>
      ))}
    </>
  );
}
