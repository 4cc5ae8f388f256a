"""The internal names of releases that no longer exist, by reason and module below `simulator`. No release documented one of them.

A class stands for its methods too. Any other released name must keep working: see simulator/former.
"""

REMOVED = {
    "The admin treats a story like the other copied texts": {"web.admin.story": "with_story warn_of_story"},
    "Keys, recordings, logs and samples are chosen by other rules": {
        "importers.logs.backends": "mixed_backends",
        "importers.logs.upstream_rows": "without_own_responses",
        "importers.traces.samples": "representatives",
        "runs.challenges.repository": "KEY_LENGTH",
        "runs.challenges.shelf": "KEY_LENGTH",
        "runs.recordings.fits": "fits_of row_with",
        "runs.shelf": "KEY_LENGTH",
    },
    "A detection time of None means never": {"systems.load_balancer.config.presets": "NEVER_MS"},
    "A stage is built from plain data, without a helper process or unsaved database rows": {
        "python_api.stage_page": "urlpatterns page unsaved_run unredacted lane_verdicts",
        "python_api.stage_process": "IDLE_S PROGRAM APPS start stop render serve set_up_django",
        "python_api.stage_request": "Request",
        "runs.runs.explanation": "explanations_of_unsaved explainer_of_unsaved",
    },
    "The terminal renders a report, and no longer interprets summaries": {
        "terminal.advice_report": "write_verdict write_warnings write",
        "terminal.compare_report": "Row",
        "terminal.direct_simulate": "simulate",
        "terminal.experiment_report": "write_experiment",
        "terminal.fields": "Fields",
        "terminal.hunt_report": "write_hunt checked_nothing",
        "terminal.judge_report": "IDS_SHOWN Describe write_histories",
        "terminal.load_report": "ROWS_SHOWN write failure_reasons latency_figures",
        "terminal.maelstrom_report": "Preface write_test write_actions",
        "terminal.recorded_program_report": "write_recorded",
        "terminal.run_report": "REFUSED_SHOWN write_run write_findings write_context write_ending action_text metric_figures",
        "terminal.run_verdict": "Finding findings invariants violation_detail",
    },
    "Sockets cache segments by the run that stores them, and refresh runs in batches": {
        "web.socket.frames": "Frames",
        "web.socket.shared_state": "Live Snapshot SNAPSHOTS_AT_MOST",
    },
    "Kernels compile on first use, so nothing waits for a compiler process, and no scenario is precomputed": {
        "engine.compiled": "NotCompiled elsewhere begun quickly",
        "engine.deferred_compilation": "Budget current_budget deferring",
        "parts.jit.compilation": "are_available",
        "parts.jit.marks": "F",
        "python_api.remote": "COMPILING_POLLS",
        "runs.compiler": "done",
        "runs.runs.await_compiler": "MARK requeue_while_compiling status_key compiled_share",
        "runs.runs.patience": "MARK compiled_share",
        "runs.runs.preparation": "NOBODY prepare",
        "runs.scheduling.compiler": "WAITING exclusive announce withdraw busy report_progress done",
        "runs.scheduling.task_queue": "queue_preparation",
        "runs.task_queue": "queue_preparation",
        "runs.warm": "log FUNCTIONS ready before_task begin replay replicate",
        "systems.architecture.simulation": "MAX_INTERPRETED_EVENTS",
        "systems.load_balancer.deferral": "MAX_LEAN_REQUESTS MAX_FULL_REQUESTS defers_compiling",
        "systems.load_balancer.simulation": "INTERPRETED_AT_MOST WORTH_A_LOOK",
    },
    "Sentence templates, and constants of layouts and limits, that nothing uses": {
        "runs.management.commands.hunt": "CHUNK",
        "runs.management.commands.judge": "ENDINGS",
        "runs.program_runs.verdicts": "NOT_REPEATABLE UNFINISHED",
        "scenarios.experiments.headlines": """
            LOADS BELOW OR_MORE ONLY NOT_WITH LEADS TIED WINS SHARED_WINS NO_WINS NONE_SERVES LOWEST_ERROR_RATE NO_DIFFERENCE LEADS_SERVED
            NO_WINS_WHERE_CONTESTED UNSTABLE ALWAYS_ONLY SOMETIMES_ONLY SUSTAINED TODAY OWN_LOAD NEAREST_LOAD BEATS_CURRENT
            ALSO_BEAT_CURRENT NONE_BEATS_CURRENT LOWER_BY_CHANCE CURRENT_OVERLOADED ALL_OVERLOADED""",
        "scenarios.experiments.ranking": """
            BEST HIGHEST ONLY UNRANKED MEAN NO_VALUE AT EVERYWHERE ELSEWHERE OTHERS NO_DIFFERENCE ALL_INCOMPLETE VIOLATED VIOLATED_WITH""",
        "scenarios.experiments.sizing": "ONE_LOST LOST",
        "scenarios.questions.faults": "TEXTS",
        "scenarios.questions.guesses": "TEXTS",
        "scenarios.questions.recovery_verdict": "DISTURBANCES",
        "web.experiments.page_data": "ROWS_AT_MOST",
        "web.experiments.report": "DECIMALS",
        "web.hunts.page_data": "LEFT WIDE ROUND",
    },
}

NAMES = {f"simulator.{module}:{name}" for group in REMOVED.values() for module, names in group.items() for name in names.split()}


def is_removed(path: str) -> bool:
    """Whether "module:name" or "module:Class.method" is listed."""
    module, _, name = path.partition(":")
    return f"{module}:{name.partition('.')[0]}" in NAMES
