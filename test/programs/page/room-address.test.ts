/** The address in the QR code of a presentation. */
import { expect, test } from "vitest";
import { roomAddress } from "../../../app/page/model/room-address";

test.each([
  ["example.org/ds", "https://example.org/ds/a.html#b"],
  ["http://example.org/ds/index.html", "http://example.org/ds/a.html#b"],
  ["192.168.1.20:8000", "http://192.168.1.20:8000/a.html#b"],
  ["laptop.local/?token=t", "http://laptop.local/a.html?token=t#b"],
  ["", null],
])("%j leads to %s", (typed, address) => expect(roomAddress(typed, "a.html#b")).toBe(address));
