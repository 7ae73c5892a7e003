// The module that tslab gets when it imports TypeScript in a browser. `tslab.ts` fills it with the patched compiler.
module.exports = {};
