/** The address under which a room finds a page of the course, from the course's address as a teacher types it. */

/** A machine in the room has no certificate: it has a port, an IP address, or a name of the local network. */
const localHostPattern = /^(?:[^/]+:(?!443\b)\d+|[\d.]+|\[.+\]|[\w-]+(?:\.local|\.lan)?)(?:[/?#]|$)/i;

/**
 * @param place a page and its fragment: "05-two-generals.html#cell-two-bobs"
 * @returns null if `typed` is no address
 */
export function roomAddress(typed: string, place: string): string | null {
  const scheme = /^https?:\/\//i.test(typed) ? "" : localHostPattern.test(typed) ? "http://" : "https://";
  try {
    const course = new URL(scheme + typed);
    if (!/(?:\/|\.html)$/.test(course.pathname)) course.pathname += "/";
    const address = new URL(place, course);
    address.search = course.search;
    return address.href;
  } catch {
    return null;
  }
}
