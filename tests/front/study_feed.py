"""The server's end of the socket over which a page follows a study."""

import json

from playwright.sync_api import Page, WebSocketRoute

from simulator.web.socket.changes import list_changes
from tests.front.site import Site


class StudyFeed:
    """Sends `study` to each page that watches it. Create it before the page is opened. Without `is_up`, it drops every connection."""

    def __init__(self, page: Page, site: Site, study: dict) -> None:
        self.is_up = True
        self._study = _copy_sent_part(study)
        self._watching: list[WebSocketRoute] = []
        page.route_web_socket(f"{str(site).replace('http', 'ws')}/ws/", self._accept)

    def update(self, study: dict) -> None:
        """Send what has changed."""
        before, self._study = self._study, _copy_sent_part(study)
        for socket in self._watching:
            self._send(socket, before)

    def drop(self) -> None:
        """Close the connections."""
        while self._watching:
            self._watching.pop().close()

    def refuse(self, sentence: str) -> None:
        """Report that the study can no longer be seen."""
        for socket in self._watching:
            socket.send(json.dumps({"is": "error", "error": sentence, "field": "study", "tag": ""}))

    def _accept(self, socket: WebSocketRoute) -> None:
        socket.on_message(lambda text: self._answer(socket, json.loads(text)))

    def _answer(self, socket: WebSocketRoute, message: dict) -> None:
        if not self.is_up:
            socket.close()
        elif message == {"do": "watch_study", "study": self._study["id"]}:
            self._watching.append(socket)
            self._send(socket, None)

    def _send(self, socket: WebSocketRoute, known: dict | None) -> None:
        socket.send(json.dumps({"is": "study", "study": self._study["id"], "changes": list_changes(known, self._study)}))


def _copy_sent_part(study: dict) -> dict:
    return json.loads(json.dumps({name: value for name, value in study.items() if name != "document"}))
