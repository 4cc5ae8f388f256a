// The inspector of a test: the overview, a node with its state and standard error, and a message
// with its body.

import { moment, number, span } from "../../lib/format.js";
import { html, useLayoutEffect, useRef } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { about } from "../../inspector/about.js";
import { ActionsButton, WhyButton } from "../../inspector/buttons.js";
import { Body as ActorBody } from "../../inspector/content_actors.js";
import { Why } from "../../inspector/event_explanation.js";
import { sinceWhen } from "../../inspector/field_changes.js";
import { fateWords } from "../../inspector/message.js";
import { MessageList } from "../../inspector/message_list.js";
import { operationText } from "../../inspector/node.js";
import { condition } from "../../marks/node.js";
import { findMessage } from "../../trace/messages.js";
import { illsOf } from "../../trace/usual.js";
import { Checks, ExplainedCheck, Provenance } from "./checks.js";
import { CLIENT, SERVER } from "./cluster.js";
import { failedNode, verdictTitle } from "./phases.js";
import { jsonBlock } from "./program_text.js";
import { BODY } from "./segments.js";
import { stderrLines } from "./stderr.js";

const STDERR_LINES = 50;
const MAX_PENDING = 8;
const OMITTED = /^\[\+\d+\] /;

/** See stage/adapters.js. */
export function Body({ desk, selection, t_ns, version }) {
  const lane = desk.lanes.value[0];
  const frame = desk.frame();
  const node = !(selection?.nodes?.length > 1) && frame?.nodes[frame.index.get(selection?.node)];
  const Page = !selection
    ? Overview
    : selection.message !== undefined
      ? Message
      : node
        ? node.role === CLIENT
          ? Client
          : Node
        : null;
  if (!Page || desk.lanes.value.length > 1)
    return html`<${ActorBody} ...${{ desk, selection, t_ns, version }} />`;
  const isInferred = desk.why.value && !lane.run.config.deterministic;
  return html`
    <${ExplainedCheck} desk=${desk} run=${lane.run} />
    <${Why} desk=${desk} />
    ${
      isInferred &&
      html`<p class="quiet-text small">
        ${t("The causes of messages other than replies are inferred.")}
      </p>`
    }
    ${frame && html`<${Page} ...${{ desk, lane, frame, node, selection, version }} />`}
  `;
}

/** The whole result of a read or poll, unless the table above has it already. */
export function OperationDetails({ desk, store, request, until_ns }) {
  const operation = store
    .segment(store.numberAt(until_ns - 1))
    ?.tables.operations.find(({ id }) => id === request);
  const text = operation?.resultText?.(Infinity);
  if (!text || (operation.completed_ns <= desk.readout.value && operation.resultText() === text))
    return null;
  return html`<section>
    <h3>${t("Result at {time}", { time: moment(operation.completed_ns, desk.duration_ns) })}</h3>
    <pre class="program-text">${text}</pre>
  </section>`;
}

function Overview({ desk, lane: { run }, frame }) {
  const { config } = run;
  const { totals, exact } = frame;
  const output = run.summary?.output;
  return html`
    ${
      output &&
      html`<section>
        <h3>${t("Verdict of the whole test: {verdict}", { verdict: verdictTitle(run) })}</h3>
        <${Checks} desk=${desk} run=${run} />
      </section>`
    }
    <${Facts}
      caption=${t("Current counters")}
      rows=${[
        [t("operations in progress"), number(frame.in_progress)],
        [t("messages in flight"), about(number(frame.in_flight), exact)],
        [t("messages sent"), about(number(totals.sent), exact)],
        [
          t("lost in transit"),
          about(number(totals.lost + totals.cut + totals.down + totals.dropped), exact),
        ],
      ]}
    />
    <${Pending} desk=${desk} frame=${frame} operations=${frame.open} />
    <section>
      <h3>${t("Test")}</h3>
      <${Facts}
        caption=${t("Test")}
        rows=${[
          [t("workload"), config.workload],
          [t("nodes"), number(config.nodes.length)],
          [t("clients"), number(frame.nodes.filter(({ role }) => role === CLIENT).length - 1)],
          [
            t("load"),
            t("{rate}/s for {time}", {
              rate: number(config.rate_per_s, 2),
              time: span(config.time_limit_s * 1e9),
            }),
          ],
          [
            t("latency"),
            config.network.latency_ms
              ? `${span(config.network.latency_ms * 1e6)}, ${config.network.distribution}`
              : t("none"),
          ],
          config.workload === "broadcast" && [t("suggested topology"), config.topology],
          [t("nemesis"), nemesisText(run)],
        ]}
      />
    </section>
    <section class="inspector-text provenance"><${Provenance} run=${run} /></section>
  `;
}

