// Who talks with whom: the pairs of roles between which a message was sent in what is held of a Run.

/** A kind of message counts as recent for one to two such parts of the run. */
const PARTS = 20;

/** Collects pairs of roles from Segments as they come. */
export class Talk {
  constructor(trace) {
    this.trace = trace;
    this.seen = new Set();
    this.pairs = new Set();
    /** The number of a kind of message -> for each part of the run, when the first one in it was sent. */
    this.firsts = new Map();
  }

  /** Look at the Segments that came since the last time. Returns true where a new pair was found. */
  update() {
    const before = this.pairs.size;
    for (const segment of this.trace.segments()) {
      if (this.seen.has(segment.number) || !segment.tables.messages) continue;
      this.seen.add(segment.number);
      this.#take(segment);
    }
    return this.pairs.size > before;
  }

  #take({ keyframe, tables: { messages, joined } }) {
    const roles = [...keyframe.nodes, ...(joined ?? []).map(({ node }) => node)].map(({ role }) => role);
    for (let row = 0; row < messages.id.length; row += 1) {
      const [src, dst] = [roles[messages.src[row]], roles[messages.dst[row]]];
      if (messages.src[row] !== messages.dst[row]) this.#note(messages.kind[row], messages.sent_ns[row]);
      if (src && dst && messages.src[row] !== messages.dst[row]) this.pairs.add(src < dst ? `${src} ${dst}` : `${dst} ${src}`);
    }
  }

  #note(kind, sent_ns) {
    if (!this.firsts.has(kind)) this.firsts.set(kind, []);
    const [firsts, part] = [this.firsts.get(kind), this.#partOf(sent_ns)];
    if (!(firsts[part] <= sent_ns)) firsts[part] = sent_ns;
  }

  #partOf(t_ns) {
    return Math.floor((t_ns / this.trace.duration_ns) * PARTS);
  }

  /** The kinds of messages that were sent shortly before `t_ns`, by their number. */
  recentKinds(t_ns) {
    const part = this.#partOf(t_ns);
    return [...this.firsts].filter(([, firsts]) => firsts[part] <= t_ns || firsts[part - 1] <= t_ns).map(([kind]) => kind).sort((a, b) => a - b);
  }

  /** Whether nodes of these two roles talk with each other. */
  has(a, b) {
    return this.pairs.has(a < b ? `${a} ${b}` : `${b} ${a}`);
  }
}
