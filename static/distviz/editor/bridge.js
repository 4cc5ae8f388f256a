// The ways out of the editor: a pool's stress test, and the stage. Python writes the requests
// (studies/edit/editor/bridge), and the ordinary REST routes answer them. On an interactive site
// those only make links.
//
// context: {connection, base, files, log}. Both ways reject with an error that has a `message`.

import { ask, backend, upload } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { visit } from "../lib/visit.js";
import { packFiles } from "../lib/folder.js";
import { askOnce } from "./connection.js";

const NS_PER_S = 1e9;

/** What becomes of the log on either way, for the user to read beforehand. Empty without a log. */
export function describeTransfer(log) {
  if (!log) return "";
  return backend.local
    ? t("Opens with traffic fitted to your log, so the numbers will differ.")
    : t("Saves your log in My work as a private recording.");
}

/** Opens the stress test of the edited pool with this key, by default the busiest. */
export async function compareStrategies(context, pool = null) {
  const { document, request } = await prepare(context, "strategies", {
    files: context.files,
    pool,
  });
  const source = backend.local
    ? { document }
    : { scenario: (await ask("POST", "/api/scenarios/", { document })).key };
  const { url } = await ask("POST", "/api/stress-tests/", { ...request, ...source });
  await visit(url);
}

/** playback: the body of a `play` request, with the moment to open. */
export async function openStage(context, playback) {
  const { document, lanes, at_ns } = await prepare(context, "lanes", playback);
  const { url } = lanes
    ? await ask("POST", "/api/comparisons/", { document, lanes })
    : await ask("POST", "/api/runs/", { document });
  const address = new URL(url, location.href);
  address.searchParams.set("t", (at_ns / NS_PER_S).toFixed(9));
  await visit(address.href);
}

/** Resolves to Python's reply once the server has the log. */
async function prepare(context, kind, body) {
  const wanted = { ...body, is_link: Boolean(backend.local) };
  const reply = await askOnce(context.connection, kind, wanted);
  if (reply.upload) await storeLog(context, reply.upload);
  return reply;
}

/** The base goes with it, because it wrote the log. The server keeps none of its text. */
function storeLog({ base, log }, fields) {
  const members = Object.entries(base).map(([path, text]) => ({
    path,
    file: new File([text], path),
  }));
  const form = new FormData();
  for (const [name, value] of Object.entries(fields)) form.append(name, value);
  form.append("proxy_config", packFiles(members));
  form.append("file", log, log.name);
  return upload("/api/recordings/", form);
}
