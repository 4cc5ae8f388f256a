// Operations on the texts of a configuration. FILES is {path: text}. A text is as the editor shows
// it, without CR or BOM.

/** Quoted strings and escapes come first, because a # in them starts no comment. */
const STRING_OR_COMMENT = /"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|\\.|((?:^|[ \t]+|(?<=[;{}]))#.*)/gm;
/** `nginx -T` separates its files with these. */
const FILE_MARK = /^# configuration file .*:$/;

/** A file's text as the editor shows it. */
export function toPlain(text) {
  return text.replace(/^\ufeff/, "").replace(/\r\n?/g, "\n");
}

/** The paths whose text differs between two FILES. */
export function listChangedPaths(before, after) {
  return Object.keys({ ...after, ...before }).filter((path) => before[path] !== after[path]);
}

/** Lines that have only a comment are dropped. */
export function removeComments(text) {
  const strip = (line) =>
    FILE_MARK.test(line)
      ? line
      : line.replace(STRING_OR_COMMENT, (match, comment) => (comment ? "" : match));
  const lines = text
    .split("\n")
    .flatMap((line) => (line.trim() && !strip(line).trim() ? [] : [strip(line)]));
  return lines.join("\n");
}

export function mapTexts(files, change) {
  return Object.fromEntries(
    Object.entries(files).map(([path, text]) => [path, change(text, path)]),
  );
}
