// The shape of each kind of message.
// It follows from the system's declaration alone, so it is the same in every run.

import { FAMILY_COUNT, OUTLINE_COUNT } from "./message.js";

/** Replies whose names do not contain that of their request. */
const REQUESTS = new Map(
  Object.entries({
    promise: "prepare",
    pong: "ping",
    response: "request",
    reply: "request",
    answer: "request",
    voted: "request_vote",
    phase1b: "phase1a",
    phase2b: "phase2a",
    pre_ack: "pre_commit",
    handed_off: "handoff",
  }),
);
const REPLY = /_(reply|response|ack|ok|res)$/;
/** Maelstrom's own requests. */
const WORKLOADS = [
  "init",
  "topology",
  "broadcast",
  "read",
  "write",
  "cas",
  "txn",
  "add",
  "generate",
  "echo",
  "send",
  "poll",
];

const cached = new WeakMap();

/**
 * The shape (see message.js) of each of `system.messages`.
 * A request is filled, and its reply is the same outline, hollow.
 */
export function shapesOf({ key, messages = [] }) {
  if (cached.get(messages)?.length !== messages.length) {
    const names = messages.map(({ title }) =>
      title.replace(/(?<=[a-z\d])(?=[A-Z])/g, "_").toLowerCase(),
    );
    cached.set(messages, key === "maelstrom" ? byName(names) : byDeclaration(names));
  }
  return cached.get(messages);
}

function byDeclaration(names) {
  const shapes = [];
  const open = new Map(); // name -> shape, of the requests that have no reply yet
  let families = 0;
  for (const name of names) {
    const stem = name.replace(REPLY, "");
    const request = [
      REQUESTS.get(name),
      `request_${name}`,
      `${stem}_request`,
      stem,
      ...[/d$/, /ed$/, /.ed$/].map((past) => name.replace(past, "")),
    ].find((other) => other !== name && open.has(other));
    if (request) shapes.push(open.get(request) + 1);
    else shapes.push(2 * (families++ % FAMILY_COUNT));
    if (request) open.delete(request);
    else open.set(name, shapes.at(-1));
  }
  return shapes;
}

/**
 * A program declares nothing, and its kinds are listed as they appear.
 * Only names with the same hash depend on that order.
 */
function byName(names) {
  const families = new Map(WORKLOADS.map((name, family) => [name, family]));
  const others = FAMILY_COUNT - OUTLINE_COUNT;
  return names.map((name) => {
    const stem = name.replace(REPLY, "");
    if (!families.has(stem)) {
      const hash = [...stem].reduce((sum, letter) => (sum * 31 + letter.codePointAt(0)) % 65521, 0);
      const places = Array.from(
        { length: others },
        (_, step) => OUTLINE_COUNT + ((hash + step) % others),
      );
      families.set(
        stem,
        places.find((place) => ![...families.values()].includes(place)) ?? places[0],
      );
    }
    return 2 * families.get(stem) + Number(stem !== name);
  });
}
