"""Lets a test read, and withhold, the messages from a page's engine."""

from tests.in_browser.stage import linked_id

WATCH_WORKER = """
window.heard = [];
window.Worker = class extends Worker {
  set onmessage(handle) {
    super.onmessage = (event) => {
      const message = event.data.is === "message" ? JSON.parse(event.data.text) : {};
      heard.push(message);
      if (!window.withholds?.(message)) handle(event);
    };
  }
};"""


def digest(page):
    """That of the run on the stage, as the worker reports it."""
    ended = "id => heard.findLast((message) => message.run?.id === id)?.run.digest"
    return page.wait_for_function(ended, arg=linked_id(page), polling=100).json_value()
