/** The share of a host with 64 processors, from the files of Linux's control groups. */
import { expect, test } from "vitest";
import { usableCores } from "../../../app/course/cpu-count";

test.each<[string, Record<string, string>, string, number]>([
  ["", {}, "", 64],
  ["0::/", { "cpu.max": "max 100000\n" }, "", 64],
  ["0::/", { "cpu.max": "250000 100000\n" }, "8", 2],
  ["0::/", { "cpu.max": "50000 100000\n" }, "", 1],
  ["0::/", { "cpu.max": "800000 100000\n" }, "3", 3],
  ["0::/hub/ada", { "hub/cpu.max": "400000 100000\n", "hub/ada/cpu.max": "max 100000\n" }, "", 4],
  ["3:cpu,cpuacct:/docker/1\n0::/", { "cpu/cpu.cfs_quota_us": "300000\n", "cpu/cpu.cfs_period_us": "100000\n" }, "", 3],
  ["3:cpu:/", { "cpu/cpu.cfs_quota_us": "-1\n", "cpu/cpu.cfs_period_us": "100000\n" }, "", 64],
])("the group %j with %j and the limit %j has %d", (group, files, limit, cores) => {
  const read = (path: string): string =>
    path === "/proc/self/cgroup" ? `${group}\n` : (files[path.replace("/sys/fs/cgroup/", "")] ?? "");
  expect(usableCores(limit, 64, read)).toBe(cores);
});

test.each(["0", "two"])("the limit %s is refused", (limit) => {
  expect(() => usableCores(limit)).toThrow(`DISTLAB_CORES is "${limit}"; it must be a number above 0`);
});
