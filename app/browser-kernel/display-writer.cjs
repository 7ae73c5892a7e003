// A stub for tslab's Jupyter module, with the one property that `display` needs.
exports.lastWriteDisplayData = undefined;
