// The nesting of a YAML or JSON text, and where its values are. It accepts any text, since a file
// may be shared while it has an error.
//
// A NODE is a document, an item of a list, or a key with its value:
//   {parent, key: null unless it is one, children, from, to, indent, hasValue}.
// A SCALAR is a value, a further line of one, or a comment: {node, from, to, style}.
// Its style is "comment", "continued", "quoted" for a whole string within brackets, or "plain".

const QUOTED = String.raw`"(?:[^"\\\n]|\\.)*"|'(?:[^'\n]|'')*'(?!')`;
const BOUNDARY = /(?:---|\.\.\.)(?=\s|$)/y;
const SPACE = /[^\S\n]*/y;
const DASH = /-(?=\s|$)(?:[ \t]+&\S+)?/y;
const COMMENT = /#.*/sy;
/** Only the forms that Kubernetes uses, since keys are not hidden. Managed fields have a prefix. */
const BLOCK_KEY = /(["']?)([\w./-]+|[fk]:\S+)\1[ \t]*:(?=\s|$)/y;
const BLOCK_HEADER = /[|>][+\-\d]{0,2}(?=\s*$|\s+#)/y;
const BLOCK_VALUE = new RegExp(String.raw`(?:${QUOTED}|[^\s"']\S*)(?=\s+#)|.*\S`, "sy");
const FLOW_OPENING = /[{[]/y;
const FLOW_CLOSING = /[}\]]/y;
const FLOW_KEY = /(["'])([\w./-]+)\1[ \t]*:|([\w./-]+)[ \t]*:(?=[\s{[]|$)/y;
const FLOW_QUOTED = new RegExp(QUOTED, "y");
const FLOW_PLAIN = /[^\s,{}[\]]+(?:[ \t]+[^\s,{}[\]#]+)*/y;
const OPEN_STRING = /["'].*/sy;
const STRING_ENDS = { '"': /(?:[^"\\]|\\.)*"/sy, "'": /(?:[^']|'')*'(?!')/y };
const REST = /.*\S/sy;
const FLOW_SEPARATOR = /,|:/y;

/** {nodes, scalars}, both in the order of the text. */
export function readOutline(text) {
  const outline = new Outline();
  for (const line of text.split("\n")) outline.readLine(line);
  return outline.finish();
}

class Outline {
  #nodes = [];
  #scalars = [];
  #node = null;
  /** For each open bracket, the NODE that holds its entries. */
  #brackets = [];
  /** That of a string within brackets which continues on the next line. */
  #quote = "";
  #line = "";
  #lineStart = 0;
  #column = 0;

  constructor() {
    this.#open(null, -1);
  }

  readLine(line) {
    this.#line = line;
    this.#column = 0;
    if (this.#take(BOUNDARY)) {
      this.#closeWhile(() => true);
      this.#brackets = [];
      this.#quote = "";
      this.#open(null, -1);
    }
    this.#take(SPACE);
    if (this.#quote) this.#continueString();
    else if (this.#brackets.length === 0 && this.#hasMore()) this.#readBlock();
    while (this.#hasMore()) this.#readFlow();
    this.#lineStart += line.length + 1;
  }

  finish() {
    this.#closeWhile(() => true);
    return { nodes: this.#nodes, scalars: this.#scalars };
  }

  #readBlock() {
    if (this.#node.hasValue && this.#column > this.#node.indent)
      return this.#takeScalar(REST, "continued");
    if (this.#takeScalar(COMMENT, "comment")) return;
    // A list may have the indentation of its key, so a dash counts as half a column further in.
    for (let start = this.#column; this.#take(DASH); start = this.#column)
      this.#openBlock(null, start + 0.5);
    const start = this.#column;
    const key = this.#take(BLOCK_KEY);
    if (key) this.#openBlock(key[2], start);
    else this.#closeWhile(({ indent }) => indent >= start);
    if (this.#take(FLOW_OPENING)) return this.#openBracket();
    if (!this.#hasMore() || this.#takeScalar(COMMENT, "comment")) return;
    if (!this.#take(BLOCK_HEADER)) this.#takeScalar(BLOCK_VALUE, "plain");
    // After a stray line, the keys below it still count.
    this.#node.hasValue = this.#node.from >= this.#lineStart && this.#node.parent !== null;
  }

  #readFlow() {
    const holder = this.#brackets.at(-1) ?? this.#node;
    const key = this.#take(FLOW_KEY);
    if (key) {
      this.#closeWhile((node) => node !== holder);
      this.#open(key[2] ?? key[3], Infinity);
    } else if (this.#take(FLOW_OPENING)) this.#openBracket();
    else if (this.#take(FLOW_CLOSING)) {
      this.#brackets.pop();
      this.#closeWhile((node) => node !== holder);
      this.#closeWhile((node) => node === holder && node.indent === Infinity);
    } else if (!this.#take(FLOW_SEPARATOR)) this.#readFlowScalar();
  }

  #readFlowScalar() {
    if (this.#takeScalar(COMMENT, "comment") || this.#takeScalar(FLOW_QUOTED, "quoted")) return;
    this.#quote = this.#takeScalar(OPEN_STRING, "plain")?.[0][0] ?? "";
    if (!this.#quote) this.#takeScalar(FLOW_PLAIN, "plain");
  }

  #continueString() {
    if (this.#takeScalar(STRING_ENDS[this.#quote], "continued")) this.#quote = "";
    else this.#takeScalar(REST, "continued");
  }

  /** The entries belong to the key before the bracket, or else to a new item. */
  #openBracket() {
    if (this.#node.key === null || this.#node === this.#brackets.at(-1)) this.#open(null, Infinity);
    this.#brackets.push(this.#node);
  }

  #openBlock(key, indent) {
    this.#closeWhile((node) => node.indent >= indent);
    this.#open(key, indent);
  }

  #open(key, indent) {
    const [parent, from] = [this.#node, this.#lineStart + this.#column];
    this.#node = { parent, key, children: [], from, to: from, indent, hasValue: false };
    parent?.children.push(this.#node);
    this.#nodes.push(this.#node);
  }

  #closeWhile(test) {
    while (this.#node && test(this.#node)) {
      this.#node.to = this.#lineStart + this.#column;
      this.#node = this.#node.parent;
    }
  }

  #takeScalar(pattern, style) {
    const from = this.#lineStart + this.#column;
    const found = this.#take(pattern);
    if (found) this.#scalars.push({ node: this.#node, from, to: from + found[0].length, style });
    return found;
  }

  /** Moves past the match, if there is one, and the spaces after it. */
  #take(pattern) {
    pattern.lastIndex = this.#column;
    const found = pattern.exec(this.#line);
    if (!found) return null;
    SPACE.lastIndex = this.#column + found[0].length;
    SPACE.exec(this.#line);
    this.#column = SPACE.lastIndex;
    return found;
  }

  #hasMore() {
    return this.#column < this.#line.length;
  }
}
