// Light highlighting for all five proxies: comments, strings, and the first word of a statement.

import * as cm from "../../vendor/codemirror.js";

const COMMENT = String.raw`(?<comment>(?<=^|[\s;{}])#.*)`;
const STRING = String.raw`(?<string>"(?:[^"\\]|\\.)*"|'[^']*')`;
const KEYWORD = String.raw`(?<keyword>\b(?<=^\s{0,80}(?:- )?|[;{] {1,4})[A-Za-z_][\w-]*(?=[\s;:]|$))`;

const MARKS = Object.fromEntries(
  ["comment", "string", "keyword"].map((name) => [
    name,
    cm.Decoration.mark({ class: `config-${name}` }),
  ]),
);
const matcher = new cm.MatchDecorator({
  regexp: new RegExp([COMMENT, STRING, KEYWORD].join("|"), "g"),
  decoration: ({ groups }) => MARKS[Object.keys(MARKS).find((name) => groups[name])],
});

export const highlighting = cm.ViewPlugin.define(
  (view) => ({
    decorations: matcher.createDeco(view),
    update(update) {
      this.decorations = matcher.updateDeco(update, this.decorations);
    },
  }),
  { decorations: (plugin) => plugin.decorations },
);
