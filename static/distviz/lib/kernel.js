// Selects code by kernel ("actors": nodes that exchange messages; "traffic": requests through
// queues) and by system.

const systemParts = new Map();

/** Whichever of {actors, traffic} belongs to a SYSTEM or a CARD. */
export function byKernel(system, { actors, traffic }) {
  return system?.kernel === "actors" ? actors : traffic;
}

/**
 * Registers the exports of systems/<system>/<part>.js. main.js loads the parts that the page names
 * before it starts the page.
 */
export function addSystemPart(system, part, exports) {
  systemParts.set(`${system}/${part}`, exports);
}

/** The exports of a system's "thumbnail" or "editor"; empty if the system has none. */
export function systemPart(system, part) {
  return systemParts.get(`${system}/${part}`) ?? {};
}
