/** Lets a button show that it is working. */

/** Returns a click handler that marks its button as busy until `work` has ended, and ignores clicks meanwhile. */
export const whileWorking =
  (work: () => unknown) =>
  async ({ currentTarget: button }: { readonly currentTarget: Element }): Promise<void> => {
    if (button.hasAttribute("aria-busy")) return;
    button.setAttribute("aria-busy", "true");
    try {
      await work();
    } finally {
      button.removeAttribute("aria-busy");
    }
  };
