"""Writes down what a test client gets from pages and REST, for `assert_as_recorded`."""

import json
import re

from simulator.runs.models import Run
from simulator.runs.runs import worker
from tests.page_text import page_text
from tests.readable import checksum, head, outline, stable

PAGE_DATA = re.compile(r'<script id="page-data" type="application/json">(.*?)</script>', re.DOTALL)
TIMES = re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)?(Z|\+00:00)?")
GENERATED_KEY = re.compile(r"\breplay-[a-z0-9]{6}\b")
STATIC = {"system", "systems", "schema", "reworded", "urls"}
"""Keys whose objects only repeat what the code declares."""
STATIC_SECTIONS = re.compile(r"^Modelled$.*?(?=^How to reproduce$)", re.DOTALL | re.MULTILINE)
VARYING = {"seconds", "remaining_s", "stamp", "compiled", "unattended", "payload"}
"""Keys whose values depend on the machine's speed, its state or its zlib."""
LARGE = 20


class Visit:
    """The responses to one client's requests. Objects and lines that were shown before are abbreviated."""

    def __init__(self, client):
        self.client, self.parts, self._seen = client, [], set()

    def __str__(self):
        return "\n".join(self.parts)

    def get(self, *addresses):
        for address in addresses:
            self._add(f"GET {address}", self.client.get(address))

    def post(self, address, body=None, form=None):
        """Post JSON or a form. Returns the JSON of the response, or the address of a redirect."""
        response = self.client.post(address, form) if form else self.client.post(address, body or {}, content_type="application/json")
        self._add(f"POST {address}", response)
        return response.get("Location") if response.status_code == 302 else response.json()

    def compute(self):
        """Do the workers' job for the queued runs."""
        for run in Run.objects.filter(state="queued"):
            worker.execute(run.pk, "test")

    def _add(self, request, response):
        text = (b"".join(response) if response.streaming else response.content).decode("utf-8-sig")
        text, kind = GENERATED_KEY.sub("replay-<key>", TIMES.sub("<time>", text)), response.get("Content-Type", "")
        if "html" in kind and text:
            data = PAGE_DATA.search(text)
            text = self._new_lines(STATIC_SECTIONS.sub("", page_text(text))) + (f"\n{self._outline(data[1])}" if data else "")
        else:
            text = self._outline(text) if kind == "application/json" else head(text, 3)
        title = GENERATED_KEY.sub("replay-<key>", f"{request}: {response.status_code} {response.get('Location', '')}")
        self.parts.append(stable(f"\n## {title}\n{text}".rstrip()))

    def _new_lines(self, text):
        lines = stable(text).splitlines()
        shown = [
            f"{line[:30]}... {checksum(line)}" if len(line) > 600 or (len(line) > 50 and line in self._seen) else line for line in lines
        ]
        self._seen.update(lines)
        return "\n".join(shown)

    def _outline(self, text):
        return outline(self._shortened(_comparable(json.loads(text))), rows=2)

    def _shortened(self, value, key=""):
        if _size(value) > LARGE:
            mark = checksum(value)
            if mark in self._seen:
                return "<as above>"
            self._seen.add(mark)
            if key in ("document", "config", "summary"):  # other tests record these
                return f"<checksum {mark}>"
        if isinstance(value, list):
            return [self._shortened(item) for item in value[:2]] + value[2:]
        return {name: self._shortened(part, name) for name, part in value.items()} if isinstance(value, dict) else value


def _size(value):
    parts = value.values() if isinstance(value, dict) else value if isinstance(value, list) else None
    return 1 if parts is None else sum(map(_size, parts))


def _comparable(value):
    if isinstance(value, dict):
        return {
            key: _comparable(part)
            for key, part in value.items()
            if key not in VARYING and not (key in STATIC and isinstance(part, dict | list))
        }
    return [_comparable(item) for item in value] if isinstance(value, list) else value
