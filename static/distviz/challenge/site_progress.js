// Without a server, the browser records a solved challenge, and a file of the site says where the
// course continues.

import { recordSolved } from "../course/progress.js";
import { useEffect, useState } from "../lib/html.js";
import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";

/** The next step in the course as {url, chapter}, or null while it is unknown. */
export function useCourseProgress(desk, challenge, isMet) {
  const [course, setCourse] = useState(challenge.course);
  useEffect(() => {
    if (!isMet || !backend.installation) return;
    recordSolved(challenge.key).then(
      (isStored) =>
        isStored ||
        desk.toast(t("Your browser did not save that you solved this challenge."), { bad: true }),
    );
    fetch("after-challenges.json")
      .then((response) => response.json())
      .then(
        (steps) => setCourse(steps[challenge.key]),
        () => setCourse({ url: "index.html" }),
      );
  }, [isMet]);
  return course;
}
