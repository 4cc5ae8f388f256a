"""What a lane of a question's run shows, for the functions in tests/course/answers."""

import json
from functools import cache, cached_property, lru_cache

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
        return self._run.played[0]

    @property
    def segments(self):
        return self._run.played[1]

    @property
    def story(self):
        """The Chronicle of the whole run. Actor systems only."""
        return self._run.story

    def summary_at(self, t_ns):
        """The summary of the run up to `t_ns`."""
        return json.loads(self._run.summary_at(t_ns))

    def rows(self, table):
        """All rows of a table that the trace stores by column, such as "requests", as {column: list}."""
        found = {}
        for block in prepare(self.document).columns(table):
            for name, column in block.items():
                found.setdefault(name, []).extend(column)
        return found

    def state(self, node, t_ns):
        """The fields of an actor after all events up to `t_ns`."""
        story = self.story
        fields = {field: value for name, field, value in story.first if name == node}
        for event in story.order:
            if story.at_ns(event) <= t_ns and story.where(event) == node:
                fields.update(story.changes.get(event, ()))
        return fields


class _Run:
    def __init__(self, document):
        self.document = document
        self.summary_at = cache(self._summary_at)

    @cached_property
    def played(self):
        playing = prepare(self.document)
        segments = list(playing.segments())
        return playing.summary(), segments

    @cached_property
    def story(self):
        return prepare(self.document).story()

    def _summary_at(self, t_ns):
        playing = prepare(self.document)
        playing.live(t_ns)
        return json.dumps(playing.summary())


@lru_cache(maxsize=8)
def _run(scenario, lane):
    """lane: None, an index into the scenario's `compare`, or overrides of its config as JSON."""
    document = builtin()[scenario]
    if lane is None:
        return _Run(document)
    return _Run(with_config(document, document.compare[lane].config if isinstance(lane, int) else json.loads(lane)))
