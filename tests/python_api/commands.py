"""The output of commands, to compare the Python API with."""

import json
from io import StringIO

from django.core.management import call_command


def command_json(*arguments: str):
    output = StringIO()
    call_command(*arguments, "--json", stdout=output)
    return json.loads(output.getvalue())
