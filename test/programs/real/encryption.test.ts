/** Encryption: the same bytes as Node's own cipher, and nothing is read that was changed. */
import { createCipheriv, createHash } from "node:crypto";
import { expect, test, vi } from "vitest";
import { decrypt, encrypt } from "distlab";

const order = '{"bikes":1,"customer":"René"}';

test("Node's own cipher makes the same bytes", async () => {
  const nonce = Buffer.from("000000000000000000000102", "hex");
  const cipher = createCipheriv("aes-256-gcm", createHash("sha256").update("key").digest(), nonce);
  const expected = Buffer.concat([cipher.update(order, "utf8"), cipher.final(), cipher.getAuthTag()]);
  expect(await encrypt("key", 0x102, order)).toBe(expected.toString("hex"));
});

test("only the same key and number give the text back", async () => {
  const secret = await encrypt("key", 7, order);
  expect(await decrypt("key", 7, secret)).toBe(order);
  await expect(decrypt("another key", 7, secret)).rejects.toThrow("message 7 cannot be decrypted");
  await expect(decrypt("key", 8, secret)).rejects.toThrow("message 8 cannot be decrypted");
});

test("a message that was changed is refused, wherever it was changed", async () => {
  const secret = await encrypt("key", 7, order);
  for (let place = 0; place < secret.length; place += 1) {
    const other = secret[place] === "0" ? "1" : "0";
    const changed = secret.slice(0, place) + other + secret.slice(place + 1);
    await expect(decrypt("key", 7, changed)).rejects.toThrow("cannot be decrypted");
  }
  await expect(decrypt("key", 7, "")).rejects.toThrow("cannot be decrypted");
});

test.each([-1, 1.5, NaN, Infinity])("the number %s is refused", async (number) => {
  await expect(encrypt("key", number, order)).rejects.toThrow(
    `number is ${number}; it must be a whole number, 0 or more`,
  );
});

test("a browser's page that came over plain HTTP is told what is missing", async () => {
  vi.stubGlobal("crypto", {});
  const told = encrypt("key", 7, order);
  await expect(told).rejects.toThrow("browsers encrypt only on pages that came over HTTPS");
  vi.unstubAllGlobals();
});
