// The stage of single-decree Paxos: its picture, and a status line about the value, quorums and
// duelling proposers.

import { listed, number } from "../../lib/format.js";
import { DEGRADED, HEALTHY, OUTAGE, finding, named } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { noQuorum } from "../consensus/quorum.js";
import { ACTIVE, isDuelling, quorumsOf } from "./progress.js";

export { Picture } from "./picture.js";

function findings({ frame: { nodes, cut }, run: { config }, service, faults }) {
  const active = nodes.filter(
    ({ role, state, fields }) =>
      role === "proposer" && state === "up" && ACTIVE.includes(fields.phase),
  );
  const values = new Set(
    nodes
      .map(({ fields }) => fields.learned)
      .filter((value) => value !== null && value !== undefined),
  );
  if (values.size > 0) {
    const waiting = service.length > 0 && active.length > 0;
    return [
      waiting &&
        finding(
          DEGRADED,
          tn(
            "{nodes} has not learned the chosen value",
            "{nodes} have not learned the chosen value",
            active.length,
            { nodes: named(active) },
          ),
        ),
      ...faults,
      finding(HEALTHY, t("the value {value} is chosen", { value: listed([...values]) })),
    ];
  }
  const stuck = active.length > 0 && (blocked(active, nodes, cut, config) ?? duel(active));
  return [
    stuck,
    ...(stuck ? [] : service),
    ...faults,
    finding(HEALTHY, t("no value has been learned yet")),
  ];
}

/** Each phase has its own quorum: a proposer that has its promises needs only that of phase 2. */
function blocked(active, nodes, cut, config) {
  const acceptors = nodes.filter(({ role }) => role === "acceptor");
  const [first, second] = quorumsOf(acceptors.length, config);
  const each = active.map((node) =>
    noQuorum(
      [node],
      acceptors,
      node.fields.phase === "accepting" ? second : Math.max(first, second),
      cut,
    ),
  );
  return each.includes(null) ? null : each[0];
}

function duel(active) {
  const rivals = active.filter(({ fields }) => isDuelling(fields));
  const values = {
    nodes: named(rivals),
    round: number(Math.max(...rivals.map(({ fields }) => fields.number))),
  };
  return (
    rivals.length > 1 &&
    finding(
      OUTAGE,
      t(
        "{nodes} keep preempting each other; the ballots have reached round {round} and no value has been learned",
        values,
      ),
      { label: t("Livelock") },
    )
  );
}

/** See stage/adapters.js. */
export function adapt() {
  return { findings };
}

export const fieldLabels = () => ({
  accepting: t("accepting"),
  preempted: t("preempted"),
});
