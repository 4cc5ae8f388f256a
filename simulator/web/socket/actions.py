"""What a client may do to Runs over the socket. Plain functions for a thread that may use the database."""

from uuid import UUID

from django.conf import settings
from django.utils import translation
from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, service
from simulator.standalone.custom_systems import folder
from simulator.web import lookup, shown
from simulator.web.socket.messages import Message
from simulator.web.throttling import throttle


def act(message: Message, who, address: str, language: str) -> dict:
    """Branch the Runs of an "act" message: one Run, or all lanes of one Comparison. The answer to send."""
    with translation.override(language):
        throttle("write", who, address)
        folder.refresh(settings.DISTVIZ_SYSTEMS)
        runs = [lookup.run(run, who) for run in message.runs]
        if len(runs) == 1:
            made = [service.branch(runs[0], message.at_ns, message.action, who)]
            comparison = None
        else:
            comparison = service.branch_comparison(_shared(runs), message.at_ns, message.action, who)
            made = comparison.runs.select_related("scenario").order_by("lane")
        return {"is": "branch", "tag": message.tag, "runs": [shown.run(run, who) for run in made],
                "comparison": str(comparison.pk) if comparison else None}


def cancel(run: UUID, who, address: str) -> None:
    """Stop computing a Run."""
    throttle("write", who, address)
    service.cancel(lookup.run(run, who), who)


def _shared(runs: list):
    """The Comparison whose lanes these Runs are, all of them."""
    comparisons = {run.comparison for run in runs}
    comparison = comparisons.pop()
    if comparisons or comparison is None or comparison.runs.count() != len(runs):
        raise Mistake("runs", N_("runs must be a single run, or all runs of one comparison."))
    return comparison
