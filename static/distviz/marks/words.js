// The names of fields, and the states that a node may be in, in the reader's language.

import { t } from "../lib/text.js";

let known = null;

/** A word of a protocol as people read it: "voted_for" is "voted for". What a system of somebody's own adds stays as it is. */
export function plainWord(name) {
  known ??= new Map(Object.entries(words()));
  return known.get(name) ?? name.replaceAll("_", " ");
}

function words() {
  return {
    again: t("duplicate readings"), alarms: t("alarms"), breaks: t("share of devices broken"), broken: t("broken"), clients: t("clients"), commands: t("commands"),
    computing: t("computing"), connected: t("connected"), costs: t("measured times"), devices: t("devices"), dropped: t("dropped"), firmware: t("firmware"),
    healthy: t("healthy"), installing: t("installing"), knocking: t("queued CONNECTs"), offline: t("presumed offline"), place: t("last task ran on"),
    queued: t("queued messages"), readings: t("readings"), rollout: t("rollout"), setpoint: t("setpoint"), site: t("site"), spool: t("spool"), starts: t("starts"),
    twice: t("delivered twice"), updated: t("updated"), uplink: t("uplink"), uplink_kb_s: t("uplink (kB/s)"), wave: t("wave"), waves: t("waves"), wills: t("last wills"),
    accepted: t("accepted"), accepting: t("accepting"), acknowledged: t("acknowledged"), active: t("active"), added: t("added"),
    answers: t("responses"), applied: t("applied"), arriving: t("arriving"), asked: t("queried"), asking: t("contacting"), attempt: t("attempt"),
    balancing: t("balancing"), ballot: t("ballot"), begun: t("started"), blocks: t("blocks"), branches: t("branches"), buffer: t("buffer"),
    candidate: t("candidate"), capacity_mb: t("capacity (MB)"), change: t("change"), changes: t("changes"), chosen: t("chosen"), cloned: t("cloned"),
    clones: t("clones"), collected: t("collected"), commit_index: t("commit index"), committed: t("committed"), contexts: t("contexts"),
    copies: t("copies"), corrupt: t("corrupt"), current: t("current"), decided: t("decided"), doing: t("activity"), done: t("done"),
    entries: t("entries"), epoch: t("epoch"), executed: t("executed"), fetch: t("fetch"), floor: t("floor"), follower: t("follower"),
    following: t("following"), found: t("found"), given: t("handed out"), heard: t("heard from"), heuristic: t("heuristic"), hints: t("hints"), home: t("home"),
    idle: t("idle"), in_doubt: t("in doubt"), lacking: t("missing"), last_applied: t("last applied"), leader: t("leader"), leading: t("leading"),
    learned: t("learned"), leases: t("leases"), liveness: t("liveness"), lives: t("incarnation"), locks: t("locks"), log: t("log"), lost: t("lost"),
    match_index: t("match index"), members: t("members"), members_index: t("members index"), mended: t("repaired"), mending: t("repairing"),
    next_index: t("next index"), next_slot: t("next slot"), number: t("number"), operation: t("operation"), out: t("removed"),
    own: t("own"), pending: t("pending"), pre_votes: t("pre-votes"), preempted: t("preempted"), preparing: t("preparing"), promised: t("promised"),
    promises: t("promises"), proposals: t("proposals"), rack: t("rack"), read: t("read"), reads: t("reads"), recovered: t("recovered"),
    recoveries: t("recoveries"), refused: t("refused"), repairs: t("repairs"), repeats: t("repeated"), replicas: t("replicas"),
    replicating: t("replicating"), replies: t("replies"), reports: t("reports"), retried: t("retried"), safe_mode: t("safe mode"),
    serial: t("serial"), server: t("server"), sessions: t("sessions"), snapshot: t("snapshot"), store: t("store"), stored: t("stored"),
    streams: t("streams"), submitted: t("submitted"), term: t("term"), told: t("notified"), tries: t("attempts"), trimmed: t("trimmed"), turns: t("turns"),
    txid: t("txid"), under_replicated: t("under-replicated"), used_mb: t("used (MB)"), value: t("value"), vetoes: t("vetoes"),
    client: t("client"), command: t("command"), coordinator: t("coordinator"), decision: t("decision"), holders: t("holders"), index: t("index"),
    key: t("key"), last_index: t("last index"), last_term: t("last term"), state: t("state"), write: t("write"),
    ailment: t("fault"), changed: t("changed"), copied: t("copied"), copied_mb: t("copied (MB)"), ended: t("ended"), failed: t("failed"), job: t("job"),
    map: t("map"), maps: t("maps"), maps_done: t("maps done"), master: t("master"), outcome: t("outcome"), outputs: t("outputs"), parts: t("output parts"),
    phase: t("phase"), reduce: t("reduce"), reduces: t("reducers"), reduces_done: t("reducers done"), running: t("running"), slowness: t("slowdown"),
    brokers: t("brokers"), directory: t("directory"), fenced: t("fenced"), generation: t("generation"), group: t("group"), groups: t("groups"),
    high_watermarks: t("high watermarks"), joining: t("joining"), leads: t("leader of"), leaving: t("leaving"), logs: t("logs"), member: t("member"),
    owned: t("owned"), partitions: t("partitions"), positions: t("positions"), prospective: t("prospective"), records: t("records"),
    registration: t("registration"), starting: t("starting"), truncated: t("truncated"), unknown: t("unknown"), voter: t("voter"),
    working: t("working"), written: t("written"), dead_letters: t("dead letters"), environments: t("environments"),
    voted_for: t("voted for"), votes: t("votes"), waiting: t("waiting"), wanted: t("own proposal"), writing: t("writing"),
    accuracy: t("accuracy"), answered: t("succeeded"), attack: t("attack"), before_attack: t("before the attack"), began: t("started at"),
    by_label: t("by digit"), curve: t("learning curve"), deadline: t("deadline"), directions: t("directions"), energy_j: t("energy (J)"),
    examples: t("examples"), fingerprint: t("fingerprint"), labels: t("examples by digit"), lied_from: t("poisoning since round"), model: t("model"),
    norm: t("norm"), pace: t("time factor"), picked: t("selected"), round: t("round"), rounds: t("rounds"), scale: t("factor"), sent_bytes: t("bytes sent"),
    step: t("step"), weights: t("weights"),
  };
}
