"""The command line of the fuzzer. Exits with 1 if there are findings."""

import argparse
import importlib
import resource
import sys
import tempfile
from pathlib import Path

from tests.fuzz._campaign import Campaign

ROOT = Path(__file__).resolve().parents[2]
MEMORY_BYTES = 1 << 30
"""The address space limit, in addition to what the imports use."""


def main() -> int:
    targets = sorted(path.stem for path in Path(__file__).parent.glob("[!_]*.py") if not path.stem.startswith("test_"))
    parser = argparse.ArgumentParser(prog="python -m tests.fuzz", description="Fuzz a reader of uploaded files.")
    parser.add_argument("name", choices=targets)
    parser.add_argument("--minutes", type=float, required=True, help="CPU time to spend")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--findings", type=Path, help="folder for the inputs that fail (default: a new temporary one)")
    arguments = parser.parse_args()
    target = importlib.import_module(f"tests.fuzz.{arguments.name}")
    folder = arguments.findings or Path(tempfile.mkdtemp(prefix=f"distviz-fuzz-{arguments.name}-"))
    traced = tuple(str(ROOT / "simulator" / path) for path in getattr(target, "TRACED", ("",)))
    campaign = Campaign(target, folder, arguments.seed, traced)
    _cap_memory()
    campaign.run(arguments.minutes * 60)
    if not arguments.findings and not campaign.findings:
        folder.rmdir()
    print(f"{arguments.name}: {campaign.summary()}")
    return 1 if campaign.findings else 0


def _cap_memory() -> None:
    """Make an input that allocates too much raise MemoryError. Only Linux enforces this limit."""
    if sys.platform == "linux":
        used = int(Path("/proc/self/statm").read_text().split()[0]) * resource.getpagesize()
        soft, hard = resource.getrlimit(resource.RLIMIT_AS)
        if soft == resource.RLIM_INFINITY or soft > used + MEMORY_BYTES:
            resource.setrlimit(resource.RLIMIT_AS, (used + MEMORY_BYTES, hard))


if __name__ == "__main__":
    sys.exit(main())
