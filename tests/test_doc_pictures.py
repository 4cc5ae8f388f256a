"""Every guide to a screen has a picture, and every picture is shown and can be retaken."""

import pytest

from tests.manual_pages import DOCS, PAGES, ROOT
from tests.tools.doc_pictures.catalogue import FOLDER, RECIPES, choose_pictures, find_pictures

WITHOUT_A_SCREEN = {"add-a-strategy", "add-a-system", "extend-the-course", "pull-requests", "python", "static-site"}
"""Guides to the terminal or to code."""
MAX_BYTES = {".webp": 150_000, ".gif": 700_000}


def test_every_guide_to_a_screen_has_a_picture():
    guides = [*DOCS.glob("guides/*.md"), ROOT / "README.md", DOCS / "getting-started.md", DOCS / "operations/administration.md"]
    assert {guide.stem for guide in guides if not find_pictures(guide)} == WITHOUT_A_SCREEN


def test_the_pages_the_files_and_the_recipes_agree():
    shown = {file for page in PAGES for file in find_pictures(page)}
    assert shown == set(FOLDER.glob("[!.]*")) == {FOLDER / name for name in RECIPES}


def test_every_picture_is_small_and_described():
    for page in PAGES:
        for file, text in find_pictures(page).items():
            assert file.stat().st_size <= MAX_BYTES[file.suffix], file.name
            assert len(text.split()) >= 5, f"{page.name} does not describe {file.name}"


@pytest.mark.parametrize(
    ("words", "names"),
    [
        (["raft"], ["raft.webp"]),
        (["docs/guides/draw.md", "workbench"], ["workbench.webp"]),
        (["README", "first-fault.webp"], ["edit.gif", "crash.gif", "first-fault.webp"]),
        ([], list(RECIPES)),
    ],
)
def test_the_command_takes_pages_and_pictures(words, names):
    assert choose_pictures(words) == names


def test_the_command_refuses_a_page_without_a_picture():
    with pytest.raises(ValueError, match="python is neither"):
        choose_pictures(["raft", "python"])
