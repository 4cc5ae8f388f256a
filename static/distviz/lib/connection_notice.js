// The page's one notice of a lost connection. It shows while anything waits for the server.

import { t } from "./text.js";

const waiting = new Set();
let notice = null;

/** Fires "back" when something that waited no longer does, so that the others can retry at once. */
export const connection = new EventTarget();

/** Records whether `waiter`, which may be any object, has lost the server and is retrying. */
export function reportConnection(waiter, isLost) {
  if (isLost === waiting.has(waiter)) return;
  if (isLost) {
    waiting.add(waiter);
  } else {
    waiting.delete(waiter);
    connection.dispatchEvent(new Event("back"));
  }
  updateNotice();
}

function updateNotice() {
  if (waiting.size === 0) return notice.remove();
  notice ??= Object.assign(document.createElement("p"), {
    className: "note warning connection-notice",
    role: "alert",
    textContent: t("Connection lost. Reconnecting…"),
  });
  if (!notice.isConnected) document.body.append(notice);
}
