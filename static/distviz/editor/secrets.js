// Replaces the values of Kubernetes Secrets with placeholders. The text may have any error, so the
// rule is what stays: in a file with a Secret, the objects of other kinds, and what identifies the rest.

import { mapTexts } from "./texts.js";
import { readOutline } from "./yaml_outline.js";

/** These two also match JSON within a string, such as the last applied configuration. */
const SECRET_KIND = /\bkind[\\"'\s]*:[\\"'\s]*(?:[&!]\S+\s+)?Secret(?:List)?\b/i;
const VALUES_KEY = /\b(?:data|stringData|secretGenerator)[\\"' \t]*:/;
const MANIFEST_KEY =
  /^[ \t{["'#-]*(?:apiVersion["' \t]*:["' \t]*v1|(?:kind|stringData|secretGenerator)["' \t]*:)/m;
const COMMENT_LINE = /^[ \t]*#.*$/gm;
const HOLDERS = ["data", "stringData", "secretGenerator", "items", "objects"];
const IDENTITY = /^\/(?:apiVersion|kind|type|immutable|metadata\/(?:name|namespace))$/;
const WORD = /^(["']?)[\w./-]*\1$/;

/**
 * versions: a list of FILES. Every line keeps its number, and equal values get equal placeholders,
 * so that the same lines differ between the versions.
 */
export function hideSecrets(versions) {
  const numbers = new Map();
  const name = (value) => {
    if (!numbers.has(value)) numbers.set(value, numbers.size + 1);
    return `hidden-${numbers.get(value)}`;
  };
  // An edit may have damaged what shows that the file has a Secret.
  const paths = versions.flatMap((files) =>
    Object.keys(files).filter((path) => mayHaveSecret(files[path])),
  );
  const hide = (text, path) => (paths.includes(path) ? hideValues(text, name) : text);
  return versions.map((files) => mapTexts(files, hide));
}

function mayHaveSecret(text) {
  return SECRET_KIND.test(text) || (MANIFEST_KEY.test(text) && VALUES_KEY.test(text));
}

function hideValues(text, name) {
  const outline = readOutline(text);
  const places = mapPlaces(text, outline);
  const comments = outline.scalars.filter(({ style }) => style === "comment");
  const isCommentedOut = comments.some(({ from, to }) => VALUES_KEY.test(text.slice(from, to)));
  let [hidden, position] = ["", 0];
  for (const { node, from, to, style } of outline.scalars) {
    const [value, place] = [text.slice(from, to), places.get(node)];
    const isIdentity = IDENTITY.test(place) && style !== "continued" && WORD.test(value);
    if (place === "other" ? !(isCommentedOut && style === "comment") : isIdentity) continue;
    const placeholder = name(value);
    const written = { comment: `# ${placeholder}`, quoted: `"${placeholder}"` }[style];
    hidden += text.slice(position, from) + (written ?? placeholder);
    position = to;
  }
  return hidden + text.slice(position);
}

/**
 * By NODE: "other" within an object of another kind. In any other object, "" for itself, the path of
 * its keys and of those of its metadata, and "deep" below them.
 */
function mapPlaces(text, outline) {
  const kinds = mapKinds(text, outline);
  const places = new Map();
  for (const node of outline.nodes) {
    const above = places.get(node.parent) ?? "";
    if (above === "other") places.set(node, above);
    else if (node.key === null && ["", "/items", "/objects"].includes(above))
      places.set(node, isOtherObject(text, node, kinds.get(node)) ? "other" : "");
    else if (["", "/metadata"].includes(above)) places.set(node, `${above}/${node.key}`);
    else places.set(node, "deep");
  }
  return places;
}

/** An error may have moved a Secret into the object above it, so all of its text is searched. */
function isOtherObject(text, node, kinds = []) {
  if (kinds.length === 0 || kinds.some((kind) => /^(Secret|(Secret)?List)$/i.test(kind)))
    return false;
  const own = text.slice(node.from, node.to).replace(COMMENT_LINE, "");
  if (!VALUES_KEY.test(own)) return true;
  const holders = node.children.map(({ key }) => key).filter((key) => HOLDERS.includes(key));
  const isConfigMap = kinds.join() === "ConfigMap" && holders.join() === "data";
  return !SECRET_KIND.test(own) && (holders.length === 0 || isConfigMap);
}

/** By NODE: the values of its keys `kind`. Two objects without `---` between them have two. */
function mapKinds(text, { scalars }) {
  const kinds = new Map();
  for (const { node, from, to, style } of scalars) {
    if (node.key !== "kind" || style === "comment") continue;
    if (!kinds.has(node.parent)) kinds.set(node.parent, []);
    kinds.get(node.parent).push(text.slice(from, to).replace(/["']/g, ""));
  }
  return kinds;
}
