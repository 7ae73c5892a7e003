/** Jupyter may demand that kernels encrypt their connections. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { curveKeyPair } from "zeromq";
import { expect, onTestFinished, test } from "vitest";
import { KernelChannels } from "../../../app/kernel/client/channels";
import { createConnection, writeConnectionFile } from "../../../app/kernel/protocol/connection";
import type { Message } from "../../../app/kernel/protocol/messages";
import { launcherPath } from "../../../app/course/paths";

test("a kernel that is given keys answers nobody without them", async () => {
  const plain = await createConnection();
  const { publicKey, secretKey } = curveKeyPair();
  const encrypted = { ...plain, curve_publickey: publicKey, curve_secretkey: secretKey };
  const file = await writeConnectionFile(encrypted);
  const kernel = spawn(process.execPath, [launcherPath(), "--config-path", file.path], { stdio: "ignore" });
  onTestFinished(async () => {
    kernel.kill("SIGKILL");
    await file.remove();
  });
  const [outside, inside] = [new KernelChannels(plain), new KernelChannels(encrypted)];
  onTestFinished(() => [outside, inside].forEach((channels) => channels.close()));
  const heard: string[] = [];
  outside.on("message", (_, { header }) => heard.push(header.msg_type));
  outside.request("shell", { type: "kernel_info_request", content: {} });
  inside.request("shell", { type: "kernel_info_request", content: {} });
  const [, message] = (await once(inside, "message")) as [string, Message];
  expect(["status", "kernel_info_reply"]).toContain(message.header.msg_type);
  expect(await inside.heartbeat(10_000)).toBe(true);
  expect([await outside.heartbeat(200), heard]).toEqual([false, []]);
});
