"""Sends requests to an editor's scheduler, and collects its replies."""

from base64 import b64encode

from tests.studies.edit.comparing import QUICK, SHOP, write_log

SMALL = QUICK | {"tests": ["none", "crash"]}
HASTY = SHOP.replace("read_timeout 10s", "read_timeout 50ms")
LOG = {"name": "access.csv", "content": b64encode(write_log()).decode()}


def files(text):
    return {"files": {"main.conf": text}}


def drain(scheduler):
    """Until it is idle, or a comparison is done: the notes that follow have their own tests."""
    messages = []
    while scheduler.is_busy:
        if message := scheduler.step():
            messages.append(message)
            if message.get("reply", {}).get("result", {}).get("stage") == "done":
                scheduler.cancel(message["id"])
    return messages


def ask(scheduler, kind, body):
    scheduler.ask(1, kind, body)
    return drain(scheduler)


def open_shop(scheduler, text=SHOP, log=None, **conditions):
    return ask(scheduler, "open", files(text) | {"log": log, "conditions": SMALL | conditions})[-1]


def list_results(messages):
    return [message["reply"]["result"] for message in messages if "result" in message.get("reply", {})]
