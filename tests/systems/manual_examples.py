"""The manual's examples of custom systems and strategies, and the file that each belongs in."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MANUAL = [ROOT / "README.md", *sorted(ROOT.glob("docs/**/*.md"))]
EXAMPLES = [
    text
    for page in MANUAL
    for text in re.findall(r"```python\n(.*?)```", page.read_text(encoding="utf-8"), re.DOTALL)
    if text.startswith('"""') and re.search(r"^@(actors|strategy)\(", text, re.MULTILINE)
]
SYSTEMS, STRATEGIES = "simulator/systems", "simulator/parts/balancing/strategies"


def placed(source: str) -> str:
    """The file path for an example, from a strategy's name or a system's title."""
    name = re.search(r'name: Literal\["(\w+)"\]', source)
    if name:
        return f"{STRATEGIES}/{name[1]}.py"
    title = re.search(r'title=N_\("([^"]*)"\), summary', source)[1]
    return f"{SYSTEMS}/{title.lower().replace(' ', '_')}.py"
