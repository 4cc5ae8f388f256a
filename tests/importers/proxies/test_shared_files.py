"""The configurations of real runs, and public ones. They are kept beside the repository."""

import io
import json
from pathlib import Path

import pytest

from simulator.importers import proxies
from simulator.scenarios.document import merged, parse
from simulator.scenarios.mistake import Mistake
from tests.importers.proxies.reading import applied, read, servers

pytestmark = pytest.mark.proof

SHARED = Path(__file__).resolve().parents[4] / "shared"


def files(*patterns):
    found = sorted(path for pattern in patterns for path in SHARED.glob(pattern))
    if not found:
        pytest.skip(f"shared/{patterns[0]} is not here")
    return found


def test_configurations_of_real_runs_combine_with_their_scenarios():
    for path in files("real/data/*/nginx.conf", "real/data/*/haproxy.cfg"):
        base = parse(json.loads((path.parent / "scenario.json").read_text(encoding="utf-8")))
        document = applied(path.read_bytes(), base.document())
        assert (document.actions, document.config["arrivals"]) == (base.actions, base.config["arrivals"]), path
        assert all(servers(document, name) == servers(base, name) for name in ("speed", "slots")), path
        assert proxies.warnings_of(document) == [], path


def test_public_configurations_are_read_or_refused_with_a_message():
    paths, refused = files("samples/proxies/*__*"), []
    for path in paths:
        content = path.read_bytes()
        try:
            setup = read(content, proxies.upstreams(io.BytesIO(content), path.name)[0])
        except Mistake:
            refused.append(path.name)
            continue
        document = parse(proxies.apply(setup, None))
        assert proxies.lines_to_change(document, merged(document.config, document.compare[1].config), setup).edits, path
    assert len(refused) <= len(paths) // 10, refused
