"""The pages of the built-in challenges. static/distviz/site/challenge_pages.js adds what the reader has solved."""

import json
from collections.abc import Iterator

from simulator.browser_engine import site_files
from simulator.challenges.presentation import builtin_challenges
from simulator.runs.course.outlines import builtin_outline
from simulator.web.challenges.presentation import LinkedChallenge, catalogue
from simulator.web.course.next_step import after_solving
from simulator.web.site.page import DataFile, Page


def pages() -> Iterator[Page | DataFile]:
    """The list, each challenge, and where the course continues after each, which the engine does not know."""
    listed: list[LinkedChallenge] = []
    for challenge, lesson in builtin_challenges():
        file = site_files.challenge(challenge["key"])
        listed.append({**challenge, "url": file})
        data = {"challenge": {"key": challenge["key"], "system": challenge["system"], "options": challenge["options"]}}
        yield Page(file, "challenge.html", "challenges", {"challenge": {**challenge, "lesson": lesson}, "page_data": data})
    yield Page(site_files.CHALLENGES, "challenges.html", "challenges", catalogue(listed) | {"solved": 0})
    course = builtin_outline()
    yield DataFile("after-challenges.json", json.dumps({item["key"]: after_solving(item["key"], course) for item in listed}).encode())
