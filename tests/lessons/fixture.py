"""A small lesson for tests of the machinery, and the fixture `custom_lesson`, which every test can use.

Its steps are `one-server` and `overload`; the latter asks a question with the choices `empty` and `grows` (right).
The playground has four runs.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest

CHAPTER = "load-balancing"

TEXT = """---
format: distviz-lesson/1
minutes: 3
scenarios:
  base:
    system: load_balancer
    duration_s: 1
    config:
      arrivals: {law: deterministic, rate_per_s: =rate}
      service: {law: deterministic, mean_ms: 100}
      servers: [{count: 1}]
papers:
  - {authors: A. Author, title: On queues, year: 1961, url: "https://example.org/queues"}
---

# A small lesson

Queues in two steps.

## One server {#one-server}

The [server](tone:server) gets {rate} requests a second.

```yaml figure
controls: [{name: rate, label: Rate, kind: slider, values: [4, 8]}]
scenario: {from: base}
pictures: [{kind: queues}]
description: One server.
outcomes: [{title: No queue, text: "It serves {rate} a second.", tone: ok}]
claims:
  gets {rate} requests: =config.arrivals.rate_per_s == rate
```

## Overload {#overload}

Now it gets {rate}.

```yaml figure
controls: [{name: rate, label: Rate, kind: choice, values: [4, 20], start: 20}]
scenario: {from: base}
facts: {queued: "=state('server-0').queued"}
pictures: [{kind: queues}]
description: One busy server.
outcomes: [{title: Result, text: "{queued} are queued."}]
question:
  text: What happens to the queue?
  pause_ms: 100
  choices:
    - {key: empty, text: It stays empty, when: =queued == 0, feedback: The server is too slow.}
    - {key: grows, text: It grows, when: =queued > 0}
  answers: [empty, grows]
```

The backlog is {queued}.

## Playground {#playground}

Try it.

```yaml figure
controls:
  - {name: rate, label: Rate, kind: slider, values: [4, 20]}
  - {name: count, label: Servers, kind: choice, values: [1, 2]}
scenario: {from: base, config: {servers: [{count: =count}]}}
pictures: [{kind: queues}]
description: Some servers.
outcomes: [{title: Result, text: "{count} at {rate} a second."}]
```
"""

CHINESE = TEXT.replace("A small lesson", "一节小课").replace("One server", "一台服务器")


def write_lesson(folder: Path, text: str = TEXT, chapter: str = CHAPTER, language: str = "en") -> Path:
    """Write a lesson file, and return its path."""
    folder.mkdir(parents=True, exist_ok=True)
    path = folder / f"{chapter}.{language}.md"
    path.write_text(text, encoding="utf-8")
    return path


@pytest.fixture
def custom_lesson(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """The English file of TEXT, which replaces the lesson of CHAPTER in both languages. Changes to its folder apply at once."""
    path = write_lesson(tmp_path_factory.mktemp("lessons"))
    # The shared `monkeypatch` can outlive another fixture that sets this variable, and would then restore that fixture's value.
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("DISTVIZ_LESSONS", str(path.parent))
        yield path
