"""Asks over REST for the comparison of an edited configuration with its base, as a file in the `edits` folder of a copy describes it."""

import json
from pathlib import Path

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

OUTPUTS = {"json": "{}.edit.json", "markdown": "edits/{}.md", "sarif": "edits/{}.sarif"}
"""The file of a copy that holds each kind of output."""


def request_edit(client: Client, folder: Path, request: dict, output: str) -> bytes:
    files = {field: folder / request[field] for field in ("proxy_config", "base", "log") if field in request}
    fields = {field: SimpleUploadedFile(file.name, file.read_bytes()) for field, file in files.items()}
    fields |= {"conditions": json.dumps(request["conditions"]), "folder": request["folder"], "output": output}
    response = client.post("/api/recordings/proxy-config/stress-test/", fields)
    assert response.status_code == 200, response.content
    return response.content
