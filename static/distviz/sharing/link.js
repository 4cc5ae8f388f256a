// Changes the visibility of the run or comparison on the stage, and copies the link to the
// current moment.

import { copied } from "../lib/clipboard.js";
import { askSure, backend } from "../lib/rest.js";
import { t } from "../lib/text.js";

/** "private", "unlisted" or "public". */
export function visibilityOf(desk) {
  const [{ run }] = desk.lanes.value;
  return desk.comparison.value?.visibility ?? run.visibility;
}

/** Whether the user may change the visibility. */
export function isOwn(desk) {
  return Boolean((desk.comparison.value ?? desk.lanes.value[0].run).mine);
}

/** The REST URL of the run or comparison on the stage. */
export function apiOf(desk) {
  const comparison = desk.comparison.peek();
  return comparison
    ? `/api/comparisons/${comparison.id}/`
    : `/api/runs/${desk.lanes.peek()[0].run.id}/`;
}

/**
 * The address of the comparison's page, or of the run's if `comparison` is null.
 * Both are ids, and `search` begins with "?".
 */
export function pageOf(run, comparison, search = "") {
  return backend.pageOf(run, comparison).replace(/#|$/, (end) => search + end);
}

/** The parameter of a link that opens the current tab. The first tab needs none. */
export function tabParameter(desk) {
  const tab = desk.tab.peek();
  return tab === "topology" ? {} : { tab };
}

/** The part of `url` that `pageOf` gives without a query. */
export function pageAt({ pathname, hash }) {
  return backend.local ? pathname + hash : pathname;
}

/** Changes the visibility and resolves to whether that succeeded. An error is shown in a toast. */
export async function setVisibility(desk, visibility) {
  try {
    if (!(await askSure("PATCH", apiOf(desk), { visibility }))) return false;
  } catch (error) {
    if (error.field === undefined) throw error;
    desk.toast(error.message, { bad: true });
    return false;
  }
  storeVisibility(desk, visibility);
  return true;
}

/** Updates the visibility in the stage's state. */
export function storeVisibility(desk, visibility) {
  for (const { run } of desk.lanes.peek()) desk.news({ ...run, visibility });
  if (desk.comparison.peek()) desk.comparison.value = { ...desk.comparison.peek(), visibility };
}

/**
 * Copies the link to this moment and makes it readable by link.
 * On a loopback server, opens the dialog for saving a file instead.
 */
export async function share(desk) {
  if (desk.loopback || (desk.sharing && location.protocol === "file:"))
    return void (desk.dialog.value = "share");
  const done = copy(desk); // before any await: browsers allow copying only shortly after the click
  const shown =
    visibilityOf(desk) === "private" && isOwn(desk) && (await setVisibility(desk, "unlisted"));
  const isCopied = await done;
  if (!shown && isCopied) confirmCopied(desk);
  if (!shown) return;
  // without HTTPS the clipboard is blocked, but the run is shared all the same
  const text = isCopied
    ? t("Anyone with the link can now view this run. A link to this moment has been copied.")
    : t("Anyone with this link can now view the run: {link}", { link: String(desk.address()) });
  desk.toast(text, { also: { title: t("Make it private again"), run: () => makePrivate(desk) } });
}

/** Makes the run or comparison private again. */
export async function makePrivate(desk) {
  if (await setVisibility(desk, "private")) desk.toast(t("Only you can see this run now."));
}

/** Copies the link to this moment and reports who can open it. */
export async function copyLink(desk) {
  if (await copy(desk)) confirmCopied(desk);
}

/** Resolves to whether the link was copied. If not, it is shown in a toast. */
async function copy(desk) {
  // its link is read from storage, too late for the clipboard
  if (desk.sharing?.isProgram) return void (desk.dialog.value = "share");
  // it says what the link lacks
  if (desk.sharing && desk.workbench?.hasErrors) return void (desk.dialog.value = "share");
  const link = String(desk.sharing?.link() ?? desk.address());
  desk.workbench?.runner.keep();
  const done = await copied(link);
  if (!done) desk.toast(t("The browser blocked clipboard access. The link is: {link}", { link }));
  return done;
}

/** Confirms the copy, and offers to make a private run unlisted. */
function confirmCopied(desk) {
  if (visibilityOf(desk) !== "private" || !isOwn(desk))
    return desk.toast(t("A link to this moment has been copied."));
  const also = { title: t("Share with anyone who has the link"), run: () => unlist(desk) };
  desk.toast(t("A link to this moment has been copied. Currently only you can open it."), { also });
}

async function unlist(desk) {
  if (await setVisibility(desk, "unlisted"))
    desk.toast(t("Anyone with the link can now see this run. You can change that under My work."));
}
