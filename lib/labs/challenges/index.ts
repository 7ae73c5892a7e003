/** The four challenges of chapter 25, and their judge. */
export type { ChallengeConfig, ChallengeScore } from "./challenge";
export type { ChallengeRun } from "./explain";
export { judgeChallenge } from "./judge";
export type { ChallengeName, ChallengeOptions, ChallengeReport, LevelReport } from "./judge";
