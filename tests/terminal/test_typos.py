"""The terminal names the wrong word of a configuration, which the saved results hide, and says that a file is empty."""

import pytest

from tests.python_api.stress_cases import SMALL_FLAGS
from tests.terminal.screens import call

pytestmark = pytest.mark.slow

HAPROXY = "backend shop\n  mode http\n  server a 192.0.2.1:80 check\n  server b 192.0.2.2:80 check\n"


@pytest.mark.parametrize("has_base", [False, True])
def test_only_the_report_names_the_wrong_word(tmp_path, has_base):
    old, new, saved = tmp_path / "old.cfg", tmp_path / "new.cfg", tmp_path / "result.json"
    old.write_text(HAPROXY)
    new.write_text(HAPROXY.replace("check", "chekc", 1))
    base = ["--base", old] if has_base else []
    result = call("stress", "--proxy-config", new, *base, "--tests", "none", *SMALL_FLAGS, "--jobs", "1", "-o", saved)
    assert "Line 3, server … chekc:" in result.out.replace("...", "…")
    assert "… chekc" not in saved.read_text() and "Line 3, server … ?:" in saved.read_text()


@pytest.mark.parametrize("content", [b"", b"\xef\xbb\xbf \n"])
@pytest.mark.parametrize("command", ["simulate", "stress", "fix", "compare", "hunt", "import"])
def test_an_empty_file_is_called_empty(tmp_path, command, content):
    (path := tmp_path / "empty.conf").write_bytes(content)
    result = call(command, path)
    assert result.code and "is empty" in result.err
