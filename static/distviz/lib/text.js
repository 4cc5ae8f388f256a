// Visible texts, in the reader's language.

const HAN = /[\u4e00-\u9fff]/;
const UNSPACED = /[\u4e00-\u9fff“”（）]/; // needs no space beside a Chinese character

/** The text in the page's language, with {name} replaced from `values`. The first argument is
 *  always a literal, so that the catalogue test can find it. */
export function t(text, values = {}) {
  const translated = globalThis.django?.gettext ? globalThis.django.gettext(text) : text;
  return fill(translated, values);
}

/** The same for `count` things, with a text of its own for a single one. values.count: the number as it is shown. */
export function tn(one, many, count, values = {}) {
  const chosen = globalThis.django?.ngettext ? globalThis.django.ngettext(one, many, count) : count === 1 ? one : many;
  return fill(chosen, { count, ...values });
}

/** `pattern` with every {name} replaced by values[name]; unknown names stay as they are. Chinese sets a placeholder off with
 *  spaces, for Latin names and numbers; such a space is dropped where the value puts a Chinese character or punctuation next to it. */
export function fill(pattern, values) {
  return pattern.replace(/( ?)\{(\w+)\}( ?)/g, (whole, before, name, after, at) => {
    if (!(name in values)) return whole;
    const value = String(values[name]);
    const space = (text, outside, inside) => (text && HAN.test(outside ?? "") && UNSPACED.test(inside ?? "") ? "" : text);
    return space(before, pattern[at - 1], value[0]) + value + space(after, pattern[at + whole.length], value.at(-1));
  });
}
