"""Which request produced each file in the `exports` folder of a copy."""

from tests.released.release import VISITOR

RUN_ROUTES = {"run.json": "document.json", "verdicts.json": "verdicts/"}


def address_of(file: str, kept: dict, runs: dict[str, dict]) -> tuple[str, str]:
    """(owner, address) for a file name such as `grid.results.csv`."""
    if file == "hunt.json":
        return VISITOR, f"/api/hunts/{kept['hunt']}/"
    if file == "assignment.csv":
        return "teacher", f"/api/assignments/{kept['assignment']}/results.csv"
    name, _, suffix = file.partition(".")
    if name in kept["experiments"]:
        return VISITOR, f"/api/experiments/{kept['experiments'][name]}/{suffix}"
    owner, run = (VISITOR, runs[name]) if name in runs else ("student", kept["runs_of_student"][name])
    return owner, f"/api/runs/{run['id']}/{RUN_ROUTES.get(suffix, suffix)}"
