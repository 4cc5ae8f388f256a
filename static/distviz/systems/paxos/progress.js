// What the status line and the picture of Paxos both need to know about a proposer's progress.

/** The phases of a proposer that is trying to get a value chosen. */
export const ACTIVE = ["preparing", "accepting", "preempted"];
/** The number of attempts per proposer from which a duel counts as a livelock. */
const DUEL_FROM = 4;

/** The quorums of phases 1 and 2 among `count` acceptors. */
export function quorumsOf(count, config) {
  const usual =
    config.faulty === "quorum_is_not_a_majority" ? Math.max(1, count >> 1) : (count >> 1) + 1;
  return [config.promise_quorum ?? usual, config.accept_quorum ?? usual];
}

/** Whether a proposer with these fields keeps being preempted. */
export function isDuelling({ phase, tries, refused }) {
  return ACTIVE.includes(phase) && tries >= DUEL_FROM && refused >= DUEL_FROM - 1;
}
