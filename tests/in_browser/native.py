"""Talks to the worker's Python in this process, as a page does."""

import json

from simulator.browser_engine.entry import Connection


class Worker:
    def __init__(self, language="en"):
        self.language, self.replies = language, []
        self.connection = Connection(lambda text, content: self.replies.append((json.loads(text), content)))

    def send(self, **message):
        self.connection.receive(json.dumps(message | {"language": self.language}))

    def request(self, method, path, **message):
        """The head and the content of the response. `message` may have a `body`."""
        earlier = len(self.replies)
        self.send(id=1, method=method, path=f"/api/{path}", **message)
        while not any(head["is"] == "response" for head, _content in self.replies[earlier:]):  # some are computed in steps
            self.connection.step()
        return self.replies.pop()

    def ask(self, method, path, body=None, status=200):
        """The response's JSON or bytes. The `status` 200 stands for 201 too."""
        head, content = self.request(method, path, body=body or {})
        assert {201: 200}.get(head["status"], head["status"]) == status, content
        return json.loads(content) if head["type"] == "application/json" else content

    def watch(self, run_id, have=-1):
        """The RUN at its end, and the payloads of its segments by number."""
        self.replies.clear()
        self.send(do="watch", run=run_id, have=have)
        while self.connection.step():
            pass
        return self.replies[-1][0]["run"], {head["number"]: content for head, content in self.replies if head["is"] == "segment"}


def finish(worker, test):
    while test["state"] == "running":
        test = worker.ask("POST", f"stress-tests/{test['id']}/advance/")
    assert (test["state"], test["error"]) == ("done", None)
    return test
