// A program and its settings in a URL's fragment: `#code=<JSON, zlib-compressed, in base64url>`.
// A link is untrusted input.
// A PROGRAM is {source, test: the index of one of the exercise's tests, seed: null for a random
// one, flags: more of them}.

import { packJson, unpackJson } from "../lib/packed_json.js";
import { t } from "../lib/text.js";

export const MAX_SOURCE = 100_000;
export const MAX_FLAGS = 200;
const MAX_LINK = 50_000;
const MAX_JSON_BYTES = 4 * MAX_SOURCE;
const FORMAT = "distviz-code/1";

/** The PROGRAM in `value`, or null if it is none. */
export function asProgram(value) {
  const { source, test, seed, flags } = value ?? {};
  const isCount = (number) => Number.isSafeInteger(number) && number >= 0;
  const isText = (text, most) => typeof text === "string" && text.length <= most;
  const isValid =
    isText(source, MAX_SOURCE) &&
    isText(flags, MAX_FLAGS) &&
    isCount(test) &&
    (seed === null || isCount(seed));
  return isValid ? { source, test, seed, flags } : null;
}

/** The URL of `page` with the program. Rejects with a sentence if it is too long. */
export async function linkTo(page, program) {
  const text = await packJson({ format: FORMAT, ...asProgram(program) }, MAX_JSON_BYTES);
  if (text === null || text.length > MAX_LINK)
    throw new Error(t("This program is too long for a link. Download it instead."));
  return new URL(`${page}#code=${text}`, location.href).href;
}

/**
 * Calls `show({program})` or `show({error})` for the link in the fragment, and for each later one.
 */
export function followLinks(show) {
  const read = async () => {
    const [fragment, text] = location.hash.match(/^#code=([\w-]*)/) ?? [];
    if (!fragment) return;
    for (const translation of document.querySelectorAll("a[hreflang]")) translation.hash = fragment;
    const program = text.length <= MAX_LINK && (await decoded(text).catch(() => null));
    show(
      program
        ? { program }
        : {
            error: t(
              "The code in this link is damaged or too long. Check that all of the link was copied.",
            ),
          },
    );
  };
  addEventListener("hashchange", read);
  return read();
}

async function decoded(text) {
  const value = await unpackJson(text, MAX_JSON_BYTES);
  return value.format === FORMAT ? asProgram(value) : null;
}
