// One sentence about the state of the editor: an error, what to do next, or what the
// last command did.

import { t } from "../../../lib/text.js";
import { nextStepHint } from "./completeness.js";

/** {text, bad}, or null if there is nothing to say. */
export function hintOf(editor) {
  const [connecting, message] = [editor.connecting.value, editor.message.value];
  if (connecting)
    return {
      text: t("Select the component that “{name}” should call. Press Escape to cancel.", {
        name: connecting,
      }),
    };
  const next = nextStepHint(editor.diagram.value);
  if (message)
    return next && !message.bad
      ? { text: t("{sentence} {next}", { sentence: message.text, next }) }
      : message;
  return next ? { text: next } : null;
}
