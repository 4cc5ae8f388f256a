// The picture and the facts on the card of a load balancer scenario.

export { facts } from "./facts_traffic.js";
export { Sketch } from "./thumbnail_traffic.js";
