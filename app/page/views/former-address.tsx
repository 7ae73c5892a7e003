/** A banner that links to unsaved drafts at a port that the course used before. */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { waitingElsewhere } from "../state/former-address";

export function FormerAddress(): JSX.Element {
  const [waiting, setWaiting] = useState(waitingElsewhere);
  useEffect(() => {
    const look = (): void => setWaiting(waitingElsewhere());
    const timer = setInterval(look, 3000);
    addEventListener("focus", look);
    return () => {
      clearInterval(timer);
      removeEventListener("focus", look);
    };
  }, []);
  return (
    <>
      {waiting.map(({ port, address }) => (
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
