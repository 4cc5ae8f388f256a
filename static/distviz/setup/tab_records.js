// Short lists of records that last as long as the browser's tab.

const MAX_RECORDS = 20;

/** The records in `place`, newest first. Each has an `id`. */
export function listRecords(place) {
  return JSON.parse(sessionStorage.getItem(place)) ?? [];
}

export function findRecord(place, id) {
  return listRecords(place).find((record) => record.id === id);
}

/** Stores `record` in place of the one with its id. The oldest ones make room for it. */
export function putRecord(place, record) {
  const others = listRecords(place).filter(({ id }) => id !== record.id);
  write(place, [record, ...others].slice(0, MAX_RECORDS));
}

export function removeRecord(place, id) {
  const others = listRecords(place).filter((record) => record.id !== id);
  write(place, others);
}

function write(place, records) {
  try {
    sessionStorage.setItem(place, JSON.stringify(records));
  } catch (error) {
    if (error.name !== "QuotaExceededError" || records.length <= 1) throw error;
    write(place, records.slice(0, -1));
  }
}
