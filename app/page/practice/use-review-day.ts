/** The review's present day, for a page that stays open overnight. */
import { useEffect, useState } from "preact/hooks";
import { dayOf } from "../../course/spaced-repetition";

export function useReviewDay(): number {
  const [day, setDay] = useState(() => dayOf(new Date()));
  useEffect(() => {
    const update = (): void => setDay(dayOf(new Date()));
    // One long timeout would not count the time for which the machine sleeps.
    const timer = setInterval(update, 60_000);
    const events = ["focus", "pageshow", "visibilitychange"];
    for (const name of events) addEventListener(name, update);
    return () => {
      clearInterval(timer);
      for (const name of events) removeEventListener(name, update);
    };
  }, []);
  return day;
}
