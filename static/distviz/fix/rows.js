// Which rows of the table belong to which fix.
// With several pools, a row's key is that of its pool, followed for a fix by a dot and the fix's key.

/** The fixes, and then the alternative. */
export function listChoices({ fixes, alternative }) {
  return alternative ? [...fixes, alternative] : fixes;
}

/** The fix that the row with this key shows, if any. */
export function findFix(result, rowKey) {
  return listChoices(result).find(({ key }) => key === rowKey.split(".").at(-1));
}

/** One row, or one for each pool that `fix` changes. A pool that needs no servers keeps its settings. */
export function listRowsOf({ subject, rows }, fix) {
  if (subject !== "pools") return rows.filter(({ key }) => key === fix.key);
  const byKey = new Map(rows.map((row) => [row.key, row]));
  return Object.keys(fix.config)
    .map((pool) => byKey.get(`${pool}.${fix.key}`) ?? byKey.get(`${pool}.settings`))
    .filter(Boolean);
}

/**
 * {row, test, pool}: the keys of the cell that shows `fix` before and after, and the name of its
 * pool if there are several. That is the selected pool, if the fix changes it.
 */
export function chooseWatched(result, fix, view) {
  const focus = fix.focus || result.tests[0].key;
  if (result.subject !== "pools") return { row: fix.key, test: focus };
  const rows = listRowsOf(result, fix);
  const row = rows.find(({ key }) => readPool(key) === readPool(view.row)) ?? rows[0];
  const before = result.rows.find(({ key }) => key === readPool(row.key));
  const improved = result.tests.filter(
    (_test, index) => row.cells[index].state === "pass" && before.cells[index].state !== "pass",
  );
  const test = row === rows[0] ? focus : (improved[0] ?? result.tests[0]).key;
  return { row: row.key, test, pool: before.title };
}

function readPool(rowKey) {
  return rowKey.split(".")[0];
}
