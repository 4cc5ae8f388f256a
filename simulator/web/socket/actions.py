"""What a client may do to Runs over the socket. Plain functions for a thread that may use the database."""

from uuid import UUID

from django.conf import settings
from django.http import Http404
from django.utils import translation
from django.utils.translation import gettext_noop as N_

from simulator.runs import Mistake, plain_sql
from simulator.runs.challenges import guarded
from simulator.runs.challenges.submissions import with_teachers
from simulator.runs.runs import creation
from simulator.runs.access import can_see
from simulator.runs.models import Comparison, Run
from simulator.runs.runs.branch_copies import can_be_copied, copy_branches
from simulator.runs.runs.creation import branch_lanes
from simulator.custom_systems import folder
from simulator.web import lookup
from simulator.web.socket.action_batches import Batch
from simulator.web.socket.messages import Message
from simulator.web.socket.snapshots import Snapshot, loaded
from simulator.web.throttling import Sender


def act(message: Message, sender: Sender, language: str, batch: Batch | None = None) -> list[Snapshot]:
    """Branch the Runs of an "act" message: one Run, or all lanes of one Comparison. The new Runs."""
    who = sender.who
    with translation.override(language):
        sender.throttle("write")
        folder.refresh(settings.DISTVIZ_SYSTEMS)
        runs, examples = batch or Batch(loaded(message.runs), {})
        if len(runs) < len(message.runs) or not all(can_see(who, run) or can_see(who, with_teachers(run)) for run in runs):
            raise Http404
        key = key_of(message, who)
        if key in examples:
            return [Snapshot(run) for run in copy_branches(examples[key], who)]
        if len(runs) == 1:
            made = [guarded.branch(runs[0], message.at_ns, message.action, who)]
        else:
            made = branch_lanes(_shared(runs), sorted(runs, key=lambda run: run.lane), message.at_ns, message.action, who)[1]
        if all(map(can_be_copied, made)):
            examples[key] = made
        return [Snapshot(run) for run in made]


def key_of(message: Message, who) -> tuple[int, str, str]:
    """Equal for two "act" messages about the same Runs if their branches differ only in their owners."""
    return message.at_ns, repr(message.action), who.role


def cancel(run: UUID, sender: Sender) -> None:
    """Stop computing a Run."""
    sender.throttle("write")
    creation.cancel(lookup.run(run, sender.who), sender.who)


def _shared(runs: list):
    """The Comparison whose lanes these Runs are, all of them."""
    key = runs[0].comparison_id
    lanes = f"SELECT COUNT(*) FROM {Run._meta.db_table} WHERE comparison_id = %s"
    found = plain_sql.load(Comparison, f"id = %s AND ({lanes}) = %s", key, key, len(runs))
    if not found or any(run.comparison_id != key for run in runs):
        raise Mistake("runs", N_("runs must be a single run, or all runs of one comparison."))
    return found[0]
