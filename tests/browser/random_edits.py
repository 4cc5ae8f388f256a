"""Edits a scenario's form at random, and reads what it shows. It knows the kinds of control, but no system's fields."""

from random import Random
from typing import TypedDict

from playwright.sync_api import Page

OTHERS = ":disabled, .help, .setup-bar *, .form-foot *, .draft-note *, [data-path=lanes] *"
CONTROLS = f"#form :is(input, select, textarea, button):not({OTHERS})"
READ = """(controls) => {
  for (const details of document.querySelectorAll("#form details")) details.open = true;
  return controls.map((control, index) => ({
    index,
    kind: control.inputMode || control.type,
    path: control.closest("[data-path]")?.dataset.path ?? "",
    isField: control.id === `field-${control.closest("[data-path]")?.dataset.path.replaceAll(".", "-")}`,
    value: control.type === "checkbox" || control.type === "radio" ? control.checked : control.value,
    choices: [...(control.options ?? control.list?.options ?? [])].map(({ value }) => value),
    isVisible: control.checkVisibility(),
  }));
}"""


class Control(TypedDict):
    """`isField`: whether it shows the value at `path`, rather than being a part of that value's editor."""

    index: int
    kind: str
    path: str
    isField: bool
    value: str | bool
    choices: list[str]
    isVisible: bool


def read_controls(page: Page) -> list[Control]:
    """Open every collapsed section, and return the controls that edit the document."""
    page.locator(CONTROLS).first.wait_for()
    return page.locator(CONTROLS).evaluate_all(READ)


def read_screen(page: Page) -> dict[str, object]:
    """Return the value that each field shows, by its path in the document, and the titles of the lanes."""
    fields = [control for control in read_controls(page) if control["isField"] and control["kind"] != "button"]
    lanes = page.locator(".carried-lanes b").all_inner_texts()
    return {field["path"]: _read_value(field) for field in fields} | {"lane titles": lanes}


def edit_at_random(page: Page, rng: Random) -> None:
    """Use one control. Each section is equally likely, so that the few controls of the actions or the SLO get their turn."""
    sections: dict[str, list[Control]] = {}
    for control in read_controls(page):
        if control["isVisible"]:
            sections.setdefault(_name_section(control["path"]), []).append(control)
    control = rng.choice(rng.choice([*sections.values()]))
    element = page.locator(CONTROLS).nth(control["index"])
    if control["kind"] == "select-one":
        element.select_option(rng.choice(control["choices"]))
    elif control["kind"] in ("decimal", "text", "textarea"):
        element.fill(_draw_text(control, rng))
    else:
        element.dispatch_event("click")


def find_mismatches(screen: dict[str, object], document: dict[str, object]) -> dict[str, tuple[object, object]]:
    """Return the fields that show another number, text or truth value than `document` has. It omits some defaults."""
    pairs = {path: (shown, _look_up(document, path)) for path, shown in screen.items()}
    return {path: pair for path, pair in pairs.items() if not _is_shown_as(*pair)}


def _name_section(path: str) -> str:
    first, *others = path.split(".")
    return ".".join([first, *others[:1]]) if first in ("config", "lanes") else first


def _read_value(control: Control) -> object:
    if control["kind"] != "decimal" or not control["value"]:
        return control["value"]
    number = float(control["value"])
    return round(number * 1e9) if control["path"].endswith("at_ns") else number


def _draw_text(control: Control, rng: Random) -> str:
    if control["kind"] != "decimal":
        return rng.choice(control["choices"] or [f"name{rng.randrange(100)}"])
    number = float(control["value"] or 1)
    return f"{rng.choice([number + 1, number * 2, number // 2, number / 2]):.9g}"


def _look_up(value: object, path: str) -> object:
    for name in path.split("."):
        if isinstance(value, list):
            value = {str(index): item for index, item in enumerate(value)}
        value = value.get(name) if isinstance(value, dict) else None
    return value


def _is_shown_as(shown: object, stored: object) -> bool:
    if isinstance(stored, dict):  # a choice between groups of options, or the checkbox of a group
        return shown is True or shown in stored.values()
    return stored is None or shown in (stored, str(stored), str(stored).removesuffix(".0"))
