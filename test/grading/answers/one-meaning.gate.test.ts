/**
 * Generated programs with ordinary habits mean the same in the simulator, the checker and the grader's realm. A script
 * of messages and one crash is played in each. Where the checker's copies behave differently, it must say so.
 */
import { test } from "vitest";
import { withTimeLimit } from "../../../lib/course/grading/realm/realm";
import { compare } from "./one-meaning";

test("30 programs", () => withTimeLimit(120_000, () => compare(1, 30)));
