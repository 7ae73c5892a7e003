/** What a room sees beside the chapter: the course's address with its QR code, and a countdown. Loaded only when presenting. */
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { renderSVG } from "uqr";
import { extraTaskIn, isLessonStart } from "../model/lesson";
import type { Step } from "../model/steps";
import { publicAddress } from "../state/copy-link";
import { ownKey } from "../state/own-key";
import { route } from "../state/route";

/** A longer address makes a code that is too fine to scan from a seat. */
const addressLengthMax = 200;

function QrCode({ address }: { address: string }): JSX.Element {
  const url = /^https?:\/\//i.test(address) ? address : `https://${address}`;
  const svg = renderSVG(url, { ecc: "M", border: 4 });
  return <img alt={`QR code for ${url}`} src={`data:image/svg+xml,${encodeURIComponent(svg)}`} />;
}

/** The first slide, if the address is known. The teacher can type another one, which this browser remembers. */
function AddressSlide({ isAtStart }: { isAtStart: boolean }): JSX.Element {
  const key = ownKey("room-address");
  const [typed, setTyped] = useState(() => localStorage.getItem(key) || null);
  const address = (typed ?? publicAddress() ?? "").trim();
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    if (isAtStart && address !== "") dialog.current?.showModal();
  }, []);
  const onKey = (event: KeyboardEvent): void => {
    event.stopPropagation();
    const goesOn =
      event.key === "PageDown" || (event.key === "ArrowRight" && !(event.target instanceof HTMLInputElement));
    if (!goesOn) return;
    event.preventDefault();
    dialog.current?.close();
  };
  return (
    <>
      <button type="button" class="small" onClick={() => dialog.current?.showModal()}>
        Address
      </button>
      <dialog class="address-slide" aria-label="The course's address" ref={dialog} onKeyDown={onKey}>
        <p>{address === "" ? "Where do your learners find the course?" : address.replaceAll(/^https:\/\/|\/$/g, "")}</p>
        {address === "" ? null : <QrCode address={address} />}
        <div>
          <input
            type="text"
            aria-label="Address of your site"
            placeholder="example.org/course"
            maxLength={addressLengthMax}
            value={address}
            onInput={({ currentTarget: { value } }) => {
              setTyped(value);
              localStorage.setItem(key, value);
            }}
          />{" "}
          <button type="button" class="primary" autofocus onClick={() => dialog.current?.close()}>
            Continue
          </button>
        </div>
      </dialog>
    </>
  );
}

/** It goes on after a reload, and in another chapter. */
function Countdown({ extraTask }: { extraTask: string | undefined }): JSX.Element {
  const key = ownKey("countdown-ends");
  const [end, setEnd] = useState(() => Number(sessionStorage.getItem(key)));
  const [, tick] = useState(0);
  useEffect(() => {
    const timer = end === 0 ? undefined : setInterval(() => tick(Date.now()), 500);
    return () => clearInterval(timer);
  }, [end]);
  const endAt = (time: number): void => {
    sessionStorage.setItem(key, String(time));
    setEnd(time);
  };
  if (end === 0) {
    return (
      <select
        aria-label="Countdown"
        onChange={({ currentTarget }) => endAt(Date.now() + 60_000 * Number(currentTarget.value))}
      >
        <option>Countdown</option>
        {[1, 2, 3, 5, 10, 15, 20, 30, 45].map((minutes) => (
          <option key={minutes} value={minutes}>
            {minutes} min
          </option>
        ))}
      </select>
    );
  }
  const seconds = Math.ceil((end - Date.now()) / 1000);
  return (
    <>
      <p class="countdown">
        <strong role="timer">
          {seconds <= 0 ? "Time is up" : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`}
        </strong>
        {extraTask === undefined ? null : <span>Finished early? {extraTask}</span>}
      </p>
      <button type="button" class="small" onClick={() => endAt(0)}>
        Stop countdown
      </button>
    </>
  );
}

export function RoomTools({ chapter, step }: { chapter: string; step: Step }): JSX.Element {
  const isAtStart = route.value.cell === null && (step.slug === "" || isLessonStart(chapter, step.slug));
  return (
    <>
      <Countdown extraTask={extraTaskIn(chapter, step.cells)} />
      <AddressSlide isAtStart={isAtStart} />
    </>
  );
}
