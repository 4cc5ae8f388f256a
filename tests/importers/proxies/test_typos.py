"""An unknown or invalid line is found in any block, and only its owner sees the wrong word. NGINX and HAProxy must agree."""

import json
from io import BytesIO

import pytest

import distviz
from simulator.importers import proxies
from simulator.importers.proxies.typo_search import list_typos, list_wordings, write_warning
from tests.importers.proxies.real_syntax import check_with_program
from tests.importers.proxies.typo_samples import FILES, HAPROXY, NGINX, TYPOS

pytestmark = pytest.mark.slow


def read(text):
    return proxies.read(BytesIO(text.encode()), "proxy.conf")


@pytest.mark.parametrize(("product", "old", "new", "word"), TYPOS)
def test_a_typo_is_found_with_its_line_and_word(product, old, new, word):
    text = FILES[product]
    line = text.count("\n", 0, text.index(old)) + 1
    typos = list_typos(read(text.replace(old, new)))
    assert {(typo.finding.lines[0], typo.written.split()[-1]) for typo in typos} == {(line, word)}


@pytest.mark.parametrize(("product", "old", "new", "word"), TYPOS)
def test_the_real_program_rejects_each_of_them(product, old, new, word, tmp_path):
    with pytest.raises(AssertionError):
        check_with_program(product, FILES[product].replace(old, new), tmp_path)


@pytest.mark.parametrize("product", FILES)
def test_a_valid_file_has_none(product, tmp_path):
    assert list_typos(read(FILES[product])) == []
    check_with_program(product, FILES[product], tmp_path)


@pytest.mark.parametrize(
    "text",
    [
        NGINX.replace("weight=2", "hunter2"),
        HAPROXY.replace("inter 2s", "hunter2"),
        ":80 {\n\treverse_proxy a:80 b:80 {\n\t\tlb_policy hunter2\n\t}\n}\n",
    ],
)
def test_the_wrong_word_is_not_stored(text, tmp_path):
    (tmp_path / "proxy.conf").write_text(text)
    document = distviz.load_scenario(distviz.read_proxy_config(tmp_path / "proxy.conf")).document
    assert "hunter2" not in json.dumps(document.document())
    setup = read(text)
    typos = list_typos(setup)
    warning = write_warning(setup, typos[0])
    assert warning in setup.warnings and "hunter2" not in warning
    assert "hunter2" in list_wordings(setup, typos)[warning]
