// The question that was asked last, and its answer so far.
// Anything may start a question; the panel shows it.

import { signal } from "../../../lib/html.js";
import { ask as request } from "../../../lib/rest.js";
import { isRunning } from "../../../lib/study_stream.js";
import { t } from "../../../lib/text.js";
import { follow, QUESTIONS } from "../../../experiment/question_api.js";

const TITLES = {
  slower: () => t("What if 2× slower?"),
  down: () => t("What if it is down?"),
  size: () => t("How many do I need?"),
  warm: () => t("What if kept warm?"),
  capacity: () => t("How much load can it take?"),
  recovery: () => t("Will it recover?"),
};
const OF_SYSTEM = ["capacity", "recovery"];

/**
 * null, or { key, component, subject: see `subjectOf`, question: the server's JSON or
 * null, error }.
 */
export const asked = signal(null);

/**
 * The questions about a component, or about the whole system for null and for clients: [{
 * key, title }].
 */
export function questionsFor(scenario, component) {
  const kind = scenario?.config?.parts?.find(({ name }) => name === component)?.kind;
  const keys =
    !kind || kind === "clients"
      ? OF_SYSTEM
      : ["slower", "down", "size", ...(kind === "function" ? ["warm"] : [])];
  return keys.map((key) => ({ key, title: TITLES[key]() }));
}

/** What an answer depends on. Moving a card does not outdate it. */
export function subjectOf({ config, actions, objective, seed, duration_s, warm_up_s }) {
  return JSON.stringify([config, actions, objective, seed, duration_s, warm_up_s]);
}

let turn = Promise.resolve();

/**
 * Starts the question `key`. Its answer appears in the panel; "recovery" opens its own page.
 * Resolves when it is answered.
 */
export async function ask(key, scenario, component = null) {
  const earlier = asked.peek();
  const mine = {
    key,
    component: OF_SYSTEM.includes(key) ? null : component,
    subject: subjectOf(scenario),
    question: null,
    error: "",
  };
  const isCurrent = () => asked.peek() === mine || asked.peek()?.origin === mine;
  const show = (news) => isCurrent() && (asked.value = { ...mine, ...news, origin: mine });
  asked.value = mine;
  try {
    const started = turn
      .then(() => cancel(earlier?.origin ?? earlier))
      .then(() => start(mine, scenario));
    turn = started.catch(() => {}); // reported below
    const question = await started;
    if (key === "recovery" && isCurrent()) {
      asked.value = null;
      return location.assign(question.url);
    }
    const leaving = new AbortController();
    const update = (news) => {
      mine.question = news;
      if (isCurrent()) show({ question: news });
      else leaving.abort();
    };
    await follow(question, update, leaving.signal);
  } catch (error) {
    if (error.field === undefined) throw error;
    show({ error: error.message });
  }
}

async function start(entry, scenario) {
  entry.question = await request("POST", QUESTIONS, {
    document: scenario,
    question: entry.key,
    component: entry.component,
  });
  return entry.question;
}

/**
 * An unfinished question counts against the limit of concurrent experiments, so one that nobody
 * waits for is cancelled.
 */
async function cancel(entry) {
  if (!entry?.question || !isRunning(entry.question)) return;
  await request("POST", `/api/experiments/${entry.question.id}/cancel/`).catch((error) => {
    if (error.field === undefined) throw error;
  });
}
