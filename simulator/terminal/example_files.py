"""The sample files of `fix --example`: an NGINX configuration and a synthetic access log that belongs to it."""

import gzip
from collections.abc import Mapping
from pathlib import Path

from simulator.terminal.command import CommandError

FOLDER = Path(__file__).with_name("example")
CONFIG, LOG = "nginx.conf", "access.log"


def read_example() -> dict[str, bytes]:
    """The content of each file, by its name."""
    return {CONFIG: (FOLDER / CONFIG).read_bytes(), LOG: gzip.decompress((FOLDER / f"{LOG}.gz").read_bytes())}


def copy_example(options: Mapping[str, object]) -> dict[str, str]:
    """Copy the files into the folder of --example, and return the options that name them. No file is overwritten."""
    if options["scenario"] or options["proxy_config"] or options["recording"]:
        raise CommandError("--example brings its own files, so it cannot be combined with SCENARIO, --proxy-config or --recording.")
    folder = Path(str(options["example"]))
    files = {folder / name: content for name, content in read_example().items()}
    for path, content in files.items():
        if path.exists() and path.read_bytes() != content:
            raise CommandError(f"{path} exists and is not the sample. Give --example another folder, or use --proxy-config.")
    folder.mkdir(parents=True, exist_ok=True)
    for path, content in files.items():
        if not path.exists():
            with path.open("xb") as file:
                file.write(content)
    return {"proxy_config": str(folder / CONFIG), "recording": str(folder / LOG)}
