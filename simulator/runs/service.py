"""The only door of this floor: what pages, REST, sockets and the admin may ask for.

Mistake (field, sentence, HTTP status) is the user's slip; Forbidden is what they may not do.
"""

from simulator.runs import Forbidden, Mistake
from simulator.runs.challenges.guarded import branch, challenge_of, compute_anew, draft, explanations, why
from simulator.runs.challenges.submissions import identical_submissions, delete_assignment, create_assignment, submit, own_submissions, students, with_teachers
from simulator.runs.challenges.presentation import action_kinds, challenge_json, lesson
from simulator.runs.challenges.secret import attempt_of, hides_bug
from simulator.runs.challenges.repository import change_challenge, delete_challenge, export_challenge, save_challenge
from simulator.runs.challenges.attempts import start_attempt, check_run, option_of, solved
from simulator.scenarios.content import MAX_TITLE
from simulator.scenarios.stories import inherited_texts
from simulator.scenarios.typed_numbers import read_field, read_number
from simulator.stage.codec import version as version_of_segment
from simulator.stage.codec import written_out
from simulator.runs.privacy.confirmations import needs_consent, deletion_warning, account_deletion_warnings, sharing_warning
from simulator.runs.privacy.redaction import redact, redacted_document, hidden_from, hidden_names, known_scenario
from simulator.runs.experiments.creation import cancel_experiment, create_experiment, proposed_experiment, run_cell
from simulator.runs.experiments.exports import export_cells, export_parquet, export_replications, export_results, like_replications, replication_rows
from simulator.runs.experiments.presentation import cell_json, experiment_entry, experiment_json
from simulator.histories.uploads import Hints, parse_value
from simulator.runs.histories.verdicts import judge_file, judge_text, verdicts
from simulator.runs.hunts.creation import cancel_hunt, create_hunt, hunt_json, proposed_hunt
from simulator.runs.owners.ownership import adopt
from simulator.runs.privacy.private_sources import private_recordings
from simulator.runs.owners.quota import most_bytes, stored_bytes
from simulator.runs.recordings.storage import described, endpoints_of, formats_of_logs, traffic_of
from simulator.runs.recordings.uploads import preview_recording, store_architecture, store_recording
from simulator.runs.owners.retention import last_days, set_kept
from simulator.runs.runs.bundle import bundle_of
from simulator.runs.runs.creation import branch_comparison, cancel, change_lanes, create_comparison, create_run
from simulator.runs.runs.explanation import explained
from simulator.stage.explanation import in_words
from simulator.runs.runs.exports import (
    document_parts, engine_of_export, export_document, export_history, export_messages, export_requests, export_series, export_text,
    import_document,
)
from simulator.runs.runs.presentation import run_json, segment_payload, status_key
from simulator.stage.run_json import summary
from simulator.runs.shelf import change_scenario, delete, load_builtin, parsed, parsed_scenario, save_scenario, set_visibility
from simulator.stage.systems import system, systems

__all__ = [
    "MAX_TITLE", "read_field", "read_number",
    "Forbidden", "Mistake", "Hints", "adopt", "identical_submissions", "start_attempt", "branch", "branch_comparison", "cancel", "cancel_experiment",
    "cancel_hunt", "bundle_of", "cell_json", "challenge_json", "challenge_of", "change_challenge", "change_scenario", "compute_anew",
    "create_comparison", "create_experiment", "create_hunt", "create_run", "delete", "delete_assignment", "delete_challenge", "described",
    "redact", "redacted_document", "draft", "endpoints_of", "engine_of_export", "experiment_entry", "experiment_json", "explained",
    "explanations", "export_cells", "export_challenge", "export_document", "export_history", "export_messages", "export_parquet",
    "export_replications", "export_requests", "export_results", "export_series", "export_text", "formats_of_logs", "create_assignment", "submit",
    "hidden_names", "hunt_json", "import_document", "in_words", "inherited_texts", "judge_file", "judge_text", "check_run",
    "last_days", "lesson",
    "like_replications", "load_builtin", "most_bytes", "needs_consent", "deletion_warning", "account_deletion_warnings", "sharing_warning", "option_of", "own_submissions",
    "action_kinds",
    "change_lanes", "parsed", "parsed_scenario", "preview_recording", "private_recordings", "save_challenge", "solved", "students", "attempt_of", "with_teachers",
    "proposed_experiment", "proposed_hunt", "run_cell", "run_json", "save_scenario", "segment_payload",
    "set_kept", "set_visibility", "status_key", "store_architecture", "store_recording", "stored_bytes", "summary", "system", "systems", "traffic_of", "parse_value", "verdicts", "version_of_segment", "why",
    "document_parts", "replication_rows", "written_out", "hidden_from", "hides_bug", "known_scenario",
]

# The names that earlier releases gave these.
Said, typed = Hints, parse_value
alike, give, own = identical_submissions, create_assignment, own_submissions
begin, judged, try_of = start_attempt, check_run, attempt_of
carried, hand_in, standing = bundle_of, submit, status_key
discreet, discreet_document = redact, redacted_document
of_deleting, of_leaving, of_sharing = deletion_warning, account_deletion_warnings, sharing_warning
