// The picture of atomic commit: what each coordinator is deciding, and each participant's votes,
// locks and outcomes.

import { t, tn } from "../../lib/text.js";
import { drawWire } from "../../marks/wire.js";
import { clientCards } from "../consensus/clients.js";
import { ProtocolPicture } from "../consensus/picture.js";
import { acceptorCard, coordinatorCard, participantCard } from "./cards.js";
import { conflicts, deadlocked, doubtsOf } from "./transactions.js";

const DASH = [7, 4];

export class Picture extends ProtocolPicture {
  prefer = "columns";

  tiers() {
    return [
      { roles: ["client"], width: 8, lines: 3, minor: true },
      { roles: ["coordinator", "acceptor"], width: 12.5, lines: 5 },
      { roles: ["participant"], width: 15.5, lines: 5, peers: true },
    ];
  }

  describe({ nodes, t_ns }, { store }) {
    const participants = nodes.filter(({ role }) => role === "participant");
    this.doubts = participants.flatMap((node) => doubtsOf(node, t_ns, store.config));
    const facts = {
      doubts: this.doubts,
      conflicts: conflicts(participants),
      deadlocked: deadlocked(participants),
    };
    const cards = {
      client: clientCards(store, t_ns, String),
      coordinator: coordinatorCard,
      participant: participantCard,
      acceptor: acceptorCard,
    };
    return (node) => cards[node.role](node, facts);
  }

  #overdue() {
    return this.doubts.filter(({ overdue }) => overdue);
  }

  legend(shown, view) {
    const shownNames = this.fitted.flatMap(({ text }) => text.match(/\b[a-z]\d+/g) ?? []).sort();
    const examples = shownNames
      .filter((name, nth) => name[0] !== shownNames[nth - 1]?.[0])
      .slice(0, 2);
    const names = examples.join(t(", "));
    const draw = (context, x, y, theme) =>
      drawWire(context, [x - 7, y, x + 7, y], theme.unknown, 2.5, [5, 3]);
    return [
      examples.length > 0 && {
        key: "transaction",
        words: tn("{names}: transaction", "{names}: transactions", examples.length, { names }),
      },
      this.#overdue().length > 0 && { key: "doubt", words: t("waiting for the decision"), draw },
      ...super.legend(shown, view),
    ];
  }

  underSign() {
    return `${super.underSign()}/${this.#overdue().map(({ node, coordinator }) => `${node.id} ${coordinator}`)}`;
  }

  drawUnder(context, shown, marked) {
    super.drawUnder(context, shown, marked);
    for (const { node, coordinator } of this.#overdue()) {
      // the broken link shows why it waits
      if (shown.cut.some(([src, dst]) => src === coordinator && dst === node.id)) continue;
      drawWire(
        context,
        this.wires.between(shown.index.get(node.id), shown.index.get(coordinator)).points,
        this.theme.unknown,
        3,
        DASH,
      );
    }
  }
}
