// A note above a page's content, in the place where the server puts its messages.

/** Replaces the notes that are there. tone: "error" or "info". */
export function say(sentence, tone = "error") {
  let place = document.querySelector("ul.messages");
  if (!place) {
    place = Object.assign(document.createElement("ul"), { className: "messages notes" });
    place.setAttribute("role", "status");
    document.querySelector("main").before(place);
  }
  place.replaceChildren(
    Object.assign(document.createElement("li"), {
      className: `note ${tone}`,
      textContent: sentence,
    }),
  );
  place.scrollIntoView({ block: "nearest" });
}
