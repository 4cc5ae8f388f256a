"""What a lane of a question's run shows, for the functions in tests/course/answers."""

import json
from collections import defaultdict
from functools import cache, cached_property, lru_cache

import numpy as np

from simulator.engine.runtime.garbage import rare_collections
from simulator.scenarios.document import with_config
from simulator.scenarios.library import builtin
from simulator.scenarios.play import prepare


class Observed:
    """One lane, with the question's times. Everything is computed on first use and shared between the questions on that lane."""

    def __init__(self, question, lane):
        self.from_ns, self.pause_ns, self.until_ns = question.from_ns, question.pause_ns, question.until_ns
        self._run = _run(question.scenario, lane if lane is None or isinstance(lane, int) else json.dumps(lane.config))
        self.document = self._run.document

    @property
    def summary(self):
        """The summary of the whole run."""
        return self.summary_at(self.document.duration_ns)

    @property
    def segments(self):
        return self.segments_until(self.document.duration_ns)

    @property
    def story(self):
        """The Chronicle of the whole run. Actor systems only."""
        return self._run.story

    @property
    def requests(self):
        """All requests to a load balancer, as {column: array}."""
        return self._run.requests

    def summary_at(self, t_ns):
        """The summary of the run up to `t_ns`."""
        return json.loads(self._run.summary_at(t_ns))

    def segments_until(self, t_ns):
        """The segments that begin at or before `t_ns`."""
        return self._run.segments_until(t_ns)

    def changes(self, node):
        """(event, field, new value) for each change of an actor's fields, oldest first."""
        return self._run.changes[node]

    def state(self, node, t_ns):
        """The fields of an actor after all events up to `t_ns`."""
        story = self.story
        fields = {field: value for name, field, value in story.first if name == node}
        return fields | {field: value for event, field, value in self.changes(node) if story.at_ns(event) <= t_ns}


class _Run:
    def __init__(self, document):
        self.document = document
        self.summary_at = cache(self._summary_at)
        self._segments = []
        self._summarized = None

    @cached_property
    def story(self):
        with rare_collections():
            return prepare(self.document).story()

    @cached_property
    def changes(self):
        by_node = defaultdict(list)
        for event in filter(self.story.changes.get, self.story.order):
            by_node[self.story.where(event)] += [(event, field, value) for field, value in self.story.changes[event]]
        return by_node

    @cached_property
    def requests(self):
        columns = defaultdict(list)
        for block in prepare(self.document).columns("requests"):
            for name, column in block.items():
                columns[name] += column
        return {name: np.array(column, dtype=float if name.endswith("_ns") else None) for name, column in columns.items()}

    def segments_until(self, t_ns):
        """Most questions are about the first half of a run, so the rest is computed only on demand."""
        while not self._segments or self._segments[-1].until_ns <= min(t_ns, self.document.duration_ns - 1):
            self._segments.append(next(self._later_segments))
        return [segment for segment in self._segments if segment.from_ns <= t_ns]

    @cached_property
    def _later_segments(self):
        return prepare(self.document).segments()

    def _summary_at(self, t_ns):
        if self._summarized is None or self._summarized.now_ns > t_ns:
            self._summarized = prepare(self.document, keep=False)
        self._summarized.live(t_ns)
        return json.dumps(self._summarized.summary())


@lru_cache(maxsize=8)
def _run(scenario, lane):
    """lane: None, an index into the scenario's `compare`, or overrides of its config as JSON."""
    document = builtin()[scenario]
    if lane is None:
        return _Run(document)
    return _Run(with_config(document, document.compare[lane].config if isinstance(lane, int) else json.loads(lane)))
