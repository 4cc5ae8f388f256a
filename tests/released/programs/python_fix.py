"""A user's program that stress-tests a proxy's file and patches it. It prints only what a better search must keep."""

import json
from pathlib import Path
from tempfile import TemporaryDirectory

import distviz

TESTS = ["none", "errors"]
FIX_ATTRIBUTES = ("key", "title", "changes", "warnings", "costs", "assumptions", "config")


def read_format(result) -> str:
    with TemporaryDirectory() as folder:
        result.save(Path(folder, "result.json"))
        return json.loads(Path(folder, "result.json").read_bytes())["format"]


def main() -> None:
    config = distviz.read_proxy_config("inputs/nginx.conf")
    tested = distviz.stress(config, TESTS, seeds=2, jobs=1)
    found = distviz.fix(config, TESTS, locks=["servers"], seeds=2, jobs=1)
    stable = {
        "stress": [tested.ok, tested.passed, read_format(tested), list(tested.cells.columns), list(tested.table("p99").columns)],
        "search": [type(found.ok).__name__, found.passed, found.is_confirmed, read_format(found), list(found.table().columns)],
        "fixes": all(hasattr(fix, name) for fix in found.fixes for name in FIX_ATTRIBUTES),
        "patches": all(b"+++ b/nginx.conf" in found.patch(fix.key) for fix in found.fixes),
        "scenarios": all(found.apply(fix.key).system == "load_balancer" for fix in found.fixes),
        "pages": ["<table" in tested.html(), "<table" in found.html()],
    }
    print(json.dumps({"stable": stable, "engine": {}}))


if __name__ == "__main__":
    main()