/** A shrunk test has a schedule instead of random faults, and a live test may have both. */
function nemesisText({ config, actions = [], journal = [] }) {
  const kinds = [...new Set([...actions, ...journal].map(({ kind }) => kind))].join(", ");
  return (
    [config.nemesis.faults.join(", "), kinds && t("scheduled: {kinds}", { kinds })]
      .filter(Boolean)
      .join(t("; ")) || t("none")
  );
}

function Node({ desk, lane, frame, node }) {
  const { id } = node;
  const isServer = node.role === SERVER;
  const clients = frame.nodes
    .filter(({ role, fields }) => role === CLIENT && fields.node === id)
    .map((client) => client.id);
  const incoming = frame.messages.filter(({ dst }) => dst === id);
  return html`
    <${Facts}
      caption=${id}
      rows=${[
        [
          t("status"),
          failedNode(lane, frame.t_ns) === id ? t("failed") : condition(node, illsOf(node)),
        ],
      ]}
    />
    <${State} desk=${desk} store=${lane.store} node=${node} t_ns=${frame.t_ns} />
    ${
      isServer &&
      html`<${Stderr}
        desk=${desk}
        lines=${stderrLines(lane.store, id, frame.t_ns, STDERR_LINES)}
      />`
    }
    <${Pending}
      desk=${desk}
      frame=${frame}
      operations=${frame.open.filter(({ client }) => clients.includes(client))}
    />
    ${
      incoming.length > 0 &&
      html`<section>
        <h3>${t("Incoming messages")}</h3>
        <${MessageList} desk=${desk} messages=${incoming} lane=${0} />
      </section>`
    }
  `;
}

function Client({ desk, frame, node: { id, fields } }) {
  if (!fields.node)
    return html`<p class="inspector-text">${t("This client only sends init and topology.")}</p>`;
  const link = html`<button
    type="button"
    class="link-button"
    onClick=${() => desk.select({ node: fields.node })}
  >
    ${fields.node}
  </button>`;
  return html`
    <${Facts} caption=${id} rows=${[[t("client of"), link]]} />
    <${Pending}
      desk=${desk}
      frame=${frame}
      operations=${frame.open.filter(({ client }) => client === id)}
    />
  `;
}

function State({ desk, store, node, t_ns }) {
  const fields = node.state === "down" ? [] : Object.entries(node.fields);
  const since = sinceWhen(store, node.id, t_ns, node.fields);
  const isServer = node.role === SERVER;
  const hint =
    node.state === "down"
      ? t("The process was killed, and its memory is lost.")
      : isServer
        ? t(
            "This node has reported no state so far. To show fields here and on its card, write a line like this to standard error:",
          )
        : t("This service has not been used so far.");
  return html`<section>
    <h3>${isServer ? t("Reported state") : t("State")}</h3>
    ${!fields.length && html`<p class="quiet-text small">${hint}</p>`}
    ${
      !fields.length &&
      isServer &&
      node.state !== "down" &&
      html`<pre class="program-text">${'@state {"role": "leader", "term": 3}'}</pre>`
    }
    <dl class="node-fields">
      ${fields.map(
        ([name, value]) =>
          html`<div key=${name}>
            <dt>${name}</dt>
            <dd>
              <pre class="program-value">${jsonBlock(value)}</pre>
              ${
                since.has(name) &&
                html`<span class="since">
                  <${Time} desk=${desk} at_ns=${since.get(name).at_ns} prefixed />
                  ${" "}
                  <${WhyButton}
                    desk=${desk}
                    of=${{
                      event: since.get(name).event,
                      at_ns: since.get(name).at_ns,
                      node: node.id,
                    }}
                  />
                </span>`
              }
            </dd>
          </div>`,
      )}
    </dl>
  </section>`;
}

/** Like a terminal, it has the latest line at the bottom and scrolls to it. */
function Stderr({ desk, lines }) {
  const list = useRef(null);
  useLayoutEffect(() => list.current?.scrollTo(0, list.current.scrollHeight), [lines.at(-1)]);
  return html`<section>
    <h3>${t("Standard error")}</h3>
    ${
      lines.length
        ? html`<ol
            class="program-text stderr"
            ref=${list}
            tabindex="0"
            aria-label=${t("Standard error")}
          >
            ${lines.map(
              ({ at_ns, text }, index) => html`<li key=${index}>
                ${
                  at_ns !== lines[index - 1]?.at_ns && html`<${Time} desk=${desk} at_ns=${at_ns} />`
                }
                <span>${text}</span>
              </li>`,
            )}
          </ol>`
        : html`<p class="quiet-text small">${t("This node has written nothing so far.")}</p>`
    }
    ${
      lines.some(({ text }) => OMITTED.test(text)) &&
      html`<p class="quiet-text small">
        ${t("[+N] marks N lines that were left out. The test's folder has the logs in node-logs.")}
      </p>`
    }
  </section>`;
}

