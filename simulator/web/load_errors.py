"""Load errors in the folder of custom systems. Every page shows them until they are fixed."""

from django.utils.translation import gettext as _

from simulator.custom_systems import folder


def current_errors() -> list[dict[str, object]]:
    """The current errors, each as {"file", "line", "said": the message, "text": the source line or ""}."""
    return [{"file": error.file, "line": error.line, "said": error.message.say(_), "text": error.text} for error in folder.load_errors()]
