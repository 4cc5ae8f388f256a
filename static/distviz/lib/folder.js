// Several files, or a folder, as one upload. They go in a tar archive, because a form keeps no
// paths, and a configuration includes its files by path.

const BLOCK_BYTES = 512;
const NAMES_LISTED = 3;
const LOG_NAME = /\.(log|csv|tsv|jsonl|ndjson)([.-]\d+)?(\.gz)?$|_log$/i;
/** No part of a configuration: hidden files, keys and certificates. They stay in the browser. */
export const LEFT_OUT = /(^|\/)(\.|node_modules(\/|$))|\.(key|pem|crt|p12|pfx)$/i;

/** The files of an input, as [{path, file}]. */
export function listChosen(files) {
  return [...files].map((file) => ({ path: file.webkitRelativePath || file.name, file }));
}

/** Resolves to the files of a drop, as [{path, file}], with those in its folders. */
export async function listDropped({ items, files }) {
  const entries = [...items].map((item) => item.webkitGetAsEntry()).filter(Boolean);
  if (!entries.some((entry) => entry.isDirectory)) return listChosen(files);
  return (await Promise.all(entries.map(listEntry))).flat();
}

export function isNamedLikeLog({ path }) {
  return LOG_NAME.test(path);
}

/** One File for these [{path, file}], or null if none of them can be part of a configuration. */
export function packFiles(all) {
  if (all.length === 1 && !all[0].path.includes("/")) return all[0].file;
  // the name of the chosen folder itself does not count
  const members = all.filter(({ path }) => !LEFT_OUT.test(path.replace(/^[^/]*\//, "")));
  if (members.length === 0) return null;
  const parts = members.flatMap(({ path, file }) => writeMember(path.replace(/^\.+/, ""), file));
  return new File([...parts, new Uint8Array(2 * BLOCK_BYTES)], nameFiles(members));
}

/** The name of their folder, or the first few of their own. */
export function nameFiles(all) {
  const tops = [...new Set(all.map(({ path }) => path.split("/")[0]))];
  return [...tops.slice(0, NAMES_LISTED), ...(tops.length > NAMES_LISTED ? ["…"] : [])].join(", ");
}

async function listEntry(entry) {
  if (entry.isFile) {
    // a broken link cannot be read, and the server reports it if it is included
    const file = await new Promise((done) => entry.file(done, () => done(null)));
    return file ? [{ path: entry.fullPath.slice(1), file }] : [];
  }
  const reader = entry.createReader();
  const readSome = () => new Promise((done) => reader.readEntries(done, () => done([])));
  const children = [];
  for (let some = await readSome(); some.length > 0; some = await readSome())
    children.push(...some.filter(({ name }) => !LEFT_OUT.test(name)));
  return (await Promise.all(children.map(listEntry))).flat();
}

/** GNU tar's entry "L" holds a path of any length for the entry after it. */
function writeMember(path, file) {
  return [...writeEntry("L", new Blob([path, "\u0000"])), ...writeEntry("0", file)];
}

function writeEntry(type, content) {
  const header = new Uint8Array(BLOCK_BYTES);
  const write = (offset, text) => header.set(new TextEncoder().encode(text), offset);
  const octal = (value, digits) => value.toString(8).padStart(digits, "0");
  write(0, "entry");
  write(124, octal(content.size, 11));
  write(148, " ".repeat(8)); // the checksum counts its own field as spaces
  write(156, type);
  write(257, "ustar  ");
  const checksum = header.reduce((sum, byte) => sum + byte, 0);
  write(148, `${octal(checksum, 6)}\u0000`);
  const paddingBytes = (BLOCK_BYTES - (content.size % BLOCK_BYTES)) % BLOCK_BYTES;
  return [header, content, new Uint8Array(paddingBytes)];
}
