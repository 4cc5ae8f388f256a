// Finds text that cannot be read in full, in the DOM, in SVG and on canvases.
// It must run before the page's own scripts.

const { CanvasRenderingContext2D, HTMLCanvasElement, NodeFilter, Range, SVGElement } = globalThis;

const SLACK_PX = 1.5;
const LEADING = 0.2; // the share of a line's box, above and below, that has no ink
const ARROW_PX = 16; // of a native <select>
const NARROW_EM = 2.6;
// Not a gap in an axis ("…"), a list ("1, 2, …"), a button ("3 more…") or a pattern in a legend
// ("A…, B…: written by").
const SHORTENED = /(?<!^|, |\d more|\d 项)…(?![,:，：、])/;
const STILL_FRAMES = 4;
const FRAMES_AT_MOST = 300;

/**
 * Resolves to [{kind, text, where}] once the layout is still.
 * `exceptions`: [{selector, kinds}], the faults to leave out.
 */
globalThis.clippedText = async (exceptions) => {
  await document.fonts.ready;
  let [texts, before] = [[], ""];
  for (let frame = 0, still = 0; frame < FRAMES_AT_MOST && still < STILL_FRAMES; frame += 1) {
    await new Promise(requestAnimationFrame);
    const isShown = visibilityCheck();
    texts = [...domTexts(), ...controlTexts(), ...canvasTexts()].filter(({ element }) =>
      isShown(element),
    );
    const now = JSON.stringify(texts.map(({ text, boxes }) => [text, boxes]));
    [still, before] = [now === before ? still + 1 : 0, now];
  }
  const traced = texts.map((entry) => ({ ...entry, ...throughAncestors(entry) }));
  return [
    ...traced.map((entry) => ({ ...entry, kind: entry.fault || entry.cut || collapsed(entry) })),
    ...overlaps(traced),
  ]
    .filter(
      ({ kind, element }) =>
        kind &&
        !exceptions.some(
          ({ selector, kinds }) => kinds.includes(kind) && element.closest(selector),
        ),
    )
    .map(({ kind, text, element }) => ({ kind, text, where: pathOf(element) }));
};

const drawn = new Map(); // canvas -> the texts on it, in the pixels of its backing store
const boxOf = ({ left, top, right, bottom }) => ({ left, top, right, bottom });
const common = (a, b) => ({
  left: Math.max(a.left, b.left),
  top: Math.max(a.top, b.top),
  right: Math.min(a.right, b.right),
  bottom: Math.min(a.bottom, b.bottom),
});
const hasArea = (box) => box.right - box.left > SLACK_PX && box.bottom - box.top > SLACK_PX;

function transformed(context, left, top, right, bottom) {
  const corners = [
    [left, top],
    [right, top],
    [left, bottom],
    [right, bottom],
  ].map(([x, y]) => context.getTransform().transformPoint({ x, y }));
  const [xs, ys] = [corners.map(({ x }) => x), corners.map(({ y }) => y)];
  return {
    left: Math.min(...xs),
    top: Math.min(...ys),
    right: Math.max(...xs),
    bottom: Math.max(...ys),
  };
}

function spyOn(method, listener) {
  const original = CanvasRenderingContext2D.prototype[method];
  CanvasRenderingContext2D.prototype[method] = function (...given) {
    listener(this, ...given);
    return original.apply(this, given);
  };
}

function erase(context, x, y, width, height) {
  const area = transformed(context, x, y, x + width, y + height);
  const survives = ({ box }) =>
    !hasArea(
      common(area, {
        ...box,
        top: (box.top + box.bottom) / 2 - 1,
        bottom: (box.top + box.bottom) / 2 + 1,
      }),
    );
  const whole =
    area.left <= 0 &&
    area.top <= 0 &&
    area.right >= context.canvas.width - 1 &&
    area.bottom >= context.canvas.height - 1;
  drawn.set(context.canvas, whole ? [] : (drawn.get(context.canvas) ?? []).filter(survives));
}

