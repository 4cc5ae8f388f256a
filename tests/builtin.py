"""Which systems and strategies are built in and which are custom.

`python -m tests.builtin` records the digests of new scenarios of built-in systems.

`python -m tests.builtin KEY` makes this system or strategy built-in.

A built-in system has recorded digests; a built-in strategy has messages in the Chinese catalogue. The tests require both languages of each
and, of a system, six scenarios, three planted bugs and digests that never change. Each planted bug needs a setup in
tests/systems/planted_bugs.py and a witness (`make witnesses ONLY=KEY`), and each scenario that violates an invariant needs an entry in
tests/scenarios/expected_violations.py. This command writes neither.

Custom systems and strategies only have to run; none of these requirements apply to them.
"""

import json
import re
import sys
from functools import cache
from pathlib import Path

from simulator.engine import ENGINE_VERSION
from simulator.engine.system import registered
from simulator.parts.balancing import strategies as balancing
from simulator.scenarios import library
from simulator.scenarios.document import ScenarioDocument

ROOT = Path(__file__).resolve().parent.parent
GOLDEN = ROOT / "tests/scenarios/golden.json"
CATALOGUE = ROOT / "simulator/web/locale/zh_Hans/LC_MESSAGES/django.po"


@cache
def systems() -> tuple[str, ...]:
    """The keys of the built-in systems."""
    recorded = json.loads(GOLDEN.read_text(encoding="utf-8"))["digests"]
    found = {document.system for name, document in library.builtin().items() if name in recorded}
    return tuple(key for key in registered() if key in found)


@cache
def strategies() -> tuple[str, ...]:
    """The names of the built-in strategies."""
    named = set(re.findall(r"/strategies/(\w+)\.py", CATALOGUE.read_text(encoding="utf-8")))
    return tuple(name for name in balancing.strategies() if name in named)


def builtin() -> dict[str, ScenarioDocument]:
    """The scenarios of the built-in systems, in the order of the gallery."""
    return {name: document for name, document in library.builtin().items() if document.system in systems()}


def own_files() -> set[Path]:
    """The modules and packages of custom systems and strategies."""
    own = [ROOT / "simulator/systems" / key for key in registered() if key not in systems()]
    own += [Path(strategy.pick.__code__.co_filename) for name, strategy in balancing.strategies().items() if name not in strategies()]
    return {*own, *(path.with_suffix(".py") for path in own)}


def own_models() -> set[str]:
    """The Config class names of custom strategies, as they appear in the load balancer's JSON Schema."""
    return {strategy.config.__name__ for name, strategy in balancing.strategies().items() if name not in strategies()}


def own_words() -> set[str]:
    """The lowercase words in the gallery titles and summaries of custom systems."""
    texts = [text for key, facts in registered().items() if key not in systems() for text in (facts.title, facts.summary)]
    return {word.lower() for text in texts for word in re.findall(r"\w+", text)}


def record(keys: list[str]) -> None:
    """Record the digests of all scenarios of the built-in systems, and of the systems `keys`, that have none yet."""
    from tests.scenarios.digests import SEEDS, frozen, simulate  # avoids a circular import

    golden, known = frozen(), frozen()["digests"]
    if golden["engine"] != ENGINE_VERSION:
        sys.exit("ENGINE_VERSION was bumped: run `python -m tests.scenarios.digests --record`.")
    for key in keys:
        if not any(document.system == key for document in library.builtin().values()):
            sys.exit(f"There is no scenario of a system {key}: add simulator/scenarios/builtin/{key}/<name>.json.")
    wanted = {name: document for name, document in library.builtin().items() if document.system in (*systems(), *keys)}
    golden["digests"] = {
        name: known.get(name) or {str(seed): simulate(document, seed)["digest"] for seed in SEEDS} for name, document in wanted.items()
    }
    GOLDEN.write_text(json.dumps(golden, indent=1) + "\n", encoding="utf-8")
    print("recorded:", ", ".join(name for name in wanted if name not in known) or "nothing is new")


def main(keys: list[str]) -> None:
    """See the module docstring."""
    record([key for key in keys if key not in balancing.strategies()])
    if keys:
        from tests.tools import messages  # avoids a circular import

        sys.exit(messages.main(keys))


if __name__ == "__main__":
    main(sys.argv[1:])
