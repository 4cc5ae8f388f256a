// The values that replicas hold of each key, and which of them are stale.

/** A Map from a replica's id to [{key, values: several if they are siblings, standing}], by key. `standing` compares it with the running
 *  replicas: "same", or "newest" or "stale" by the versions' tags, or "differs" where versions have no order. `complete`: whether every
 *  replica should have every key, so that a missing one is stale. `ordered`: false if tags do not tell which write came last. */
export function replicaKeys(nodes, complete, ordered = true) {
  const replicas = nodes.filter((node) => heldBy(node) !== null);
  const running = replicas.filter(({ state }) => state === "up" || state === "paused").map(heldBy);
  const all = [...new Set(running.flatMap(Object.keys))];
  return new Map(replicas.map((node) => {
    const store = heldBy(node);
    const keys = [...new Set([...Object.keys(store), ...(complete ? all : [])])].sort();
    return [node.id, keys.map((key) => {
      const others = running.filter((other) => complete || key in other).map((other) => other[key] ?? null);
      return { key, values: stateOf(store[key] ?? null), standing: standingOf(store[key] ?? null, others, ordered) };
    })];
  }));
}

function standingOf(state, others, ordered) {
  const text = JSON.stringify(stateOf(state));
  const different = others.filter((other) => JSON.stringify(stateOf(other)) !== text);
  if (!different.length) return "same";
  if (state === null) return "stale";
  if (different.some((other) => other !== null && !(ordered && other.tag && state.tag))) return "differs";
  return different.some((other) => other !== null && isLater(other.tag, state.tag)) ? "stale" : "newest";
}

function isLater(tag, than) {
  const part = ["counter", "by", "number"].find((name) => tag[name] !== than[name]);
  return part !== undefined && tag[part] > than[part];
}

/** The field `store` of a node, of one that is down what its disk holds of it; null of a node without. */
function heldBy({ state, fields, durable }) {
  const store = state === "down" || state === "removed" ? durable.store ?? (fields.store && {}) : fields.store;
  return store !== null && typeof store === "object" && !Array.isArray(store) ? store : null;
}

/** The values that a stored state stands for: of a version its value, of siblings each, of a counter the sum. */
function stateOf(state) {
  if (state === null || typeof state !== "object") return [state];
  if ("counts" in state) return [state.counts.reduce((sum, [, count]) => sum + count, 0)];
  if (Array.isArray(state.values)) return state.values.map((one) => (Array.isArray(one) ? one.at(-1) : one)).sort();
  return "value" in state ? [state.value] : [state];
}