function Message({ desk, lane: { run, store }, frame: { t_ns }, selection }) {
  const message = findMessage(store, selection.message, selection.t_ns);
  if (!message)
    return html`<p class="quiet-text">
      ${t("Details of this message are not available at this point in the run.")}
    </p>`;
  const { src, dst, title, sent_ns, arrive_ns, cause } = message;
  const fields = message.body[BODY] ?? {};
  // see `_other` in simulator/maelstrom/post.py
  const isUntyped = title === "message" && Object.keys(fields).join() === "body";
  const before = cause === null ? null : findMessage(store, cause, sent_ns);
  const isReply =
    before && fields.in_reply_to !== undefined && fields.in_reply_to === before.body[BODY]?.msg_id;
  const link = (text, target) =>
    html`<button type="button" class="link-button" onClick=${() => desk.select(target)}>
      ${text}
    </button>`;
  return html`
    ${!desk.system.recorded && html`<${ActionsButton} desk=${desk} target=${selection} row />`}
    <${Facts}
      caption=${title}
      rows=${[
        [t("from"), link(src, { node: src })],
        [t("to"), link(dst, { node: dst })],
        [t("sent"), html`<${Time} desk=${desk} at_ns=${sent_ns} />`],
        [t("arrives"), html`<${Time} desk=${desk} at_ns=${arrive_ns} />`],
        [t("outcome"), fateWords(message, t_ns)],
      ]}
    />
    <section>
      <h3>${t("Body")}</h3>
      <pre class="program-text">
        ${jsonBlock(isUntyped ? fields.body : { type: title, ...fields })}
      </pre>
    </section>
    <section class="inspector-text">
      <h3>${t("Cause")}</h3>
      <p>
        ${
          before
            ? link(
                t("{dst} received {kind} from {src}", {
                  kind: before.title,
                  src: before.src,
                  dst: before.dst,
                }),
                { message: before.id, t_ns: sent_ns, lane: 0 },
              )
            : t("A timer, the start of an operation, or a message that is not loaded.")
        }${" "}
        <${WhyButton} desk=${desk} of=${{ event: cause, at_ns: sent_ns, node: src }} />
      </p>
      ${
        !run.config.deterministic &&
        !isReply &&
        run.config.nodes.includes(src) &&
        html`<p class="quiet-text small">
          ${t("This cause is inferred: it is the node's latest input before it wrote the message.")}
        </p>`
      }
    </section>
  `;
}

/** The oldest of the open `operations`. */
function Pending({ desk, frame, operations }) {
  if (!operations.length) return null;
  return html`<section>
    <h3>${t("Awaiting a response")}</h3>
    <ul class="plain pick">
      ${operations.slice(0, MAX_PENDING).map(
        (operation) => html`<li key=${operation.id}>
          <button
            type="button"
            onClick=${() => desk.select({ operation: operation.id, t_ns: frame.t_ns, lane: 0 })}
          >
            <span>${operation.client}</span>
            <span class="quiet-text">${operationText(operation)}</span>
            <b>${span(frame.t_ns - operation.invoked_ns)}</b>
          </button>
        </li>`,
      )}
      ${
        operations.length > MAX_PENDING &&
        html`<li class="quiet-text">
          ${t("and {count} more", { count: number(operations.length - MAX_PENDING) })}
        </li>`
      }
    </ul>
  </section>`;
}

function Facts({ caption, rows }) {
  return html`<table class="facts">
    <caption class="visually-hidden">${caption}</caption>
    <tbody>
      ${rows
        .filter(Boolean)
        .map(
          ([name, value]) =>
            html`<tr key=${name}><th scope="row">${name}</th><td>${value}</td></tr>`,
        )}
    </tbody>
  </table>`;
}

function Time({ desk, at_ns, prefixed = false }) {
  const time = moment(at_ns, desk.duration_ns);
  return html`<button type="button" class="link-button" onClick=${() => desk.seek(at_ns)}>
    ${prefixed ? t("since {time}", { time }) : time}
  </button>`;
}
