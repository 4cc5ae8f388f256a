"""Loads the exercises: each is a step of kit_steps.py with its page, pages/<step>.json."""

from dataclasses import dataclass
from functools import cache
from pathlib import Path

from simulator.scenarios.exercises.document import ExercisePage
from simulator.scenarios.exercises.kit_steps import STEPS, Step

PAGES = Path(__file__).parent / "pages"
BUG_SEED = 1
"""With this seed, every planted bug fails its test."""


@dataclass(frozen=True, slots=True)
class Exercise:
    """A step and its page."""

    step: Step
    page: ExercisePage

    @property
    def flags(self) -> str:
        """The setup and targets of the test that the solution passes and the planted bug fails."""
        return f"{self.step.flags} {self.page.targets}"

    def command(self, program: str, flags: str = "") -> str:
        """The command that tests `program` in a kit's folder, with the exercise's flags unless others are given."""
        return f"distviz maelstrom test -w {self.step.workload} --bin {program} {flags or self.flags} --deterministic"

    def go_command(self, package: str, flags: str = "") -> str:
        """Like `command`, for the folder of a Go program."""
        return f"distviz maelstrom test -w {self.step.workload} --go {package} {flags or self.flags}"

    def bug_command(self) -> str:
        """The command that exposes the planted bug."""
        return f"{self.command(f'bugs/{self.step.name}.py')} --seed {BUG_SEED}"


@cache
def exercises() -> dict[str, Exercise]:
    """The exercises in teaching order. Their keys, such as "build-lin-kv", are stored with learners' answers."""
    pages = {step: ExercisePage.model_validate_json((PAGES / f"{step.name}.json").read_bytes()) for step in STEPS}
    return {f"build-{step.name.replace('_', '-')}": Exercise(step, page) for step, page in pages.items()}
