// The menu that adds a lane to a comparison, switches a lane's strategy or removes the lane.
// Each choice opens a new comparison.

import { ask } from "../../lib/rest.js";
import { choiceTitle, families, same, union, unwrap } from "../../lib/schema.js";
import { t } from "../../lib/text.js";
import { pageOf } from "../../sharing/link.js";
import { noteLaneChange } from "../../stage/branching.js";
import { strategyHint } from "./marks/strategy.js";

const COMMON = ["round_robin", "random", "power_of_two", "least_connections", "peak_ewma"];
const MIN_LANES = 2;
const MAX_TITLE = 100;

let starting = false;

/**
 * Opens the menu of lane `index` below `box`.
 * If `index` is null, the menu adds a copy of the first lane with another strategy.
 */
export function openLaneMenu(desk, box, index) {
  const lanes = desk.lanes.peek();
  const { schema } = desk.system;
  const { choices } = union(unwrap(schema.properties.strategy, schema).node, schema);
  const commandFor = (choice) => strategyCommand(desk, lanes, index, choices, choice);
  const show = (kind, commands) => {
    const title = index === null ? t("Add a strategy") : t("Switch the strategy");
    desk.menu.value = { target: null, kind, commands, x: box.left, y: box.bottom + 4, title };
  };
  const showAll = () => {
    const commands = families(choices).flatMap(({ family, choices: members }) =>
      members.map((choice) => ({ ...commandFor(choice), about: family })),
    );
    show("all strategies", commands);
  };

  const commands = COMMON.map((name) => {
    const choice = choices.find((other) => other.name === name);
    return { ...commandFor(choice), hint: strategyHint({ config: { strategy: { name } } }) };
  });
  commands.push({ title: t("All strategies…"), run: showAll });
  if (index !== null && lanes.length > MIN_LANES) {
    const remaining = keepAll(lanes).toSpliced(index, 1);
    commands.push({ title: t("Remove this lane"), run: () => start(desk, remaining) });
  }
  show("common strategies", commands);
}

/** The command that gives lane `index`, or a new last lane if that is null, the strategy `choice`. */
function strategyCommand(desk, lanes, index, choices, choice) {
  const source = lanes[index ?? 0];
  const changed = {
    lane: index ?? 0,
    title: laneTitle(lanes, source, choices, choice),
    config: { strategy: { name: choice.name } },
  };
  const wanted =
    index === null ? [...keepAll(lanes), changed] : keepAll(lanes).with(index, changed);
  const isTaken = lanes.some(
    (lane) => lane.run.config.strategy.name === choice.name && sameSetup(lane, source),
  );
  return {
    title: choiceTitle(choice),
    reason: isTaken && t("already in this comparison"),
    run: () => start(desk, wanted),
  };
}

/** The argument for `start` that changes no lane. */
function keepAll(lanes) {
  return lanes.map((_, lane) => ({ lane }));
}

/** Whether two lanes differ in nothing but their strategy. */
function sameSetup(a, b) {
  return same({ ...a.run.config, strategy: null }, { ...b.run.config, strategy: null });
}

/**
 * The title of `source` with the strategy `choice`.
 * If the lanes differ in other options too, the rest of the title is kept.
 */
function laneTitle(lanes, source, choices, choice) {
  const strategy = choiceTitle(choice);
  if (lanes.every((lane) => sameSetup(lane, source))) return strategy;
  const before = choices.find(({ name }) => name === source.run.config.strategy.name);
  const parts = source.title.split(/[,;] |[，；]/);
  const setup = parts
    .filter((part) => part.toLowerCase() !== choiceTitle(before).toLowerCase())
    .join(t(", "));
  return [[...setup].slice(0, MAX_TITLE - strategy.length - 2).join(""), strategy]
    .filter(Boolean)
    .join(t(", "));
}

/**
 * Starts the comparison of `lanes` (see change_lanes in simulator/runs/runs/creation.py) and opens
 * it at the current moment.
 */
async function start(desk, lanes) {
  // The menu can be used again while the request is under way, which would start a second one.
  if (starting) return;
  // A branch is about to replace the comparison whose lanes would be changed.
  if (desk.acting.peek())
    return desk.toast(t("The previous action is still being processed."), { bad: true });
  starting = true;
  try {
    const created = await ask("POST", `/api/comparisons/${desk.comparison.peek().id}/lanes/`, {
      lanes,
    });
    noteLaneChange(desk, created.id);
    const here = desk.address();
    if (desk.story.concept?.key) here.searchParams.set("concept", desk.story.concept.key);
    // the address bar lags behind the cursor, and Back must return to this moment
    history.replaceState({}, "", here);
    location.assign(
      pageOf(null, created.id, `${here.search}${desk.playing.peek() ? "&play=1" : ""}`),
    );
  } catch (error) {
    desk.toast(error.message, { bad: true });
  } finally {
    starting = false;
  }
}
