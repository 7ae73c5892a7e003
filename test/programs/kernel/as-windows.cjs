// Loaded into a kernel's threads by a test: the kernel then takes this system for Windows.
// ZeroMQ looks for a file with this system's name, so it is loaded first.
exports.zeromq = require("zeromq");
Object.defineProperty(process, "platform", { value: "win32" });
