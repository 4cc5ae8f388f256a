"""What is wrong with the files in the folder of one's own systems: every page says it, until it is mended.

SLIP    {"file", "line", "said": what is wrong there, "text": the line itself, "" where it says nothing}
"""

from typing import Any

from django.utils.translation import gettext as _

from simulator.runs.custom_systems import folder


def slips() -> list[dict[str, Any]]:
    """Every SLIP that there is now."""
    return [{"file": one.file, "line": one.line, "said": one.said.say(_), "text": one.text} for one in folder.slips()]
