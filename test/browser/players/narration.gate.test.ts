/** The narrated election of chapter 14 fits a small window, and its thing to try can be done. */
import { election, testStoriesOf } from "./narration";

testStoriesOf((chapter) => chapter === election);
