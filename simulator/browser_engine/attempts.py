"""An attempt at a built-in challenge: its link, and what its stage shows."""

import json
from collections.abc import Mapping
from urllib.parse import urlencode

from simulator.browser_engine import site_files
from simulator.browser_engine.computation import LinkedRun
from simulator.browser_engine.links import Link
from simulator.challenges.presentation import action_kinds, challenge_json
from simulator.engine import ENGINE_VERSION
from simulator.scenarios.challenges.library import builtin_challenge
from simulator.stage.data import JsonObject


def attempt_link(key: str, options: Mapping[str, object]) -> Link:
    """The link to a run of the challenge with the player's options. Raises Mistake if one is not allowed."""
    seed = builtin_challenge(key).with_options(options).seed
    return Link(format="distviz-link/1", engine=ENGINE_VERSION, seed=seed, challenge=key).but(options=dict(options))


def attempt_json(key: str, run: LinkedRun) -> JsonObject:
    """The stage's "challenge". `options_url` carries the run's options, so that the form shows them without the engine."""
    challenge, page = builtin_challenge(key), site_files.challenge(key)
    options = {path: value if isinstance(value, str) else json.dumps(value) for path, value in run.link.options.items()}
    return {
        **challenge_json(key, challenge),
        **action_kinds(challenge),
        "url": page,
        "options_url": f"{page}#{urlencode(options)}" if options else page,
        "list_url": site_files.CHALLENGES,
        "answer": "",
        "assignment": None,
        "run": run.data.id,
        "own": True,
        "course": None,
    }
