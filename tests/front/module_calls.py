"""Calls functions in the browser."""

import json

from playwright.sync_api import Page

ASK = """async ([module, name, ...given]) => (await import(`/static/distviz/${module}`))[name](...given)"""
"""A script for `page.evaluate` that calls a function of one of the product's modules."""

PLAIN = """(_key, value) => (typeof value === "number" && !Number.isFinite(value) ? String(value) : value ?? null)"""


def evaluate_json(page: Page, function: str, argument: object = None):
    """`page.evaluate` for large values, which Playwright is slow to pass. NaN and infinities come back as strings."""
    script = f"async (text) => JSON.stringify(await ({function})(JSON.parse(text)), {PLAIN})"
    return json.loads(page.evaluate(script, json.dumps(argument)))
