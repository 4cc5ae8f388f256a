"""Gestures on the canvas of the diagram editor, as a person makes them with a mouse or a finger."""

from playwright.sync_api import expect


def part(page, name):
    """A component on the canvas."""
    return page.locator(f'[data-part="{name}"]')


def middle(locator):
    box = locator.bounding_box()
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def add(page, *titles):
    """Clicks these kinds in the palette."""
    for title in titles:
        count = page.locator("[data-part]").count()
        page.get_by_role("button", name=f"Add: {title}", exact=True).click()
        expect(page.locator("[data-part]")).to_have_count(count + 1)


def drag(page, start, end):
    page.mouse.move(*start)
    page.mouse.down()
    page.mouse.move(*end, steps=3)
    page.mouse.up()


def swipe(page, start, end):
    """A drag with one finger."""
    session = page.context.new_cdp_session(page)
    for kind, points in (("touchStart", [start]), ("touchMove", [end]), ("touchEnd", [])):
        session.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [{"x": x, "y": y} for x, y in points]})


def connect(page, source, target):
    """Drags the handle of one card onto another."""
    part(page, source).hover()
    drag(page, middle(page.locator(f'[data-handle="{source}"]')), middle(part(page, target)))
    expect(part(page, target)).to_have_attribute("aria-pressed", "true")
