/** How many seeds each protocol must stand: 25 in `npm test`, and 10,000 in `npm run test:seeds`. */
export const manySeeds = Number(process.env["DISTLAB_SEEDS"] ?? 25);
