// A figure's pictures and caption line, and the same in words for screen readers.

import { effect, html, useLayoutEffect, useRef, useState } from "../../lib/html.js";
import { t } from "../../lib/text.js";
import { drawPicture } from "../pictures/picture.js";
import { clock } from "./transport.js";

const IN_VIEW = 0.75;

/** `width` is the whole figure's; the pictures are redrawn when it changes. */
export function View({ step, width }) {
  const { playback } = step;
  const run = step.run.value;
  const hosts = useRef(null);
  const [state, setState] = useState("");
  useLayoutEffect(() => watchVisibility(hosts.current, playback), []);
  useLayoutEffect(() => {
    const pictures = draw(hosts.current, run, step.runs.peek());
    const whileShown = (update) =>
      effect(() => {
        if (step.run.value === run) update({ concealed: step.concealed.value });
      });
    // A text that changed with every frame could not be read, so during playback it describes
    // the last frame.
    const described_ms = () =>
      playback.playing.value ? playback.limit_ms.value : playback.t_ms.value;
    const effects = [
      whileShown((options) =>
        pictures.forEach((picture) => picture.show(playback.t_ms.value, options)),
      ),
      whileShown((options) =>
        setState(pictures.map((picture) => picture.describe(described_ms(), options)).join(" ")),
      ),
    ];
    return () => effects.forEach((dispose) => dispose());
  }, [run, width]);
  const revealed = run.captions.filter((caption) => caption.at_ms <= playback.limit_ms.value);
  return html`<div class="figure-view">
    <div class="figure-pictures" ref=${hosts} role="img" aria-label=${run.description}></div>
    <${Caption} step=${step} />
    <div class="visually-hidden">
      ${
        revealed.length > 0 &&
        html`<ol aria-label=${t("Captions")}>
          ${revealed.map(
            (caption) => html`<li>${clock(caption.at_ms, run.time)}: ${caption.text}</li>`,
          )}
        </ol>`
      }
      <p data-state>${state}</p>
    </div>
  </div>`;
}

function Caption({ step }) {
  const lines = step.runs.value.flatMap((run) =>
    run.captions.map(
      (caption) =>
        html`<p aria-hidden=${caption !== step.caption.value || undefined}>
          <small>${clock(caption.at_ms, run.time)}</small> ${caption.text}
        </p>`,
    ),
  );
  return (
    lines.length > 0 &&
    html`<div class="figure-caption figure-stack" aria-hidden="true">${lines}</div>`
  );
}

function draw(parent, run, runs) {
  const width = parent.clientWidth;
  parent.replaceChildren(...run.scenes.map(() => document.createElement("div")));
  return run.scenes.map((scene, at) =>
    drawPicture(parent.children[at], scene, {
      width,
      time: run.time,
      siblings: runs.map((other) => other.scenes[at]),
    }),
  );
}

function watchVisibility(element, playback) {
  const observer = new IntersectionObserver(
    (entries) => {
      const { isIntersecting, intersectionRatio, intersectionRect } = entries.at(-1);
      playback.setVisibility(
        isIntersecting,
        intersectionRatio >= IN_VIEW || intersectionRect.height > innerHeight / 2,
      );
    },
    { threshold: [0, 0.25, 0.5, IN_VIEW] },
  );
  observer.observe(element);
  return () => observer.disconnect();
}
