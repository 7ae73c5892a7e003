/** A wrong answer with a story of its harm fits on a small laptop's screen. */
import { exercisesOf } from "../support/course";
import { useCourse } from "../support/session";
import { testWrongAnswers } from "./one-screen";

useCourse(() => exercisesOf("13-paxos"), { graded: true });
testWrongAnswers(["13-paxos/acceptor"]);
