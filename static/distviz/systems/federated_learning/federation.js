// Reads the state of federated learning from a frame: the server's model and each client's
// data and activity.

const WORKING = ["keys", "training", "sending"];
const BETWEEN_ROUNDS = ["resting", "done", "spent"];
const FALLEN = 0.9; // fraction of the accuracy before an attack
const UNTRAINED = { round: 0, accuracy: null, by_label: [], answers: 0 };

const cache = new WeakMap(); // a frame's nodes -> their federation

/**
 * {server: its node, held: its fields, last: the record of the last finished round, clients:
 * [{node, held, activity, poisoning, update}], before: the last model before any poisoning, or
 * null}; null if the frame has no server.
 */
export function federationOf(nodes) {
  if (!cache.has(nodes)) cache.set(nodes, read(nodes));
  return cache.get(nodes);
}

function read(nodes) {
  const server = nodes.find(({ role }) => role === "server");
  if (!server) return null;
  const held = {
    round: 0,
    rounds: 0,
    phase: "",
    curve: [],
    directions: [],
    picked: [],
    answered: [],
    ...fieldsOf(server),
  };
  const updates = new Map(held.directions.map((update) => [update.client, update]));
  const clients = nodes
    .filter(({ role }) => role === "client")
    .map((node) => {
      const clientFields = fieldsOf(node);
      return {
        node,
        held: clientFields,
        activity: activityOf(node, clientFields, held),
        poisoning: (clientFields.attack ?? "none") !== "none",
        update: updates.get(node.id) ?? null,
      };
    });
  const [first] = clients
    .filter((client) => client.held.lied_from > 0)
    .sort((a, b) => a.held.lied_from - b.held.lied_from);
  return {
    server,
    held,
    last: held.curve.at(-1) ?? UNTRAINED,
    clients,
    before: first?.held.before_attack ?? null,
  };
}

/** For a node that is down, its durable state counts. */
function fieldsOf({ state, fields, durable }) {
  return state === "down" ? { ...fields, ...durable } : fields;
}

/**
 * "down", "paused", "removed", "dropped", "late", "keys", "training", "sending", "sent",
 * "answered", "ignored", "asked" or "idle".
 */
function activityOf({ id, state }, { doing, round }, server) {
  if (state !== "up") return state;
  if (doing === "dropped" && server.picked.includes(id)) return doing;
  const over = BETWEEN_ROUNDS.includes(server.phase);
  if (server.answered.includes(id))
    return over && server.directions.some(({ client, kept }) => client === id && !kept)
      ? "ignored"
      : "answered";
  if (WORKING.includes(doing)) return round <= server.round ? "late" : doing;
  if (!server.picked.includes(id)) return "idle";
  return over ? "late" : round > server.round && server.phase === "training" ? "sent" : "asked";
}

/** The number of clients with this activity. */
export function countOf({ clients }, activity) {
  return clients.filter((client) => client.activity === activity).length;
}

/** The poisoning clients that are running. */
export function runningPoisoners({ clients }) {
  return clients.filter(({ poisoning, node }) => poisoning && node.state === "up");
}

/** Whether the model is clearly worse than it was before an attack. */
export function hasFallen({ held, last, before }) {
  return before !== null && last.accuracy < FALLEN * held.curve[before.round]?.accuracy;
}

/**
 * The digit with the lowest accuracy in a round, {digit, share}; null if the model was
 * not evaluated.
 */
export function weakestOf({ by_label: shares }) {
  const share = Math.min(...shares);
  return shares.length ? { digit: shares.indexOf(share), share } : null;
}

/**
 * The digits that dominate a client's data, in ascending order; none if the data is evenly spread.
 */
export function mainDigits(labels) {
  const all = labels.reduce((sum, count) => sum + count, 0);
  return labels.flatMap((count, digit) => (count > 0.24 * all ? [digit] : []));
}
