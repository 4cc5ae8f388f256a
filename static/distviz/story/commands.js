// Keyboard and command palette entries for the story.

import { t } from "../lib/text.js";

/** Commands in the format of stage/commands.js: [key, keys, title, run]. */
export function storyCommands({ story }) {
  if (!story.beats.length) return [];
  return [
    ["beat-on", ["T"], t("Story: play to the next beat"), () => story.next()],
    ["beat-back", ["Shift+T"], t("Story: back to the previous beat"), () => story.back()],
  ];
}
