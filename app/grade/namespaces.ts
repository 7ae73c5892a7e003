/**
 * Diagnoses why bubblewrap, the strongest sandbox, does not work, and how to fix that. Many systems have the program,
 * but do not let it make namespaces.
 *
 * Sources: Ubuntu, "Restricted unprivileged user namespaces"; Debian, README of bubblewrap; Linux, user_namespaces(7).
 */

export interface NamespaceDiagnosis {
  /** The cause, worded to follow "bubblewrap" in a sentence: "is installed, but …". */
  readonly why: string;
  /** A command to type, or what else to do. */
  readonly remedy: string;
}

/** The command that installs an AppArmor profile. One line, so that it can be copied from a terminal. */
const appArmorCommand = (bwrap: string): string =>
  `printf 'abi <abi/4.0>,\\nprofile bwrap ${bwrap} flags=(unconfined) {\\n  userns,\\n}\\n' | ` +
  "sudo tee /etc/apparmor.d/bwrap && sudo apparmor_parser -r /etc/apparmor.d/bwrap";

const sysctlCommand = (setting: string): string =>
  `echo ${setting} | sudo tee /etc/sysctl.d/60-namespaces.conf && sudo sysctl --system`;

/**
 * Finds the kernel setting that stops bubblewrap from creating namespaces.
 * @param readFile returns a file's text, or undefined if the file does not exist
 * @param bwrap the path of the bubblewrap executable
 */
export function diagnoseNamespaces(
  readFile: (path: string) => string | undefined,
  bwrap = "/usr/bin/bwrap",
): NamespaceDiagnosis {
  const setting = (path: string): string | undefined => readFile(`/proc/sys/${path}`)?.trim();
  if (setting("kernel/apparmor_restrict_unprivileged_userns") === "1")
    return {
      why: "is installed, but Ubuntu's AppArmor does not let it make namespaces",
      remedy: appArmorCommand(bwrap),
    };
  const why = "is installed, but this system does not let it make namespaces";
  if (setting("kernel/unprivileged_userns_clone") === "0")
    return { why, remedy: sysctlCommand("kernel.unprivileged_userns_clone=1") };
  if (setting("user/max_user_namespaces") === "0")
    return { why, remedy: sysctlCommand("user.max_user_namespaces=15000") };
  return { why, remedy: "allow unprivileged user namespaces; if this is a container, grade outside of it" };
}

/** Advice on making bubblewrap work on this platform. @param bwrap undefined if it is not installed */
export function howToGetBubblewrap(
  platform: string,
  bwrap: string | undefined,
  readFile: (path: string) => string | undefined,
): string {
  if (platform === "win32") return "The strongest sandbox needs Linux: run wsl --install, and clone the course there.";
  if (platform !== "linux") return "The strongest sandbox needs Linux.";
  if (bwrap === undefined) return "Install the strongest one, bubblewrap: sudo apt-get install bubblewrap";
  const { why, remedy } = diagnoseNamespaces(readFile, bwrap);
  return `The strongest one, bubblewrap, ${why}. This allows it:\n\n  ${remedy}\n`;
}
