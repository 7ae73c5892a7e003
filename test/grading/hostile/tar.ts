/** Writes tar archives as GNU tar does, with long names before their files. Source: GNU tar's manual, "Basic Tar Format". */

/** @param type what a header calls its file: `0` an ordinary one, `2` a symbolic link, `5` a folder */
export function tar(files: Readonly<Record<string, string>>, type = "0"): Buffer {
  const parts = Object.entries(files).flatMap(([name, text]) =>
    name.length < 100 ? [entry(name, text, type)] : [entry("././@LongLink", `${name}\0`, "L"), entry(name, text, type)],
  );
  return Buffer.concat([...parts, Buffer.alloc(1024)]);
}

function entry(name: string, text: string, type: string): Buffer {
  const content = Buffer.from(text);
  const header = Buffer.alloc(512);
  const put = (value: string, at: number, length: number): void => void header.write(value, at, length, "utf8");
  const octal = (value: number, length: number): string => value.toString(8).padStart(length - 1, "0");
  put(name, 0, 100);
  put(octal(0o644, 8), 100, 8);
  put(octal(content.length, 12), 124, 12);
  put(octal(1_700_000_000, 12), 136, 12);
  put(" ".repeat(8), 148, 8);
  put(type, 156, 1);
  put("ustar  ", 257, 7);
  put(
    octal(
      header.reduce((sum, byte) => sum + byte, 0),
      7,
    ),
    148,
    7,
  );
  return Buffer.concat([header, content, Buffer.alloc((512 - (content.length % 512)) % 512)]);
}
