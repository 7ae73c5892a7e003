// Starts the course as its readers do, with `npm start`, and runs a cell in it. Also where nothing is installed yet.
import { spawn, spawnSync } from "node:child_process";

const isWindows = process.platform === "win32";
// By way of a shell: on Windows npm is a script. The group of its own ends with all that is in it.
const course = spawn("npm start -- --no-open --port 0", {
  shell: true,
  detached: !isWindows,
  stdio: ["ignore", "pipe", "inherit"],
});

/** The address that it prints when it is ready. */
const address = new Promise((resolve, reject) => {
  let printed = "";
  course.stdout.on("data", (text) => {
    process.stdout.write(text);
    printed += text;
    const [found] = /http:\S+token=\w+/.exec(printed) ?? [];
    if (found !== undefined) resolve(new URL(found));
  });
  course.once("exit", (code) => reject(new Error(`npm start has ended with ${code}`)));
});

/** What a cell shows as its value. */
async function valueOf(code, { origin, searchParams }) {
  // Installed by now.
  const { KernelConnection, ServerConnection } = await import("@jupyterlab/services");
  const serverSettings = ServerConnection.makeSettings({ baseUrl: origin, token: searchParams.get("token") });
  const opening = { method: "POST", body: JSON.stringify({ path: "notebooks/first.ipynb" }) };
  const response = await ServerConnection.makeRequest(`${origin}/api/kernels`, opening, serverSettings);
  const kernel = new KernelConnection({ model: await response.json(), serverSettings });
  const cell = kernel.requestExecute({ code });
  let value;
  cell.onIOPub = ({ header, content }) => {
    if (header.msg_type === "execute_result") value = content.data["text/plain"];
  };
  await cell.done;
  return value;
}

try {
  const code = 'import { twoGenerals } from "distlab";\ntwoGenerals({ acknowledgements: 2 }).name';
  const value = await valueOf(code, await address);
  if (value !== "two-generals") throw new Error(`the cell shows ${value}`);
  console.log(`A cell ran on ${process.platform} with Node ${process.versions.node}.`);
} catch (error) {
  console.error(error);
  process.exitCode = 1;
} finally {
  if (isWindows) spawnSync("taskkill", ["/pid", String(course.pid), "/t", "/f"]);
  else process.kill(-course.pid, "SIGTERM");
}
// Connections to the course may still be open.
process.exit();
