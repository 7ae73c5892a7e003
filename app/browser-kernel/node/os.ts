/** `node:os` in a tab. */
export const EOL = "\n";
export const tmpdir = (): string => "/tmp";
export const homedir = (): string => "/home";
export const platform = (): string => "browser";
export const cpus = (): readonly object[] => [{}];
export const availableParallelism = (): number => 1;
/** A tab's approximate memory limit, regardless of the machine. */
export const totalmem = (): number => 4e9;
