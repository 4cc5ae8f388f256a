// Stage adapter of the file system.
// Blocks and racks can be selected, and the inspector shows the NameNode's view of each DataNode.

import { Why } from "../../inspector/event_explanation.js";
import { Nodes } from "../../inspector/node_selection.js";
import { html } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { apart } from "../../stage/adapter_actors.js";
import { Block } from "./block.js";
import { Blocks, hasBlocks } from "./block_list.js";
import { headOf, livenessOf, rackOf } from "./files.js";
import { liveWord } from "./slot.js";
import { findings } from "./status.js";

/** See stage/adapters.js. The additional targets are {block} and {rack, nodes}. */
export function adapt(kernel) {
  return {
    findings,
    keyMeasure(store, system) {
      const measure = kernel.keyMeasure(store, system);
      if (measure.name !== "under_replicated") return measure;
      return {
        ...measure,
        title:
          store.config?.design?.name === "gfs"
            ? t("Under-replicated (master's view)")
            : t("Under-replicated (NameNode's view)"),
      };
    },
    nodeNotes,
    nodeRows: (node) =>
      rackOf(node) === null
        ? []
        : [
            {
              name: t("considered"),
              value: (frame) =>
                nodeNotes(frame)(node.id) || (headOf(frame.nodes) ? t("alive") : t("unknown")),
            },
          ],
    NodeDetails: Blocks,
    hidesField: (node, name) => name === "blocks" && hasBlocks(node),
    marks: (selection, lane) => ({
      ...kernel.marks(selection, lane),
      block: selection?.block,
      rack: selection?.rack,
    }),
    condition: (desk, target) => (target.rack === undefined ? kernel.condition(desk, target) : ""),
    selectionOf(hit, t_ns, lane) {
      const selection = kernel.selectionOf(hit, t_ns, lane);
      return selection?.block === undefined ? selection : { block: selection.block };
    },
    titleOf(desk, target) {
      if (target.block !== undefined) return t("Block {number}", { number: target.block });
      return target.rack === undefined
        ? kernel.titleOf(desk, target)
        : t("Rack {number}", { number: target.rack });
    },
    offers(desk, target) {
      if (target.block !== undefined) return [];
      return target.rack === undefined
        ? kernel.offers(desk, target)
        : [...rackOffers(desk, target.rack), ...apart(desk, target.nodes ?? [])];
    },
    Body({ selection, ...now }) {
      const { block, rack, nodes } = selection ?? {};
      if (block === undefined && rack === undefined)
        return html`<${kernel.Body} selection=${selection} ...${now} />`;
      const page =
        block === undefined
          ? html`<${Nodes} ids=${nodes} ...${now} />`
          : html`<${Block} key=${block} block=${block} ...${now} />`;
      return html`<${Why} desk=${now.desk} />${page}`;
    },
  };
}

function nodeNotes({ nodes }) {
  const liveness = livenessOf(nodes);
  return (id) => liveWord(liveness[id]);
}

/** The system-wide actions that have a `rack` parameter, with this rack filled in. */
function rackOffers(desk, rack) {
  const takesRack = ({ role, params }) =>
    role.split("|").includes("") && params.some(({ name }) => name === "rack");
  return desk.system.actions.filter(takesRack).map((spec) => {
    const params = spec.params.map((param) =>
      param.name === "rack" ? { ...param, default: rack } : param,
    );
    return {
      spec: { ...spec, params },
      target: "",
      states: [],
      ...(params.length === 1 ? { params: { rack } } : {}),
    };
  });
}
