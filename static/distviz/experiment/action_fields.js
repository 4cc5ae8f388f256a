// The fields that a new experiment can vary: those of the config, and the time and numeric
// parameters of each scheduled action.

import { t } from "../lib/text.js";
import { paramNode } from "../setup/actions_editor.js";
import { fieldsOf } from "./axes.js";

/** Like `fieldsOf`. Those of actions carry their own `value`. */
export function axisFields({ schema, actions: specs }, { config, actions = [], duration_s }) {
  const ofActions =
    "actions" in config
      ? []
      : actions.flatMap((action, index) => {
          const spec = specs.find(({ kind }) => kind === action.kind);
          const name = t("{title}, action {number}", {
            title: [spec.title, action.target].join(" ").trim(),
            number: index + 1,
          });
          const field = (path, value, node) => ({
            path: `actions.${index}.${path}`,
            titles: [name, node.title],
            kind: "number",
            node,
            value,
          });
          const time = field("at_s", action.at_ns / 1e9, {
            type: "number",
            title: t("Time"),
            unit: "s",
            minimum: 0,
            exclusiveMaximum: duration_s,
          });
          const params = spec.params.map((param) =>
            field(
              `params.${param.name}`,
              action.params?.[param.name] ?? param.default,
              paramNode(param),
            ),
          );
          return [time, ...params.filter(({ node }) => node.type !== "string")];
        });
  return [...fieldsOf(schema, schema, config), ...ofActions];
}
