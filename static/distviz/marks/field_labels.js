// Translated labels for the names of node fields and for node states. A system adds its own by exporting `fieldLabels()`.

import { t } from "../lib/text.js";

let labels = null;
let verbatim = false;

/** Adds the labels of the system on the stage, {field name: label}, to the common ones. They replace those of the previous system; null: none. */
export function setFieldLabels(systemLabels = {}) {
  verbatim = systemLabels === null;
  labels = new Map(Object.entries({ ...commonLabels(), ...systemLabels }));
}

/** The label of a field or state. An unknown name is shown untranslated, with spaces for underscores. */
export function plainWord(name) {
  if (!labels) setFieldLabels();
  return verbatim ? name : labels.get(name) ?? name.replaceAll("_", " ");
}

function commonLabels() {
  return {
    accepted: t("accepted"), acknowledged: t("acknowledged"), active: t("active"), answered: t("succeeded"), answers: t("responses"),
    applied: t("applied"), asked: t("queried"), asking: t("contacting"), at: t("at"), attack: t("attack"), attempt: t("attempt"),
    ballot: t("ballot"), began: t("started at"), begun: t("started"), branches: t("branches"), by: t("by"), candidate: t("candidate"),
    change: t("change"), changed: t("changed"), changes: t("changes"), chosen: t("chosen"), client: t("client"), clients: t("clients"),
    command: t("command"), commit_index: t("commit index"), committed: t("committed"), coordinator: t("coordinator"), copied: t("copied"),
    copied_mb: t("copied (MB)"), copies: t("copies"), current: t("current"), deadline: t("deadline"), decided: t("decided"),
    decision: t("decision"), doing: t("activity"), done: t("done"), dropped: t("dropped"), ended: t("ended"), entries: t("entries"),
    epoch: t("epoch"), failed: t("failed"), fetch: t("fetch"), floor: t("floor"), follower: t("follower"),
    following: t("follower"), found: t("found"), from: t("started at"), given: t("handed out"), group: t("group"), heard: t("heard from"),
    holders: t("holders"), home: t("home"), id: t("ID"), idle: t("idle"), index: t("index"), key: t("key"), kind: t("kind"),
    lacking: t("missing"), last_index: t("last index"), leader: t("leader"), leading: t("leading"), leads: t("leader of"),
    learned: t("learned"), leaving: t("leaving"), lives: t("incarnation"), locks: t("locks"), log: t("log"), logs: t("logs"),
    lost: t("lost"), map: t("map"), master: t("master"), members: t("members"), node: t("node"), number: t("number"), offset: t("offset"),
    operation: t("operation"), out: t("removed"), outcome: t("outcome"), owned: t("owned"), pace: t("time factor"), pending: t("pending"),
    phase: t("phase"), preparing: t("preparing"), promised: t("promised"), promises: t("promises"), rack: t("rack"), read: t("read"),
    reads: t("reads"), records: t("records"), refused: t("rejected"), repeats: t("retries"), replicas: t("replicas"), reports: t("reports"),
    round: t("round"), rounds: t("rounds"), running: t("running"), serial: t("serial"), server: t("server"), sessions: t("sessions"),
    since: t("since"), snapshot: t("snapshot"), standing: t("state"), state: t("state"), step: t("step"), store: t("store"),
    stored: t("stored"), streams: t("streams"), submitted: t("submitted"), term: t("term"), told: t("notified"), tries: t("attempts"),
    truncated: t("truncated"), turns: t("turns"), txn: t("transaction"), under_replicated: t("under-replicated"), unknown: t("unknown"),
    until: t("ends at"), value: t("value"), version: t("version"), voted_for: t("voted for"), votes: t("votes"), waiting: t("waiting"),
    waits_for: t("waiting for"), wanted: t("own proposal"), working: t("working"), write: t("write"), writer: t("writer"),
    writes: t("writes"), writing: t("writing"), written: t("written"),
  };
}
