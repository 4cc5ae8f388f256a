// Makes what is on the stage readable by link, copies the address of the moment, and takes it back.

import { copied } from "../lib/clipboard.js";
import { askSure } from "../lib/rest.js";
import { t } from "../lib/text.js";

/** Who may see what is on the stage: "private", "unlisted" or "public". */
export function visibilityOf(desk) {
  const [{ run }] = desk.lanes.value;
  return desk.comparison.value?.visibility ?? run.visibility;
}

/** Whether the person may say who sees it. */
export function isOwn(desk) {
  return Boolean((desk.comparison.value ?? desk.lanes.value[0].run).mine);
}

/** Where REST has what is on the stage. */
export function apiOf(desk) {
  const comparison = desk.comparison.peek();
  return comparison ? `/api/comparisons/${comparison.id}/` : `/api/runs/${desk.lanes.peek()[0].run.id}/`;
}

/** The page of a comparison, or where that is null of a run; both by their ids. */
export function pageOf(run, comparison) {
  return comparison ? `/compare/${comparison}/` : `/runs/${run}/`;
}

/** Say who may see it; whether that was done. A refusal is told in a toast. */
export async function show(desk, visibility) {
  try {
    if (!(await askSure("PATCH", apiOf(desk), { visibility }))) return false;
  } catch (error) {
    if (error.field === undefined) throw error;
    desk.toast(error.message, { bad: true });
    return false;
  }
  seenBy(desk, visibility);
  return true;
}

/** Note on the stage who may see it by now. */
export function seenBy(desk, visibility) {
  for (const { run } of desk.lanes.peek()) desk.news({ ...run, visibility });
  if (desk.comparison.peek()) desk.comparison.value = { ...desk.comparison.peek(), visibility };
}

/** One step: the address of this moment is on the clipboard, and whoever gets it can open it. Where nobody else could reach the server: the file. */
export async function share(desk) {
  if (desk.loopback) return void (desk.dialog.value = "share");
  const done = copy(desk); // before anything is waited for: a browser allows it only close to the click
  const shown = visibilityOf(desk) === "private" && isOwn(desk) && (await show(desk, "unlisted"));
  if (!(await done)) return;
  if (!shown) return sayCopied(desk);
  const also = { title: t("Make it private again"), run: () => hide(desk) };
  desk.toast(t("Anyone with the link can now view this run. A link to this moment has been copied."), { also });
}

/** Only its owner sees it again. */
export async function hide(desk) {
  if (await show(desk, "private")) desk.toast(t("Only you can see this run now."));
}

/** Put the link to this moment on the clipboard, and say who can open it. */
export async function copyLink(desk) {
  if (await copy(desk)) sayCopied(desk);
}

/** Whether the link is on the clipboard; where it cannot be, it is shown. */
async function copy(desk) {
  const link = String(desk.address());
  const done = await copied(link);
  if (!done) desk.toast(t("The browser blocked clipboard access. The link is: {link}", { link }));
  return done;
}

/** Says that the link is copied; where nobody else could open it, offers to change that. */
function sayCopied(desk) {
  if (visibilityOf(desk) !== "private" || !isOwn(desk)) return desk.toast(t("A link to this moment has been copied."));
  const also = { title: t("Share with anyone who has the link"), run: () => unlist(desk) };
  desk.toast(t("A link to this moment has been copied. Currently only you can open it."), { also });
}

async function unlist(desk) {
  if (await show(desk, "unlisted")) desk.toast(t("Anyone with the link can now see this run. You can change that under My runs."));
}
