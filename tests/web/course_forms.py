"""The admin's course form."""

import re

ADD = "/admin/runs/course/add/"


def checked_boxes(response) -> dict[str, list[str]]:
    """What a browser would submit for the editor's checkboxes."""
    found = {}
    for name, value in re.findall(r'type="checkbox" name="([\w-]+)" value="([\w-]+)" checked', response.content.decode()):
        found.setdefault(name, []).append(value)
    return found
