// Values of fields in one line: "3.1 (proposer-1)" for a ballot, "x 5" for a register.

import { t } from "../lib/text.js";
import { isBallot } from "../trace/hue.js";
import { fieldNumber, partOf } from "./times.js";
import { plainWord } from "./field_labels.js";

const LONGEST = 120;
const PARTS_AT_MOST = 12;

/** "acceptor-12" is "a12" where room is scarce; what does not look like a node's id stays as it is. */
export function shortId(id) {
  const parts = /^([a-z_]+)-(\d+)$/.exec(id);
  return parts ? parts[1].split("_").map((word) => word[0]).join("") + parts[2] : id;
}

/** "3.1" for round 3 of proposer-1, so that ballots are ordered as they read. */
export function ballotText({ number, node }) {
  return node ? `${number}.${String(node).replace(/^[a-z_]+-(?=\d+$)/, "")}` : String(number);
}

function isId(name) {
  return shortId(name) !== name;
}

/** The name of a field, in words; of one that holds a time, without its unit. */
export function fieldWords(name) {
  return plainWord(name.replace(/_ns$/, ""));
}

/** A key of a record: the id of a node as it is, the name of a field in words. */
export function keyWords(key) {
  return isId(key) ? key : fieldWords(key);
}

/** A value as it is shown in one line; `name`: of the field that holds it. */
export function valueText(value, name = "") {
  if (value === null || value === undefined) return "–";
  if (typeof value === "boolean") return value ? t("yes") : t("no");
  if (typeof value === "number") return fieldNumber(value, name);
  if (typeof value === "string") return value === "" ? "–" : stringText(value);
  return cut(Array.isArray(value) ? listText(value, name) : recordText(value, name));
}

/** A string that looks like a decimal, such as the value "0.452" of client-0's write number 452, is quoted. */
export function stringText(text) {
  return /^\d+\.\d+$/.test(text) ? `“${text}”` : text;
}

function listText(list, name) {
  const simple = list.every((one) => one === null || typeof one !== "object");
  return list.length ? parts(list, (one) => valueText(one, name), simple ? " " : ", ") : "–";
}

function recordText(record, of) {
  const entries = Object.entries(record);
  if (!entries.length) return "–";
  if (isBallot(record)) return record.node ? `${ballotText(record)} (${record.node})` : ballotText(record);
  return parts(entries.filter(([name, value]) => value !== null || isId(name)), ([name, value]) => (value === true || value === null ? name : `${keyWords(name)}${/^\d/.test(name) ? ":" : ""} ${valueText(value, partOf(of, name))}`), ", ");
}

/** The first of `list` as texts; what nobody could read is not made. */
function parts(list, textOf, between) {
  return list.slice(0, PARTS_AT_MOST).map(textOf).join(between) + (list.length > PARTS_AT_MOST ? "…" : "");
}

function cut(text) {
  return text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text;
}

/** Whether two values of fields are the same. */
export function same(a, b) {
  if (a === b) return true;
  if (a === null || b === null || typeof a !== "object" || typeof b !== "object") return false;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) => key in b && same(a[key], b[key]));
}
