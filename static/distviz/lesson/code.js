// Formats the code, the link and the follower count of a lesson.

import { t, tn } from "../lib/text.js";

/** "K7P2QX" -> "K7P 2QX". */
export function formatCode(code) {
  return `${code.slice(0, 3)} ${code.slice(3)}`;
}

/** The follower count as shown to the teacher. */
export function followerCountText(count) {
  return count ? tn("{count} follower", "{count} followers", count) : t("No followers yet");
}

/** The URL that joins the lesson. */
export function linkOf(code) {
  return new URL(`/follow/${code}/`, location.origin).href;
}
