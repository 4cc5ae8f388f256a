"""Random fixes for the committed configurations, in random layouts: the patched file reads back as simulated, and the rest of it stays."""

import codecs
import io
import json
import random
import re
from collections import Counter
from pathlib import Path

import pytest
import yaml

from simulator.importers import proxies
from simulator.importers.proxies.listing import list_lines
from simulator.importers.proxies.read_back import read_back
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.withheld import Withheld
from tests.importers.proxies import go_samples
from tests.importers.proxies.patching import REMEDIES, assert_reads_back, fix_config, import_file, patch_file
from tests.importers.proxies.wanted_changes import FILES

pytestmark = pytest.mark.slow

CORPUS = {f"corpus/{path.name}": path.read_text(encoding="utf-8") for path in sorted((Path(__file__).parent / "corpus").iterdir())}
GO = {name: text for name, text in vars(go_samples).items() if name.startswith(("CADDY", "TRAEFIK")) and isinstance(text, str)}
ENVOY = yaml.safe_load(FILES["envoy"])
GENERATED = {
    "envoy as JSON": json.dumps(ENVOY, indent="\t") + "\n",
    "envoy on one line": json.dumps(ENVOY),
    "envoy in flow style": yaml.safe_dump(ENVOY, default_flow_style=True, sort_keys=False),
    "nginx on one line": " ".join(re.sub(r"(?m)(?:^|  )#.*", "", FILES["nginx"]).split()),
}
TEXTS = FILES | CORPUS | GO | GENERATED
ROUNDS = 5
SETTINGS = re.compile(
    rb"server|reverse_proxy|service: shop\}|LOGICAL_DNS|proxy_|_pass|limit_req|least_conn|hash|random|sticky|"
    rb"balance|cookie|stick |timeout|retr|option|maxconn|lb_|to |health|"
    rb"fail|max_|min_|unhealthy|transport|interval|middlewares|strategy|attempts|status|amount|average|period|burst|httpOnly|maxAge|"
    rb"threshold|ejection|consecutive|percent|choice|slow_start|value|\b5\d\d\b|^[\s{}\[\],-]*$",
    re.I,
)
"""What a line that a fix changes may be about. In JSON, a closing bracket gets a comma."""


def vary(text, rng):
    """The bytes of `text` as some editor would save it, and the comments in it."""
    is_yaml, has_comments = not re.search(r"[;\]]$|^(?:defaults|\S.* \{)$", text, re.M) or "static_resources" in text, text[0] != "{"
    lines = text.rstrip("\n").split("\n")
    if not is_yaml and "loadBalancer:" not in text and rng.random() < 0.5:
        lines = [re.sub(r"^(?: {4})+", lambda found: "\t" * (len(found[0]) // 4), line) for line in lines]
    if has_comments:
        lines = [
            f"{line}  # café {index}" if "#" not in line and rng.random() < 0.4 and not line.endswith(("|", "\\")) else line
            for index, line in enumerate(lines)
        ]
    newline, encoding = rng.choice(["\n", "\r\n"]), rng.choice(["utf-8", "utf-8", "latin-1"])
    content = (newline.join(lines) + rng.choice([newline, ""])).encode(encoding)
    return codecs.BOM_UTF8 + content if encoding == "utf-8" and rng.random() < 0.3 else content


def assert_rest_stays(before, after):
    """A last line may get a line end."""
    old, new = (Counter(line for line in re.split(rb"\r\n" if b"\r" in before else rb"\n", each)) for each in (before, after))
    assert [line for line in old - new if not SETTINGS.search(line.partition(b"#")[0]) and line + b"," not in new] == []
    assert after.startswith(codecs.BOM_UTF8) == before.startswith(codecs.BOM_UTF8)
    assert after.endswith(b"\n") == before.endswith(b"\n")
    assert after.count(b"\r\n") == after.count(b"\n") * (b"\r" in before)
    for line in (line for line in old - new if b"# caf" in line and re.match(rb"\s*(?:server|proxy_|timeout|lb_policy )", line)):
        assert line[line.index(b"# caf") :] in after, line


@pytest.mark.parametrize("most_patches", [1, pytest.param(ROUNDS, marks=pytest.mark.soak)])
@pytest.mark.parametrize("name", TEXTS)
def test_a_patched_file_reads_back_as_simulated_and_keeps_its_other_lines(name, most_patches, tmp_path):
    rng, patched = random.Random(name), 0
    for _ in range(ROUNDS):
        content = vary(TEXTS[name], rng)
        document, setup = import_file(content, rng.choice(proxies.upstreams(io.BytesIO(content), name)))
        assert read_back(document, document.config) == document.config
        try:
            config = fix_config(document, *rng.sample(list(REMEDIES), rng.randint(1, 8)))
        except Withheld:
            continue
        except Mistake as error:
            assert isinstance(error, Withheld) or "not in the file" in str(error)
            continue
        assert read_back(document, config) == config
        if list_lines(document, config):
            try:
                after = patch_file(document, config, setup, tmp_path)
            except Mistake as error:
                assert "may hold a secret" in str(error) or "only adds servers" in str(error)
                continue
            assert_reads_back(document, config, setup, after)
            assert_rest_stays(content, after)
            patched += 1
        if patched == most_patches:
            break
    assert patched or name.endswith(("on one line", "in flow style"))  # a secret shares its line with the settings
