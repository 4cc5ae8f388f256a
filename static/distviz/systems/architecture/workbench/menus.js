// The context menus of the canvas.

import { t } from "../../../lib/text.js";
import { paletteKinds } from "../editor/defaults.js";
import { editCommands } from "../editor/keys.js";
import { subjectOf } from "../editor/panel.js";
import { questionCommands } from "./questions.js";

/**
 * Opens the menu of the selection. `hit`: what the pointer is on.
 * It ends with the faults of an instance or of the whole system.
 */
export async function openMenu(workbench, hit, { clientX: x, clientY: y }) {
  const { desk, editor } = workbench;
  const subject = subjectOf(editor);
  const wanted = subject ? ["rename", "connect", "duplicate", "delete"] : ["select-all", "tidy"];
  const edits = editCommands(editor)
    .filter(({ key }) => wanted.includes(key))
    .map(({ title, keys, run }) => ({ title, shortcut: keys[0], run, about: t("Edit") }));
  const isRunning = !desk.blank && (!subject || workbench.instancesOf(subject.name).length > 0);
  const questions = isRunning ? await questionCommands(workbench, subject?.name ?? null) : [];
  const target = hit?.node
    ? { node: hit.node }
    : hit?.arrow
      ? linkOf(workbench, hit.arrow)
      : isRunning && (subject ? workbench.target() : desk.kernel.whole);
  desk.menu.value = {
    target: target || null,
    x,
    y,
    title: subject?.title ?? t("The whole system"),
    commands: [...questions, ...edits],
  };
}

/** The network link between the first instances at the ends of an arrow. */
function linkOf(workbench, arrow) {
  const ends = arrow.map((name) => workbench.instancesOf(name)[0]?.id);
  return ends.every(Boolean) && ends[0] !== ends[1] && { link: ends.join("->") };
}

/**
 * Offers the kinds of components, to add one at `position`.
 * `caller`: the component that is to call it, or null.
 */
export function offerKinds({ desk, editor }, { clientX: x, clientY: y }, position, caller) {
  const kinds = paletteKinds().filter(
    ({ kind }) => !caller || !["clients", "attacker"].includes(kind),
  );
  const title = caller ? t("“{name}” calls a new…", { name: caller }) : t("Add a component");
  desk.menu.value = {
    target: null,
    x,
    y,
    title,
    commands: kinds.map(({ kind, title: name }) => ({
      title: name,
      run: () => editor.add(kind, position, caller),
    })),
  };
}