spyOn("clearRect", erase);
spyOn(
  "fillRect",
  (context, ...area) =>
    context.globalAlpha === 1 && /^#/.test(context.fillStyle) && erase(context, ...area),
);
spyOn("fillText", (context, words, x, y, room = Infinity) => {
  const [text, ink] = [String(words).trim(), context.measureText(words)];
  if (!text || context.globalAlpha === 0) return;
  const squeeze = Math.min(1, room / ink.width);
  const box = transformed(
    context,
    x - ink.actualBoundingBoxLeft * squeeze,
    y - ink.actualBoundingBoxAscent,
    x + ink.actualBoundingBoxRight * squeeze,
    y + ink.actualBoundingBoxDescent,
  );
  const others = (drawn.get(context.canvas) ?? []).filter(
    (other) => other.text !== text || other.box.left !== box.left || other.box.top !== box.top,
  );
  drawn.set(context.canvas, [...others, { text, box }]);
});
for (const side of ["width", "height"]) {
  // setting either clears the canvas
  const { get, set } = Object.getOwnPropertyDescriptor(HTMLCanvasElement.prototype, side);
  Object.defineProperty(HTMLCanvasElement.prototype, side, {
    get,
    set(value) {
      drawn.delete(this);
      set.call(this, value);
    },
  });
}

function canvasTexts() {
  return [...drawn]
    .filter(([canvas]) => canvas.isConnected)
    .flatMap(([canvas, texts]) => {
      const { left, top, width, height } = canvas.getBoundingClientRect();
      const [across, down] = [width / canvas.width, height / canvas.height];
      return texts.map(({ text, box }) => ({
        text,
        element: canvas,
        fault: SHORTENED.test(text) && "ellipsis",
        boxes: [
          {
            left: left + box.left * across,
            right: left + box.right * across,
            top: top + box.top * down,
            bottom: top + box.bottom * down,
          },
        ],
      }));
    });
}

function* domTexts() {
  const [walker, range] = [
    document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT),
    new Range(),
  ];
  while (walker.nextNode()) {
    const { data, parentElement: element } = walker.currentNode;
    if (!data.trim() || element.closest("select, textarea")) continue;
    range.selectNodeContents(walker.currentNode);
    const boxes = [...range.getClientRects()]
      .filter(({ width }) => width > 0)
      .map((line) => ({
        ...boxOf(line),
        top: line.top + LEADING * line.height,
        bottom: line.bottom - LEADING * line.height,
      }));
    // In HTML a written "…" means "opens a dialog" or "in progress"; in a chart it means that a
    // label did not fit.
    if (boxes.length)
      yield {
        text: data.trim(),
        element,
        boxes,
        fault: element instanceof SVGElement && SHORTENED.test(data) && "ellipsis",
      };
  }
}

/** The choice of a closed <select> has no text node to measure. */
function controlTexts() {
  const ruler = new OffscreenCanvas(1, 1).getContext("2d");
  return [...document.querySelectorAll("select")].map((element) => {
    const [style, text] = [getComputedStyle(element), element.selectedOptions[0]?.label ?? ""];
    ruler.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
    const room =
      element.clientWidth -
      parseFloat(style.paddingLeft) -
      parseFloat(style.paddingRight) -
      (style.appearance === "none" ? 0 : ARROW_PX);
    return {
      text,
      element,
      boxes: [],
      fault: ruler.measureText(text).width > room + SLACK_PX && "cut",
    };
  });
}

function* lineage(element) {
  for (let at = element; at; at = at.parentElement) yield at;
}

/**
 * isShown(element), for one frame: texts share their ancestors.
 * Text for screen readers only is not shown.
 */
function visibilityCheck() {
  const known = new Map([[null, false]]);
  const isForScreenReaders = (at) => {
    if (!known.has(at))
      known.set(
        at,
        getComputedStyle(at).clipPath === "inset(50%)" || isForScreenReaders(at.parentElement),
      );
    return known.get(at);
  };
  return (element) => {
    const boxed = lineage(element).find((at) => getComputedStyle(at).display !== "contents");
    return (
      boxed.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
      !isForScreenReaders(element)
    );
  };
}

