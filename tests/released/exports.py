"""Which request produced each file in the `exports` folder of a copy."""

from tests.released.release import LOCAL, VISITOR

RUN_ROUTES = {"run.json": "document.json", "verdicts.json": "verdicts/", "summary.json": "summary/"}


def address_of(file: str, kept: dict, runs: dict[str, dict]) -> tuple[str, str]:
    """(owner, address) for a file name such as `grid.results.csv`."""
    author = LOCAL if "runs_of_visitor" in kept else VISITOR
    name, _, suffix = file.partition(".")
    objects = {
        "hunt.json": (author, f"/api/hunts/{kept['hunt']}/?raw=true"),
        "comparison.json": (author, f"/api/comparisons/{kept['comparisons']['comparison']}/"),
        "recording.json": (author, f"/api/recordings/{kept['recording']}/"),
        "assignment.csv": ("teacher", f"/api/assignments/{kept['assignment']}/results.csv"),
    }
    if file in objects:
        return objects[file]
    if name == "class":
        return "teacher", f"/api/classes/{kept['class']}/{suffix}"
    if name == "progress":
        return suffix.removesuffix(".json"), "/api/course/progress/"
    if name.startswith("question-"):
        return author, f"/api/questions/{kept['questions'][name.removeprefix('question-')]}/{suffix.removesuffix('json')}"
    if name in kept["experiments"]:
        return author, f"/api/experiments/{kept['experiments'][name]}/{suffix}"
    owners = ((author, runs), ("student", kept["runs_of_student"]), (VISITOR, kept.get("runs_of_visitor", {})))
    owner, run = next((owner, named[name]) for owner, named in owners if name in named)
    return owner, f"/api/runs/{run['id']}/{RUN_ROUTES.get(suffix, suffix)}"
