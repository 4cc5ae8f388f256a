"""Collects what a run's WebSocket sends to a viewer."""

from simulator.runs.models import Run
from tests.web.browser import Browser, opened


async def watch_run(client, run: Run) -> dict:
    browser = Browser(opened(client))
    assert (await browser.wire.connect(5))[0]
    await browser.say(do="watch", run=run.pk, have=-1, v=2)
    heard = await browser.hear()
    await browser.wire.disconnect()
    return heard
