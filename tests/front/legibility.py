"""Measures font sizes and overlap on the stage's canvases."""

LEAST_PX = 11
MEASURE = """() => {
  const draw = CanvasRenderingContext2D.prototype.fillText;
  window.drawn = new Map();
  CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
    const { a, b } = this.getTransform();
    const size = (parseFloat(/([\\d.]+)px/.exec(this.font)[1]) * Math.hypot(a, b)) / devicePixelRatio;
    if (this.canvas.closest(".lane-canvas")) window.drawn.set(`${size.toFixed(1)} px: ${text}`, size);
    return draw.call(this, text, ...place);
  };
}"""


def apart(a, b):
    """Whether two boxes do not overlap."""
    beside = a["x"] + a["width"] <= b["x"] or b["x"] + b["width"] <= a["x"]
    return beside or a["y"] + a["height"] <= b["y"] or b["y"] + b["height"] <= a["y"]
