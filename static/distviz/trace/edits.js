// What changed about a field, where the Trace tells only that: of a list or an object. Twin of simulator/engine/field_diff.py.

/** Give every change and every write of an actor system its whole values, as if the Trace had told them. Values share their parts. */
export function writeOut(keyframe, { changes = [], disk = [], joined = [] }) {
  const nodes = [...(keyframe.nodes ?? []), ...joined.map(({ node }) => node)];
  const now = new Map(nodes.map(({ id, fields, durable }) => [id, { fields: { ...fields }, durable: { ...durable } }]));
  for (const row of changes) {
    const fields = now.get(row.node)?.fields;
    if (row.edit) row.value = edited(fields[row.field], row.edit);
    if (fields) fields[row.field] = row.value;
  }
  for (const row of disk) {
    const held = now.get(row.node);
    for (const [name, edit] of Object.entries(row.edits ?? {})) row.fields[name] = edited(held.durable[name], edit);
    if (held) held.durable = row.wiped ? {} : Object.assign(held.durable, row.fields);
  }
}

/** The value after an edit of `value`, which stays as it is. Of a list: [place, how many go, what comes], one after the other. */
export function edited(value, edit) {
  if (Array.isArray(edit)) return edit.reduce((list, [place, count, came]) => [...list.slice(0, place), ...came, ...list.slice(place + count)], value);
  const kept = Object.entries(value).filter(([key]) => !edit.gone.includes(key));
  const grew = Object.entries(edit.grew ?? {}).map(([key, inner]) => [key, edited(value[key], inner)]);
  return { ...Object.fromEntries(kept), ...edit.came, ...Object.fromEntries(grew) };
}