/**
 * The element and the ancestors whose overflow applies to it: a positioned element escapes those
 * below its containing block.
 */
function* clippers(element) {
  let position = "static";
  for (const at of lineage(element)) {
    const style = getComputedStyle(at);
    if (at === document.body || position === "fixed") return;
    if (position === "absolute" && style.position === "static" && style.transform === "none")
      continue;
    position = style.position;
    if (
      at.matches("canvas, svg") ||
      !(at instanceof SVGElement || ["inline", "contents"].includes(style.display))
    )
      yield [at, style];
  }
}

/**
 * {cut: how the text is cut, if it is; seen: what is left of its boxes}.
 * Scrolling down is a normal way to read; scrolling sideways is not.
 */
function throughAncestors({ element, boxes }) {
  let [cut, seen] = [false, boxes];
  for (const [at, style] of clippers(element)) {
    const edge = boxOf(at.getBoundingClientRect());
    const [across, down] = at.matches("canvas")
      ? ["clip", "clip"]
      : [style.overflowX, style.overflowY];
    const kind =
      style.textOverflow === "ellipsis" || style.webkitLineClamp !== "none" ? "ellipsis" : "cut";
    if (across === "visible") Object.assign(edge, { left: -Infinity, right: Infinity });
    if (down === "visible") Object.assign(edge, { top: -Infinity, bottom: Infinity });
    if (boxes.some((box) => box.left < edge.left - SLACK_PX || box.right > edge.right + SLACK_PX))
      cut ||= scrolls(across) ? "scrolled" : kind;
    if (
      !scrolls(down) &&
      seen.some((box) => box.top < edge.top - SLACK_PX || box.bottom > edge.bottom + SLACK_PX)
    )
      cut ||= kind;
    seen = seen.map((box) => common(box, edge)).filter(hasArea);
  }
  if (
    boxes.some(
      (box) =>
        box.left + globalThis.scrollX < -SLACK_PX ||
        box.right + globalThis.scrollX > document.documentElement.clientWidth + SLACK_PX,
    )
  )
    cut ||= "offscreen";
  return { cut, seen };
}

const scrolls = (overflow) => overflow === "auto" || overflow === "scroll";

/** A column of a few letters a line: three lines or more, or a word broken in two. */
function collapsed({ text, element, boxes }) {
  const lines = new Set(boxes.map(({ top }) => Math.round(top))).size;
  if (lines < 2) return false;
  const words = text.split(/[\s/-]+|(?=\p{Script=Han})|(?<=\p{Script=Han})/u).length;
  const narrow = boxes.every(
    ({ left, right }) => right - left < NARROW_EM * parseFloat(getComputedStyle(element).fontSize),
  );
  return narrow && (lines > 2 || lines > words) && "collapsed";
}

/**
 * Sticky bars, sheets, menus and dialogs cover the page on purpose, so only texts of the same
 * layer are compared.
 */
function overlaps(texts) {
  const layerOf = (element) =>
    lineage(element).find(
      (at) =>
        at.matches("dialog, :popover-open") ||
        ["fixed", "sticky", at.matches("aside") && "absolute"].includes(
          getComputedStyle(at).position,
        ),
    );
  const layered = texts.map((entry) => ({ ...entry, layer: layerOf(entry.element) }));
  return layered.flatMap((entry, nth) =>
    layered
      .slice(0, nth)
      .filter(
        (other) =>
          other.layer === entry.layer &&
          entry.seen.some((box) => other.seen.some((second) => hasArea(common(box, second)))),
      )
      .map((other) => ({
        kind: "overlap",
        text: `${entry.text} / ${other.text}`,
        element: entry.element,
      })),
  );
}

function pathOf(element) {
  const named = [...lineage(element)]
    .filter((at) => at === element || at.classList.length)
    .slice(0, 3);
  return named
    .map((at) => [at.localName, ...at.classList].join("."))
    .reverse()
    .join(" ");
}
