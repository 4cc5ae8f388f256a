// Translated labels for the names of node fields and for node states.
// A system adds its own by exporting `fieldLabels()`.

import { t } from "../lib/text.js";

let labels = null;
let verbatim = false;

/**
 * Adds the labels of the system on the stage, {field name: label}, to the common ones.
 * They replace those of the previous system; null: none.
 */
export function setFieldLabels(systemLabels = {}) {
  verbatim = systemLabels === null;
  labels = new Map(Object.entries({ ...commonLabels(), ...systemLabels }));
}

/**
 * The label of a field or state.
 * An unknown name is shown untranslated, with spaces for underscores.
 */
export function plainWord(name) {
  if (!labels) setFieldLabels();
  return verbatim ? name : (labels.get(name) ?? name.replaceAll("_", " "));
}

function commonLabels() {
  return { ...consensusLabels(), ...storageLabels(), ...requestLabels(), ...generalLabels() };
}

/** Elections, ballots and transactions. */
function consensusLabels() {
  return {
    accepted: t("accepted"),
    ballot: t("ballot"),
    branches: t("branches"),
    candidate: t("candidate"),
    chosen: t("chosen"),
    committed: t("committed"),
    coordinator: t("coordinator"),
    decided: t("decided"),
    decision: t("decision"),
    epoch: t("epoch"),
    follower: t("follower"),
    following: t("follower"),
    heard: t("heard from"),
    leader: t("leader"),
    leading: t("leading"),
    leads: t("leader of"),
    learned: t("learned"),
    locks: t("locks"),
    master: t("master"),
    members: t("members"),
    preparing: t("preparing"),
    promised: t("promised"),
    promises: t("promises"),
    round: t("round"),
    rounds: t("rounds"),
    term: t("term"),
    told: t("notified"),
    txn: t("transaction"),
    voted_for: t("voted for"),
    votes: t("votes"),
    waits_for: t("waiting for"),
    wanted: t("own proposal"),
  };
}

/** Logs, replicas and the data in them. */
function storageLabels() {
  return {
    applied: t("applied"),
    change: t("change"),
    changed: t("changed"),
    changes: t("changes"),
    command: t("command"),
    commit_index: t("commit index"),
    copied: t("copied"),
    copied_mb: t("copied (MB)"),
    copies: t("copies"),
    entries: t("entries"),
    fetch: t("fetch"),
    floor: t("floor"),
    holders: t("holders"),
    home: t("home"),
    index: t("index"),
    key: t("key"),
    lacking: t("missing"),
    last_index: t("last index"),
    log: t("log"),
    logs: t("logs"),
    offset: t("offset"),
    owned: t("owned"),
    rack: t("rack"),
    read: t("read"),
    reads: t("reads"),
    records: t("records"),
    replicas: t("replicas"),
    snapshot: t("snapshot"),
    store: t("store"),
    stored: t("stored"),
    truncated: t("truncated"),
    under_replicated: t("under-replicated"),
    value: t("value"),
    version: t("version"),
    write: t("write"),
    writer: t("writer"),
    writes: t("writes"),
    writing: t("writing"),
    written: t("written"),
  };
}

/** Clients, their requests and the outcomes. */
function requestLabels() {
  return {
    acknowledged: t("acknowledged"),
    answered: t("succeeded"),
    answers: t("responses"),
    asked: t("queried"),
    asking: t("contacting"),
    attempt: t("attempt"),
    client: t("client"),
    clients: t("clients"),
    deadline: t("deadline"),
    dropped: t("dropped"),
    failed: t("failed"),
    found: t("found"),
    lost: t("lost"),
    operation: t("operation"),
    outcome: t("outcome"),
    pending: t("pending"),
    refused: t("rejected"),
    repeats: t("retries"),
    serial: t("serial"),
    server: t("server"),
    sessions: t("sessions"),
    streams: t("streams"),
    submitted: t("submitted"),
    tries: t("attempts"),
    unknown: t("unknown"),
  };
}

/** Identity, activity and time, which any node may have. */
function generalLabels() {
  return {
    active: t("active"),
    at: t("at"),
    attack: t("attack"),
    began: t("started at"),
    begun: t("started"),
    by: t("by"),
    current: t("current"),
    doing: t("activity"),
    done: t("done"),
    ended: t("ended"),
    from: t("started at"),
    given: t("handed out"),
    group: t("group"),
    id: t("ID"),
    idle: t("idle"),
    kind: t("kind"),
    leaving: t("leaving"),
    lives: t("incarnation"),
    map: t("map"),
    node: t("node"),
    number: t("number"),
    out: t("removed"),
    pace: t("time factor"),
    phase: t("phase"),
    reports: t("reports"),
    running: t("running"),
    since: t("since"),
    standing: t("state"),
    state: t("state"),
    step: t("step"),
    turns: t("turns"),
    until: t("ends at"),
    waiting: t("waiting"),
    working: t("working"),
  };
}
