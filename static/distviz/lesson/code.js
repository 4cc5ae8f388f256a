// How the code and the link of a lesson are shown, and who follows.

import { t, tn } from "../lib/text.js";

/** "K7P2QX" -> "K7P 2QX", as it is read out. */
export function spelled(code) {
  return `${code.slice(0, 3)} ${code.slice(3)}`;
}

/** How many follow, as the teacher reads it. */
export function followed(count) {
  return count ? tn("{count} follower", "{count} followers", count) : t("No followers yet");
}

/** The address that leads to it. */
export function linkOf(code) {
  return new URL(`/follow/${code}/`, location.origin).href;
}
