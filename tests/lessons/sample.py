"""A small lesson for the tests of the format: a client writes to one replica, with a delay of 10 or 30 ms each way."""

from functools import cache

from simulator.course.build import Simulate, build_introduction, build_step
from simulator.course.built import BuiltLesson
from simulator.course.document import Lesson
from simulator.course.parser import chapter_and_language, parse_content
from simulator.course.run_data import RunData

FILE = "basics.en.md"
TEXT = """\
---
format: distviz-lesson/1
names: {client-0: Zoë}
scenarios:
  store:
    system: replicated_store
    duration_s: 0.21
    config:
      replication: {name: dynamo, n: 1, r: 1, w: 1, sloppy: false}
      replicas: 1
      clients: 1
      think_ms: null
      network: {delay: {law: constant, delay_ms: =delay}}
    actions:
      - {at_ms: 100, kind: write, target: client-0, params: {key: x, value: tea}}
pictures:
  pair:
    kind: nodes
    columns: [[client-0], [replica-0]]
    message: {label: =it.kind}
    node:
      - when: =it.role == 'replica'
        text: =get(it, 'store.x.value', 'empty')
---
# Messages

The lead.

## A round trip {#round-trip}

A [request](tone:request) takes {delay} ms.

```yaml figure
controls:
  - {name: delay, label: Delay, kind: slider, values: [10, 30], unit: ms, start: 30}
scenario: {from: store}
facts:
  took: =operations[0].latency_ms
pictures:
  - from: pair
description: A client and a replica.
captions:
  - {at_ms: 100, text: The write begins.}
question:
  text: Is it done in 50 ms?
  pause_ms: 105
  choices:
    - {key: yes, text: Yes, when: =took <= 50}
    - {key: no, text: No, when: =took > 50}
  answers: [yes, no]
outcomes:
  - {when: =took > 0, title: "{took} ms"}
claims:
  twice the delay: =took == 2 * delay
```

A [call](concept:remote-procedure-call) takes twice the delay: {took} ms, or {took@10} ms nearby.

## Playground {#playground}

```yaml figure
controls:
  - {name: delay, label: Distance, kind: choice, values: [10, 30]}
  - {name: crash, label: Crash, kind: switch, values: [false, true], labels: [off, on], start: true}
scenario:
  from: store
  actions:
    - {when: =crash, at_ms: 50, kind: crash, target: replica-0}
pictures:
  - {from: pair, title: Both}
description: The same nodes.
outcomes:
  - title: =f"{delay} {state('replica-0').health}"
```
"""
RUNS = cache(RunData)


def edited(old, new):
    assert TEXT.count(old) == 1
    return TEXT.replace(old, new)


def built(text=TEXT, lesson=None):
    return build_lesson(lesson or parse_lesson(text, FILE), RUNS)


def build_lesson(lesson: Lesson, simulate: Simulate = RunData) -> BuiltLesson:
    """Raises LessonError."""
    introduction = build_introduction(lesson)
    *steps, playground = (build_step(lesson, step, simulate) for step in lesson.sections)
    return {**introduction, "steps": steps, "playground": playground}


def parse_lesson(text: str, file: str):
    """What a file with this text states."""
    return parse_content(text.encode(), file, *chapter_and_language(file))
