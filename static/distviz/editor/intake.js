// Sorts what the user brings into the texts of a configuration, one log, and what is left out.

import { t } from "../lib/text.js";
import { LEFT_OUT, isNamedLikeLog } from "../lib/folder.js";
import { base64 } from "../lib/packed_json.js";
import { MAX_BYTES, MAX_FILES } from "./limits.js";

const HEAD_BYTES = 16 << 10;
const NAMES_LISTED = 4;
const ARCHIVE = /\.(zip|tar|tgz|tar\.\w+|7z|rar)$/i;
const UNRELATED = new RegExp(
  String.raw`\.(md|rst|html?|css|[cm]?[jt]sx?|py|go|rb|php|java|sh|sql|svg|lock|bak|orig|swp|env)$` +
    String.raw`|~$|(^|/)(README|LICENSE|Makefile|Dockerfile)[^/]*$|passwd`,
  "i",
);
const PRIVATE_KEY = /^-----BEGIN [A-Z ]*PRIVATE KEY-----/;
const LOG_LINE = /\d\d:\d\d:\d\d|\b1\d{9}(\b|\d{3})/;
const CHINESE_WORD = /(?<![a-z\p{sc=Han}])\p{sc=Han}{2}/iu;
const MAIN_FILE = /(^|\/)(nginx\.conf|haproxy\.cfg|envoy\.ya?ml|Caddyfile)$/;
const DEPLOYMENT = /^kind: *Deployment\b/m;
/** Only for the tab's label and the patch: the importer goes by the content. */
const PASTED_NAMES = [
  [/^apiVersion:/m, "manifests.yaml"],
  [/^[\s{"-]*(static_?resources|load_?assignment|lb_?policy)"?\s*:/im, "envoy.yaml"],
  [/^\s*\[+(http|tcp)\b/m, "dynamic.toml"],
  [/\bloadBalancer\b/i, "dynamic.yml"],
  [/^[ \t]*(reverse_proxy|php_fastcgi)\s/m, "Caddyfile"],
  [/^[ \t]*(defaults|(frontend|backend|listen)[ \t]+[^\s;]+)[ \t]*\r?$/m, "haproxy.cfg"],
  [/^/, "nginx.conf"],
];

/**
 * chosen: [{path, file}]; the path of pasted text is empty.
 * Resolves to {brought: see draft.js, log: a File or null, problems: sentences on what was left out}.
 */
export async function sortFiles(chosen) {
  const wanted = removeTopFolder(chosen).filter(({ path }) => !LEFT_OUT.test(path));
  const candidates = wanted.filter(({ path }) => wanted.length === 1 || !UNRELATED.test(path));
  if (candidates.length > MAX_FILES) {
    const problem = t("That is more than {count} files. Choose only the proxy's folder.", {
      count: MAX_FILES,
    });
    return { brought: {}, log: null, problems: [problem] };
  }
  const all = await Promise.all(candidates.map(readFile));
  const texts = all.filter(({ kind }) => kind === "text").sort(compareTexts);
  const [log, ...otherLogs] = all.filter(({ kind }) => kind === "log").sort(compareLogs);
  const problems = describeLeftOut(all, otherLogs);
  if (texts.length === 0 && !log && problems.length === 0)
    problems.push(t("None of these files is a proxy's configuration or an access log."));
  return {
    brought: Object.fromEntries(texts.map(({ path, kind: _kind, ...file }) => [path, file])),
    log: log ? new File([log.content], log.path.split("/").at(-1)) : null,
    problems,
  };
}

/** Resolves to the text at the start of a file, which may be gzipped. */
export async function readHead(file) {
  const decodeHead = (content) => decode(content, { stream: true }).text; // it may end in a character
  if (!(await isGzipped(file))) return decodeHead(await file.slice(0, HEAD_BYTES).arrayBuffer());
  const reader = file.stream().pipeThrough(new DecompressionStream("gzip")).getReader();
  const { value = new Uint8Array() } = await reader.read();
  reader.cancel().catch(() => {}); // damage further on is for the importer to report
  return decodeHead(value.slice(0, HEAD_BYTES));
}

export async function isGzipped(file) {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  return first === 0x1f && second === 0x8b;
}

/** Most lines of a log have a time. */
export function isLogText(text) {
  const head = text.slice(0, HEAD_BYTES).split("\n");
  const lines = head.filter((line) => line.trim() && !line.trim().startsWith("#"));
  const timed = lines.filter((line) => LOG_LINE.test(line) && !line.trim().endsWith(";"));
  return timed.length > 1 && timed.length > 0.6 * lines.length;
}

function removeTopFolder(chosen) {
  const top = chosen[0]?.path.match(/^[^/]*\//)?.[0];
  if (!top || !chosen.every(({ path }) => path.startsWith(top))) return chosen;
  return chosen.map(({ path, file }) => ({ path: path.slice(top.length), file }));
}

/** kind: "text", "log", "empty", or the reason to leave it out. */
async function readFile({ path, file }) {
  if (ARCHIVE.test(path)) return { path, kind: "archive" };
  try {
    const head = await readHead(file);
    if (isNamedLikeLog({ path }) || isLogText(head)) {
      // A copy: the browser refuses to read a file that has grown since it was chosen.
      const content = await file.arrayBuffer();
      return { path: path || "access.log", kind: file.size ? "log" : "empty", content };
    }
    if (head.includes("\u0000") || (await isGzipped(file))) return { path, kind: "binary" };
    if (PRIVATE_KEY.test(head) || (!path && !head.trim())) return { path, kind: "empty" };
    if (file.size > MAX_BYTES) return { path, kind: "large" };
    const decoded = decode(await file.arrayBuffer());
    const name = path || PASTED_NAMES.find(([sign]) => sign.test(decoded.text))[1];
    return { path: name, kind: "text", ...decoded };
  } catch (error) {
    if (!(error instanceof DOMException || error instanceof TypeError)) throw error;
    return { path, kind: "unreadable" };
  }
}

/**
 * {text, encoding, content}. UTF-16 is recognised by its BOM or its zero bytes, and invalid UTF-8 is
 * read as a code page. Only then is there `content`, the bytes in Base64: decoders differ in the rare
 * characters of a code page. Throws a TypeError for invalid UTF-16.
 */
function decode(content, options) {
  const bytes = new Uint8Array(content);
  const startsWith = (test) => bytes.length > 3 && test(...bytes.subarray(0, 4));
  const read = (encoding) => {
    const decoder = new TextDecoder(encoding, { fatal: true, ignoreBOM: true });
    return { text: decoder.decode(bytes, options), encoding };
  };
  const readIfValid = (encoding) => {
    try {
      return read(encoding);
    } catch {
      return null;
    }
  };
  if (startsWith((a, b, c, d) => (a === 0xff && b === 0xfe) || (a && !b && c && !d)))
    return read("utf-16le");
  if (startsWith((a, b, c, d) => (a === 0xfe && b === 0xff) || (!a && b && !c && d)))
    return read("utf-16be");
  const unicode = readIfValid("utf-8");
  if (unicode) return unicode;
  const chinese = readIfValid("gb18030");
  const isChinese = chinese && CHINESE_WORD.test(chinese.text); // "é" and a letter are valid too
  return { ...(isChinese ? chinese : read("windows-1252")), content: base64(bytes) };
}

/** The main file or a Deployment first, then those that name servers. */
function compareTexts(a, b) {
  const rank = ({ path, text }) =>
    MAIN_FILE.test(path) || DEPLOYMENT.test(text)
      ? 0
      : /upstream|backend|_pass\s|proxy|loadBalancer/.test(text)
        ? 1
        : 2;
  return rank(a) - rank(b) || a.path.localeCompare(b.path);
}

/** Error logs last. By name, access.log comes before its rotated copies. */
function compareLogs(a, b) {
  const rank = ({ path }) => (/error[^/]*$/i.test(path) ? 2 : /access/i.test(path) ? 0 : 1);
  return rank(a) - rank(b) || a.path.localeCompare(b.path);
}

function describeLeftOut(all, otherLogs) {
  const having = (wanted) => all.filter(({ kind }) => kind === wanted);
  const groups = [
    [having("archive"), (names) => t("Unpack {names}, and add the folder.", { names })],
    [having("binary"), (names) => t("Left out, not text: {names}.", { names })],
    [having("large"), (names) => t("Left out, too large for a configuration: {names}.", { names })],
    [having("unreadable"), (names) => t("Left out, cannot be read: {names}.", { names })],
    [otherLogs, (names) => t("Only one log is used. Left out: {names}.", { names })],
  ];
  return groups.filter(([some]) => some.length > 0).map(([some, say]) => say(listNames(some)));
}

function listNames(some) {
  const names = some.slice(0, NAMES_LISTED).map(({ path }) => path || t("the pasted text"));
  return [...names, ...(some.length > NAMES_LISTED ? ["…"] : [])].join(", ");
}
