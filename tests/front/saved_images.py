"""Saves the stage's picture as an image and reads it back."""

import xml.etree.ElementTree as xml
from pathlib import Path

SVG = "{http://www.w3.org/2000/svg}"


def asked(page, words):
    """Find a command in the palette and run it."""
    page.keyboard.press("Control+k")
    page.get_by_role("combobox", name="Find a command").fill(words)
    page.keyboard.press("Enter")


def saved_svg(page) -> xml.Element:
    with page.expect_download() as download:
        asked(page, "image (SVG)")
    assert download.value.suggested_filename.endswith(".svg")
    return xml.fromstring(Path(download.value.path()).read_text(encoding="utf-8"))


def texts(root: xml.Element) -> list[str]:
    return [element.text for element in root.iter(f"{SVG}text") if element.get("aria-hidden") != "true"]
