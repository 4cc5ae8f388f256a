"""The editor's patch turns the bytes that were brought into the text on the screen, and changes no other line."""

from base64 import b64encode
from random import Random

import pytest

from simulator.scenarios.mistake import Mistake
from tests.proof import seeds
from tests.studies.edit.patch_downloads import COMMENTS, apply_patch, ask_patch, bring, read_plain

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("tried", seeds(40, 200, soak=5000))
def test_random_edits_in_any_encoding_and_line_ends(tried, tmp_path):
    for seed in tried:
        rng = Random(seed)
        encoding = rng.choice(list(COMMENTS))
        ends = rng.choice([["\n"], ["\r\n"], ["\r"], ["\n", "\r\n"], ["\n", "\r\n", "\r"]])
        mark = rng.choice(["", "\ufeff"]) if encoding != "windows-1252" else ""
        old = [f"old {number} # {COMMENTS[encoding]}{rng.choice(ends)}" for number in range(rng.randrange(20))]
        lines = [line.rstrip() for line in old if rng.random() < 0.8]
        for _ in range(rng.randrange(4)):
            lines.insert(rng.randint(0, len(lines)), rng.choice(["", "}", COMMENTS[encoding]]))
        text, screen = mark + "".join(old) + rng.choice(["", "end"]), "\n".join([*lines, rng.choice(["", "end"])])

        patch = ask_patch({"a.conf": bring(text, encoding)}, {"a.conf": screen})
        patched = apply_patch(patch, {"a.conf": text.encode(encoding)}, tmp_path)["a.conf"]
        assert read_plain(patched, encoding) == screen
        assert patched.decode(encoding).startswith("\ufeff") == bool(mark)
        assert all(line.encode(encoding) in patched for line in old if line.rstrip() in lines)
        if old and len(ends) == 1:
            assert patched.decode(encoding) == mark + screen.replace("\n", ends[0])


def test_names_and_ends_of_files(tmp_path):
    changes = {
        "same.conf": ("a;\n", "a;\n"),
        "sites/站点 1.conf": ("a;\n", "b;\n"),
        "gains-end.conf": ("a;\nb;", "a;\nb;\n"),
        "loses end.conf": ("a;\nb;\n", "a;\nc;"),
        "emptied.conf": ("a;\n", ""),
        "filled.conf": ("", "a;\n"),
        "new/new.conf": (None, "a;"),
        "new empty.conf": (None, ""),
    }
    old = {path: before for path, (before, _after) in changes.items() if before is not None}
    new = {path: after for path, (_before, after) in changes.items()}
    patch = ask_patch({path: bring(text) for path, text in old.items()}, new)
    patched = apply_patch(patch, {path: text.encode() for path, text in old.items()}, tmp_path)
    assert patched == {path: text.encode() for path, text in new.items()}


def test_a_replaced_line_keeps_its_end_and_equal_lines_their_own(tmp_path):
    text = "a;\n}\r\nb;\r\n}\nc;\n"
    patch = ask_patch({"a.conf": bring(text)}, {"a.conf": "a;\n}\nx;\n}\nc;\nd;\n"})
    assert apply_patch(patch, {"a.conf": text.encode()}, tmp_path) == {"a.conf": b"a;\n}\r\nx;\r\n}\nc;\nd;\n"}


@pytest.mark.parametrize(("encoding", "content", "text"), [("gb18030", b"# \x80\n", "# €\n"), ("windows-1252", b"# \x81\n", "# \x81\n")])
def test_bytes_that_only_a_browser_decodes_stay(encoding, content, text, tmp_path):
    brought = {"text": text, "encoding": encoding, "content": b64encode(content).decode()}
    patch = ask_patch({"a.conf": brought}, {"a.conf": text + "a;\n"})
    assert apply_patch(patch, {"a.conf": content}, tmp_path) == {"a.conf": content + b"a;\n"}


def test_a_character_that_the_encoding_lacks_is_refused_with_its_place():
    with pytest.raises(Mistake, match=r"2.*a\.conf.*商.*Windows-1252"):
        ask_patch({"a.conf": bring("# é\n", "windows-1252")}, {"a.conf": "# é\n# 商\n"})


@pytest.mark.parametrize(
    "brought",
    [None, {}, {"a.conf": {"text": "a", "encoding": "rot13"}}, {"a.conf": {"text": "a\nb", "content": "YQ=="}}, {"a.conf": {"text": 1}}],
)
def test_a_wrong_description_of_the_files_is_refused(brought):
    with pytest.raises(Mistake):
        ask_patch(brought, {"a.conf": "b"})
