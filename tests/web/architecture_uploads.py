"""Uploads files to the architecture importer."""

import io

ARCHITECTURE = "/api/recordings/architecture/"


def upload(client, content, name, url=ARCHITECTURE, **more):
    """Upload a file and return the response."""
    file = io.BytesIO(content.encode() if isinstance(content, str) else content)
    file.name = name
    return client.post(url, {"file": file, **more})
