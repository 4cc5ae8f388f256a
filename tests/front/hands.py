"""Hands on the picture of a protocol: nodes are found as a person finds them, by trying where they answer."""

FIND = """async ([node, whole]) => {
  const canvas = document.querySelector(".lane-canvas");
  const { left, top, width, height } = canvas.getBoundingClientRect();
  const at = async (x, y, within = false) => {
    // What nothing stands under needs no click, and no wait for the picture that would follow.
    canvas.dispatchEvent(new PointerEvent("pointermove", { clientX: left + x, clientY: top + y, bubbles: true }));
    if (!canvas.closest(".on-thing")) return false;
    canvas.dispatchEvent(new PointerEvent("click", { clientX: left + x, clientY: top + y, bubbles: true }));
    await new Promise(requestAnimationFrame);
    const told = document.querySelector(".inspector-head h2").textContent;
    return told === node || (within && told.startsWith("Block ")); // what a node holds answers for itself
  };
  const edge = async (x, y, dx, dy) => { // the last of the steps that still answers, by halving
    let [inside, outside] = [0, 1];
    while (await at(x + outside * dx, y + outside * dy, true)) [inside, outside] = [outside, 2 * outside];
    while (outside - inside > 1) {
      const middle = (inside + outside) >> 1;
      if (await at(x + middle * dx, y + middle * dy, true)) inside = middle;
      else outside = middle;
    }
    return [x + inside * dx, y + inside * dy];
  };
  // Each click on a thing waits for the inspector: few points first, then as many as a small node needs.
  for (const [down, across] of [[60, 160], [36, 80]]) for (let y = 20; y < height; y += down) for (let x = 20; x < width; x += across) {
    if (!(await at(x, y))) continue;
    if (!whole) return [x, y];
    const [[x0], [x1], [, y0], [, y1]] = [await edge(x, y, -6, 0), await edge(x, y, 6, 0), await edge(x, y, 0, -6), await edge(x, y, 0, 6)];
    return [x0, y0, x1 - x0, y1 - y0];
  }
  return null;
}"""


def box_of(page, node):
    """Where a node answers to clicks, in the picture's own coordinates: x, y, width, height."""
    return _found(page, node, whole=True)


def point_on(page, node):
    """A point of the page where a node answers to clicks."""
    area = page.locator(".lane-canvas").bounding_box()
    x, y = _found(page, node, whole=False)
    return area["x"] + x, area["y"] + y


def choose_from(page, button, entry):
    """Click an entry in the menu of a button in the head of the stage."""
    page.locator(".stage-tools").get_by_role("button", name=button, exact=True).click()
    page.get_by_role("menuitem", name=entry).click()


def _found(page, node, whole):
    found = page.evaluate(FIND, [node, whole])
    assert found, f"{node} answered to no click"
    return found


def draw(page, *points):
    """A stroke over the picture, through points in its own coordinates."""
    area = page.locator(".lane-canvas").bounding_box()
    (x, y), *rest = points
    page.mouse.move(area["x"] + x, area["y"] + y)
    page.mouse.down()
    for x, y in rest:
        page.mouse.move(area["x"] + x, area["y"] + y, steps=8)
    page.mouse.up()
