"""The file names of an interactive site's pages. All pages of a language are in one folder."""

INSTALLATION = "server.html"
"""Says what needs the installed product, and how to get it."""

RUN = "run.html"
CHALLENGES = "challenges.html"
DRAW = "draw.html"
STRESS = "stress.html"
EDITOR = "editor.html"


def run(link: str) -> str:
    """The stage of a run or a comparison."""
    return f"{RUN}#run={link}"


def setup(scenario: str, link: str = "") -> str:
    """A scenario's form, filled in from the run `link` if one is given."""
    return f"setup-{scenario}.html" + (f"#run={link}" if link else "")


def new_scenario(system: str) -> str:
    """The form with a system's default options."""
    return f"new-{system}.html"


def comparison(scenario: str) -> str:
    """The form for a new comparison."""
    return f"compare-{scenario}.html"


def challenge(key: str) -> str:
    """A challenge's goals and options."""
    return f"challenge-{key}.html"


def system(key: str) -> str:
    """A system's model description."""
    return f"system-{key}.html"
