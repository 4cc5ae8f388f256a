"""Reads several files as an upload would send them."""

import io
import zipfile
from pathlib import Path

from simulator.importers import proxies
from simulator.scenarios.document import parse
from tests.importers.proxies.reading import scenario


def upload(files):
    unpacked, root = proxies.unpack_uploads([(name, io.BytesIO(content)) for name, content in files])
    return proxies.read_files(unpacked, None, root)


def upload_zip(files, folder="project/etc/"):
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as zipped:
        for name, text in files.items():
            zipped.writestr(folder + name, text)
    return upload([("config.zip", archive.getvalue())])


def upload_flat(files):
    return upload([(Path(name).name, text.encode()) for name, text in files.items()])


def import_setup(setup):
    return parse(proxies.apply(setup, scenario(servers=[{"count": 2}])))
