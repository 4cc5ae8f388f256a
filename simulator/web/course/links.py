"""Where the course's links lead: to this server's pages, or to the files of the static site."""

from collections.abc import Container, Sequence

from django.urls import reverse

from simulator.browser_engine import site_files
from simulator.course.built import BuiltStep, Introduction
from simulator.course.document import Lesson
from simulator.runs.course.lesson_steps import LessonStep
from simulator.runs.course.outlines import OutlineChapter


class ServerLinks:
    """The URLs on a server."""

    layout = "base.html"
    static = False
    interactive = False
    has_challenges = True

    def overview(self) -> str:
        """The course's first page."""
        return reverse("learn")

    def glossary(self) -> str:
        """The list of all concepts."""
        return reverse("learn-glossary")

    def concept(self, key: str) -> str:
        """The page of a concept or an exercise."""
        return reverse("learn-concept", args=[key])

    def scenario(self, key: str) -> str:
        """A scenario's form, which a POST runs."""
        return reverse("scenario", args=[key])

    def stage(self, concept: str, _scenario: str) -> str:
        """Opens a scenario from a concept's page. On a server, this is the target of a form."""
        return reverse("learn-start", args=[concept])

    def challenge(self, key: str) -> str:
        """A challenge."""
        return reverse("challenge", args=[key])

    def draw(self) -> str:
        """The workbench."""
        return reverse("draw")

    def stress_test(self) -> str:
        """The form on the home page."""
        return f"{reverse('gallery')}#stress-test"

    def trace(self, concept: str, lane: int, name: str) -> str:
        """The trace of a lane of a live picture. `name` changes with its content."""
        return f"{reverse('learn-trace', args=[concept, lane])}?v={name}"

    def chapter(self, chapter: OutlineChapter, steps: Sequence[LessonStep], finished: Container[str] = ()) -> str:
        """The first unfinished one of the lesson's `steps`, or without a lesson of the concepts. A finished chapter opens at its start."""
        if not steps:
            return self.concept(next((key for key in chapter.concepts if key not in finished), chapter.concepts[0]))
        step = next((step for step in steps if step.key not in finished), steps[0])
        return self.lesson(chapter.key) + ("" if step is steps[0] else f"#{step.anchor}")

    def lesson(self, chapter: str) -> str:
        """The lesson of a chapter."""
        return reverse("learn-lesson", args=[chapter])

    def lesson_step(self, lesson: Lesson, step_key: str) -> str:
        """The prose and the controls of a step as JSON, for a page that was rendered before the step was built."""
        return f"{reverse('learn-lesson-step', args=[lesson.chapter, lesson.language, step_key])}?v={lesson.digest}"

    def lesson_runs(self, lesson: Introduction, step: BuiltStep) -> str:
        """The runs of a step as JSON, without their scenarios."""
        return f"{reverse('learn-lesson-runs', args=[lesson['chapter'], lesson['language'], step['key']])}?v={_version(step)}"

    def lesson_stage(self, lesson: Introduction, playground: BuiltStep, run_index: int) -> str:
        """Opens a run of the playground on the stage. On a server, this is the target of a form."""
        return f"{reverse('learn-lesson-start', args=[lesson['chapter'], lesson['language'], run_index])}?v={_version(playground)}"


class SiteLinks(ServerLinks):
    """Relative URLs. All pages of a language are in one folder, so the site works under any path."""

    layout = "course/site_base.html"
    static = True
    has_challenges = False

    def overview(self) -> str:
        """The course's first page."""
        return "index.html"

    def glossary(self) -> str:
        """The list of all concepts."""
        return "glossary.html"

    def concept(self, key: str) -> str:
        """The page of a concept or an exercise."""
        return f"concept-{key}.html"

    def scenario(self, key: str) -> str:
        """A scenario's stage."""
        return f"scenario-{key}.html"

    def stage(self, _concept: str, scenario: str) -> str:
        """A scenario's stage."""
        return self.scenario(scenario)

    def challenge(self, _key: str) -> str:
        """The page that says how to get a server."""
        return "server.html"

    def draw(self) -> str:
        """The page that says how to get a server."""
        return "server.html"

    def stress_test(self) -> str:
        """The page that says how to get a server."""
        return "server.html"

    def trace(self, _concept: str, _lane: int, name: str) -> str:
        """The file of a trace."""
        return f"../traces/{name}.bin"

    def lesson(self, chapter: str) -> str:
        """The lesson of a chapter."""
        return f"lesson-{chapter}.html"

    def lesson_runs(self, lesson: Introduction, step: BuiltStep) -> str:
        """The file of a step's runs."""
        return f"../traces/{lesson['chapter']}-{step['key']}-{_version(step)}.json"

    def lesson_stage(self, lesson: Introduction, playground: BuiltStep, run_index: int) -> str:
        """The stage of a run of the playground."""
        return f"playground-{lesson['chapter']}-{run_index}.html"


class InteractiveLinks(SiteLinks):
    """The URLs of a site that has the engine."""

    interactive = True
    has_challenges = True

    def challenge(self, key: str) -> str:
        """A challenge."""
        return site_files.challenge(key)

    def draw(self) -> str:
        """The workbench."""
        return "draw.html"

    def stress_test(self) -> str:
        """The form on the home page."""
        return "home.html#stress-test"


def _version(step: BuiltStep) -> str:
    """Empty unless the step comes from lesson_cache.py."""
    return str(step.get("version", ""))
