// Applies the diffs that a trace stores for list and object fields.
// simulator/engine/tracing/field_diff.py creates them.

/**
 * Expands the diffs in an actor system's field changes and disk writes to whole values, in place.
 * The values share structure.
 */
export function writeOut(keyframe, { changes = [], disk = [], joined = [] }) {
  const nodes = [...(keyframe.nodes ?? []), ...joined.map(({ node }) => node)];
  const now = new Map(
    nodes.map(({ id, fields, durable }) => [
      id,
      { fields: { ...fields }, durable: { ...durable } },
    ]),
  );
  for (const row of changes) {
    const fields = now.get(row.node)?.fields;
    if (row.edit) row.value = edited(fields[row.field], row.edit);
    if (fields) fields[row.field] = row.value;
  }
  for (const row of disk) {
    const held = now.get(row.node);
    for (const [name, edit] of Object.entries(row.edits ?? {}))
      row.fields[name] = edited(held.durable[name], edit);
    if (held) held.durable = row.wiped ? {} : Object.assign(held.durable, row.fields);
  }
}

/**
 * Applies a diff without modifying `value`.
 * A list's diff is a sequence of splices [index, delete count, inserted items].
 */
export function edited(value, edit) {
  if (Array.isArray(edit))
    return edit.reduce(
      (list, [place, count, came]) => [
        ...list.slice(0, place),
        ...came,
        ...list.slice(place + count),
      ],
      value,
    );
  const kept = Object.entries(value).filter(([key]) => !edit.gone.includes(key));
  const grew = Object.entries(edit.grew ?? {}).map(([key, inner]) => [
    key,
    edited(value[key], inner),
  ]);
  return { ...Object.fromEntries(kept), ...edit.came, ...Object.fromEntries(grew) };
}
