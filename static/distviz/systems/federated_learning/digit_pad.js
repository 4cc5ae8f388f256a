// A pad for drawing a digit, with each lane's prediction at the cursor and before an attack.

import { useCalm } from "../../lib/calm.js";
import { number, percent } from "../../lib/format.js";
import { computed, html, signal, useMemo, useRef, useState } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { sampleOf } from "./sample_digits.js";
import { DIGITS, recognise } from "./digit_model.js";
import { federationOf } from "./federation.js";
import { SIDE, blocksOf } from "./handwriting.js";

const THROTTLE_MS = 120;
const PAPER = 100;
const MIN_DISTANCE = 1.5; // minimum distance between points of a stroke
const FIRST_SAMPLE = 5;
const ROOMY = "(min-width: 1100px) and (min-height: 800px)";

const sampled = (sample) => ({ sample, strokes: sampleOf(sample) });

export function DigitPad({ desk }) {
  /** {strokes, sample: the sample digit that they show, or null}. */
  const handwriting = useMemo(() => signal(sampled(FIRST_SAMPLE)), []);
  const throttled = useCalm(handwriting, THROTTLE_MS);
  const blocks = useMemo(() => computed(() => blocksOf(throttled.value.strokes)), []);
  const [open, setOpen] = useState(
    () => desk.lanes.peek().length <= 2 && matchMedia(ROOMY).matches,
  );
  return html`<section class=${`digit-pad ${open ? "open" : ""}`} aria-label=${t("Draw a digit")}>
    <h2>
      <span>${t("Draw a digit")}</span>
      <button
        type="button"
        class="digit-pad-toggle"
        aria-expanded=${open ? "true" : "false"}
        onClick=${() => setOpen(!open)}
      >
        ${t("Draw a digit")}
      </button>
    </h2>
    <div class="digit-pad-body">
      <${Paper} handwriting=${handwriting} />
      <${Tools} handwriting=${handwriting} blocks=${blocks} />
      <${Predictions} desk=${desk} blocks=${blocks} />
    </div>
  </section>`;
}

/** The first stroke replaces a sample; further strokes add to it. */
function Paper({ handwriting }) {
  const pointer = useRef(null);
  const { strokes, sample } = handwriting.value;
  const pointOf = ({ currentTarget, clientX, clientY }) => {
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(
      currentTarget.getScreenCTM().inverse(),
    );
    return [x, y];
  };
  const begin = (event) => {
    if (event.button !== 0 || !event.isPrimary) return;
    pointer.current = event.pointerId;
    event.currentTarget.setPointerCapture(event.pointerId);
    const now = handwriting.peek();
    handwriting.value = {
      sample: null,
      strokes: [...(now.sample === null ? now.strokes : []), [pointOf(event)]],
    };
  };
  const extend = (event) => {
    const all = handwriting.peek().strokes;
    if (pointer.current !== event.pointerId || !all.length) return;
    const [[x, y], [lastX, lastY]] = [pointOf(event), all.at(-1).at(-1)];
    if (Math.hypot(x - lastX, y - lastY) >= MIN_DISTANCE)
      handwriting.value = { sample: null, strokes: [...all.slice(0, -1), [...all.at(-1), [x, y]]] };
  };
  const end = (event) => {
    if (pointer.current === event.pointerId) pointer.current = null;
  };
  const path = strokes
    .map(
      (points) =>
        `M${[points[0], ...points].map((point) => point.map((part) => part.toFixed(1)).join(" ")).join("L")}`,
    )
    .join("");
  return html`<svg
    class=${`digit-paper ${sample === null ? "" : "sample"}`}
    viewBox="0 0 ${PAPER} ${PAPER}"
    role="img"
    aria-label=${t("Drawing pad: draw with the mouse or a finger, or choose a sample")}
    onPointerDown=${begin}
    onPointerMove=${extend}
    onPointerUp=${end}
    onPointerCancel=${end}
  >
    <path d=${path} />
  </svg>`;
}

function Tools({ handwriting, blocks }) {
  const { sample } = handwriting.value;
  return html`<div class="digit-tools">
    <div class="digit-seen">
      <svg viewBox="0 0 ${SIDE} ${SIDE}" aria-hidden="true">
        ${blocks.value?.map(
          (count, block) =>
            count > 0 &&
            html`<rect
              x=${block % SIDE}
              y=${Math.floor(block / SIDE)}
              width="1"
              height="1"
              opacity=${count / 16}
            />`,
        )}
      </svg>
      <span>${t("model input")}</span>
      <button
        type="button"
        class="button small"
        onClick=${() => (handwriting.value = { sample: null, strokes: [] })}
      >
        ${t("Erase")}
      </button>
    </div>
    <div class="digit-samples" role="group" aria-label=${t("Sample digits")}>
      ${DIGITS.map(
        (digit) => html`<button
          type="button"
          class="button small"
          key=${digit}
          aria-pressed=${sample === digit ? "true" : "false"}
          onClick=${() => (handwriting.value = sampled(digit))}
        >
          ${digit}
        </button>`,
      )}
    </div>
  </div>`;
}

/**
 * With one lane, the model before an attack gets its own entry; with several, it is a note in
 * each lane's entry.
 */
function Predictions({ desk, blocks }) {
  const now_ns = desk.readout;
  const lanes = desk.lanes.value;
  const predictions = useMemo(
    () =>
      computed(() =>
        desk.lanes.value.map(({ store }, index) => {
          const frame =
            now_ns.value !== null && store.revision.value !== null ? desk.frame(index) : null;
          const { held, before } = frame ? federationOf(frame.nodes) : {};
          const read = (model) =>
            model && {
              round: model.round,
              ...(blocks.value
                ? recognise(model, blocks.value)
                : { digit: null, probabilities: DIGITS.map(() => 0) }),
            };
          return {
            now: read(held?.model),
            before: before?.round < held?.round ? read(before) : null,
          };
        }),
      ),
    [],
  ).value;
  const many = lanes.length > 1;
  return html`<ul class="digit-answers" aria-live=${desk.playing.value ? "off" : "polite"}>
    ${predictions.map(({ now, before }, index) => {
      const changed = before && before.digit !== null && before.digit !== now.digit;
      const title = many
        ? html`
            <span class=${`lane-swatch lane-${index + 1}`} aria-hidden="true"></span>
            ${lanes[index].title}
          `
        : before
          ? t("After the attack")
          : t("Prediction");
      const aside =
        many && before && t("before the attack: {digit}", { digit: before.digit ?? "?" });
      return html`
        ${
          before &&
          !many &&
          html`<${Prediction} title=${t("Before the attack")} answer=${before} tone="before" />`
        }
        ${
          now &&
          html`<${Prediction}
            title=${title}
            aside=${aside}
            answer=${now}
            tone=${changed ? "changed" : ""}
          />`
        }
      `;
    })}
  </ul>`;
}

function Prediction({ title, aside, answer: { round, digit, probabilities }, tone }) {
  return html`<li class=${`digit-answer ${tone}`} aria-atomic="true">
    <h3>${title} <small>${aside || t("round {round}", { round: number(round) })}</small></h3>
    <p><b>${digit ?? "?"}</b> ${digit === null ? "\u00a0" : percent(probabilities[digit])}</p>
    <div class="digit-probabilities" aria-hidden="true">
      ${probabilities.map(
        (share, label) =>
          html`<span class=${label === digit ? "best" : ""}>
            <i style=${{ height: `${100 * share}%` }}></i>
            ${label}
          </span>`,
      )}
    </div>
  </li>`;
}
