/** Stubs for Node modules that a browser lacks. Calling any member throws. */

/** Thrown when an unavailable Node API is called in a browser. */
export class NotInBrowser extends Error {
  override readonly name = "NotInBrowser";
}

/** Creates the stub for the module with this name. */
export function absent(module: string): object {
  const throwingStub = (member: string) =>
    function refused(): never {
      throw new NotInBrowser(
        `${module}.${member} does not work in a browser. The installed course has it: see its README.`,
      );
    };
  return new Proxy(
    {},
    {
      get: (_, member) =>
        typeof member === "string" && member !== "__esModule" && member !== "default"
          ? throwingStub(member)
          : undefined,
    },
  );
}
