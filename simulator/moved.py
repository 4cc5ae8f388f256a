"""Keeps the module paths of released versions importable after the modules have moved."""

import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.abc import Loader
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from types import ModuleType

MOVED: dict[str, str] = {
    "engine.edits": "engine.field_diff",
    "engine.newcomers": "engine.hot_reload",
    "engine.retelling": "engine.narration",
    "judges.consistency.objects.answer": "judges.consistency.objects.result",
    "judges.records": "judges.delivery",
    "judges.records.deeds": "judges.delivery.micro_ops",
    "judges.transactions.telling": "judges.transactions.descriptions",
    "parts.balancing.machine_code": "parts.balancing.compiled_strategies",
    "parts.balancing.newcomers": "parts.balancing.hot_reload",
    "parts.machine_code": "parts.jit",
    "python_api.stage_page": "standalone.stage.lanes",
    "python_api.stage_request": "former.python_api",
    "runs.advice": "standalone.advice",
    "runs.advice.summary": "former.runs",
    "runs.backups": "runs.management.backups",
    "runs.catalogue": "runs.gallery.catalogue",
    "runs.challenges.hand_ins": "runs.challenges.submissions",
    "runs.challenges.shelf": "runs.challenges.repository",
    "runs.challenges.tries": "runs.challenges.attempts",
    "runs.codec": "standalone.codec",
    "runs.compiler": "runs.scheduling.compiler",
    "runs.consequences": "runs.privacy.confirmations",
    "runs.custom_systems": "standalone.custom_systems",
    "runs.deduplication.single_flight": "standalone.single_flight",
    "runs.demonstration": "runs.gallery.demonstration",
    "runs.discretion": "runs.privacy.redaction",
    "runs.experiments.data": "standalone.experiments.data",
    "runs.experiments.kinds": "former.experiment_kinds",
    "runs.experiments.latency": "former.experiment_kinds",
    "runs.experiments.metrics": "former.experiment_kinds",
    "runs.experiments.proxy_strategies": "standalone.experiments.proxy_strategies",
    "runs.experiments.results": "standalone.experiments.results",
    "runs.experiments.slots": "standalone.experiments.slots",
    "runs.experiments.tables": "standalone.experiments.tables",
    "runs.gallery.concept_links": "standalone.stage.concept_links",
    "runs.histories.brought": "standalone.histories.uploads",
    "runs.histories.files": "standalone.histories.files",
    "runs.histories.isolation": "standalone.histories.isolation",
    "runs.histories.overall": "reports.history",
    "runs.histories.sentences": "standalone.histories.sentences",
    "runs.histories.uploads": "standalone.histories.uploads",
    "runs.home_choice": "runs.gallery.home_choice",
    "runs.idempotency": "runs.deduplication.idempotency",
    "runs.kernels": "standalone.kernels",
    "runs.leased_work": "runs.scheduling.leased_work",
    "runs.lessons.shown": "runs.lessons.messages",
    "runs.management.commands.hunt": "terminal.management.commands.hunt",
    "runs.management.commands.import": "terminal.management.commands.import",
    "runs.management.commands.judge": "terminal.management.commands.judge",
    "runs.management.commands.simulate": "terminal.management.commands.simulate",
    "runs.management.errors": "former.django_setup",
    "runs.management.import_inputs": "standalone.inputs.import_inputs",
    "runs.management.import_report": "terminal.import_report",
    "runs.management.proxy_terms": "standalone.inputs.proxy_terms",
    "runs.management.scenario_files": "standalone.inputs.scenario_files",
    "runs.management.simulation_advice": "standalone.advice.simulation_advice",
    "runs.management.simulation_inputs": "standalone.inputs.simulation_inputs",
    "runs.management.simulation_text": "terminal.simulation_text",
    "runs.management.wrong_files": "standalone.inputs.wrong_files",
    "runs.optional_django": "former.django_setup",
    "runs.overrides": "standalone.inputs.overrides",
    "runs.own_systems": "standalone.custom_systems",
    "runs.own_systems.slips": "standalone.custom_systems.load_errors",
    "runs.owned": "runs.owners.owned",
    "runs.playback": "runs.runs.playback",
    "runs.program_runs.causality": "standalone.stage.program_causality",
    "runs.program_runs.exported": "standalone.inputs.exported_programs",
    "runs.program_runs.verdicts": "standalone.histories.program_verdicts",
    "runs.quota": "runs.owners.quota",
    "runs.recordings.architectures": "standalone.inputs.architectures",
    "runs.recordings.exported_columns": "standalone.inputs.exported_columns",
    "runs.recordings.exported_fit": "standalone.inputs.exported_fit",
    "runs.retention": "runs.owners.retention",
    "runs.runs.carried": "runs.runs.bundle",
    "runs.runs.documents": "standalone.inputs.documents",
    "runs.runs.inheritance": "runs.runs.segment_handover",
    "runs.runs.patience": "runs.runs.await_compiler",
    "runs.runs.renewal": "runs.runs.recompute",
    "runs.runs.reworded": "standalone.stage.reworded",
    "runs.search": "runs.gallery.search",
    "runs.speed": "runs.experiments.speed",
    "runs.systems": "standalone.systems",
    "runs.task_queue": "runs.scheduling.task_queue",
    "runs.together": "standalone.single_flight",
    "runs.told": "standalone.told",
    "runs.versions": "runs.gallery.versions",
    "runs.workers": "runs.scheduling.workers",
    "scenarios.brought": "importers.uploads",
    "scenarios.challenges.goal_judges": "scenarios.challenges.goal_checks",
    "scenarios.challenges.judging": "scenarios.challenges.grading",
    "scenarios.changed": "scenarios.action_effect",
    "scenarios.compose": "importers.compose",
    "scenarios.compose.drawing": "importers.compose.diagram",
    "scenarios.compose.drawn": "importers.diagram.common",
    "scenarios.compose.kinds": "importers.diagram.kinds",
    "scenarios.compose.rows": "importers.diagram.steps",
    "scenarios.experiments.headlines": "former.latency",
    "scenarios.experiments.studied": "scenarios.experiments.metric_replication",
    "scenarios.experiments.tomorrow": "scenarios.experiments.prediction_interval",
    "scenarios.hunts.verdict": "former.checks",
    "scenarios.keep_alive": "importers.logs.keep_alive",
    "scenarios.promise": "scenarios.slo_text",
    "scenarios.questions.recovery_verdict": "former.questions",
    "scenarios.recordings.crowding": "scenarios.recordings.concurrency",
    "scenarios.recordings.days": "importers.logs.days",
    "scenarios.recordings.doubts": "importers.logs.doubts",
    "scenarios.recordings.endpoints": "importers.logs.endpoints",
    "scenarios.recordings.envelopes": "importers.logs.envelopes",
    "scenarios.recordings.formats": "importers.logs.formats",
    "scenarios.recordings.functions": "importers.logs.functions",
    "scenarios.recordings.gatling": "importers.logs.gatling",
    "scenarios.recordings.inference": "importers.logs.inference",
    "scenarios.recordings.json_lines": "importers.logs.json_lines",
    "scenarios.recordings.known": "importers.logs.known",
    "scenarios.recordings.layout": "importers.logs.layout",
    "scenarios.recordings.lines": "importers.logs.lines",
    "scenarios.recordings.listed": "importers.logs.json_arrays",
    "scenarios.recordings.log": "importers.logs.log",
    "scenarios.recordings.mapping": "importers.logs.mapping",
    "scenarios.recordings.patterns": "importers.logs.patterns",
    "scenarios.recordings.preview": "importers.logs.preview",
    "scenarios.recordings.proposal": "importers.logs.proposal",
    "scenarios.recordings.provenance": "importers.logs.provenance",
    "scenarios.recordings.reading": "importers.logs.reading",
    "scenarios.recordings.remarks": "importers.logs.remarks",
    "scenarios.recordings.replay": "importers.logs.replay",
    "scenarios.recordings.roles": "importers.logs.roles",
    "scenarios.recordings.source": "importers.logs.source",
    "scenarios.recordings.ticks": "importers.logs.ticks",
    "scenarios.recordings.times": "importers.logs.times",
    "scenarios.recordings.units": "importers.logs.units",
    "scenarios.recordings.values": "importers.logs.values",
    "scenarios.recordings.vocabulary": "importers.logs.vocabulary",
    "scenarios.recordings.work": "importers.logs.work",
    "scenarios.traces": "importers.traces",
    "scenarios.traces.answer": "importers.traces.aggregation",
    "scenarios.traces.cast": "importers.traces.components",
    "scenarios.traces.drawing": "importers.traces.diagram",
    "scenarios.traces.laws": "importers.traces.distributions",
    "systems.architecture.checked": "systems.architecture.validation",
    "systems.architecture.drawing": "systems.architecture.diagram",
    "systems.architecture.judgement": "systems.architecture.verdicts",
    "systems.architecture.kernel.deeds": "systems.architecture.kernel.side_effects",
    "systems.architecture.kernel.habits": "systems.architecture.kernel.keep_alive_policy",
    "systems.architecture.kernel.headroom": "systems.architecture.kernel.autoscaler",
    "systems.architecture.kernel.limits": "systems.architecture.kernel.rate_limits",
    "systems.architecture.kernel.shelves": "systems.architecture.kernel.caches",
    "systems.architecture.kernel.time_outs": "systems.architecture.kernel.function_timeouts",
    "systems.architecture.promises": "systems.architecture.invariants",
    "systems.architecture.recording": "systems.architecture.segment_writer",
    "systems.edge.books": "systems.edge.observer",
    "systems.edge.mqtt.quiet": "systems.edge.mqtt.elision",
    "systems.edge.station": "systems.edge.endpoint",
    "systems.load_balancer.kernel.machine_code": "systems.load_balancer.kernel.compiled_kernel",
    "systems.load_balancer.measured": "systems.load_balancer.replication_result",
    "systems.map_reduce.copying": "systems.map_reduce.shuffle",
    "systems.map_reduce.errand": "systems.map_reduce.task_attempt",
    "systems.map_reduce.quiet": "systems.map_reduce.elision",
    "systems.map_reduce.together": "systems.map_reduce.batched_shuffle",
    "systems.replicated_log.broker.cleaning": "systems.replicated_log.broker.log_cleaner",
    "systems.replicated_log.broker.following": "systems.replicated_log.broker.replica_fetcher",
    "systems.replicated_log.broker.hosting": "systems.replicated_log.broker.coordinator_runtime",
    "systems.replicated_log.broker.leading": "systems.replicated_log.broker.leader",
    "systems.replicated_log.broker.membership": "systems.replicated_log.broker.lifecycle",
    "systems.replicated_log.broker.producing": "systems.replicated_log.broker.produce",
    "systems.replicated_log.broker.replicas": "systems.replicated_log.broker.local_log",
    "systems.replicated_log.broker.serving": "systems.replicated_log.broker.fetch_sessions",
    "systems.replicated_log.broker.transacting": "systems.replicated_log.broker.transaction_coordinator",
    "systems.replicated_log.clients.directory": "systems.replicated_log.clients.metadata_cache",
    "systems.replicated_log.clients.outgoing": "systems.replicated_log.clients.producer_state",
    "systems.replicated_log.clients.partitioning": "systems.replicated_log.clients.partitioner",
    "systems.replicated_log.clients.sending": "systems.replicated_log.clients.sender",
    "systems.replicated_log.clients.transactions": "systems.replicated_log.clients.transaction_manager",
    "systems.replicated_log.feeds": "systems.replicated_log.fetchers",
    "systems.replicated_log.groups.consumer.questions": "systems.replicated_log.groups.consumer.requests",
    "systems.replicated_log.quiet": "systems.replicated_log.elision",
    "systems.replicated_log.start": "systems.replicated_log.bootstrap",
    "terminal.run_verdict": "former.terminal",
    "terminal.units": "reports.units",
    "web.admin_accounts": "web.admin.accounts",
    "web.admin_challenges": "web.admin.challenges",
    "web.admin_editor": "web.admin.editor",
    "web.admin_home": "web.admin.home_page",
    "web.admin_import": "web.admin.admin_import",
    "web.admin_lists": "web.admin.lists",
    "web.admin_versions": "web.admin.version_history",
    "web.admin_work": "web.admin.work_actions",
    "web.api.change_shapes": "web.api.change_serializers",
    "web.away": "web.outages",
    "web.browser_modules": "standalone.stage.browser_modules",
    "web.challenges.shapes": "web.challenges.serializers",
    "web.experiments.metric_shapes": "web.experiments.metric_serializers",
    "web.experiments.report_advice": "standalone.experiment_report.advice",
    "web.experiments.report_calibration": "standalone.experiment_report.calibration",
    "web.experiments.report_plots": "standalone.experiment_report.plots",
    "web.experiments.report_traffic": "standalone.experiment_report.traffic",
    "web.histories.translation": "standalone.histories.translation",
    "web.operators": "web.monitoring",
    "web.own_systems": "web.custom_systems",
    "web.promise": "standalone.slo_text",
    "web.runs.beats": "former.web",
    "web.slips": "web.load_errors",
    "web.slo_text": "standalone.slo_text",
    "web.spreadsheet": "standalone.spreadsheet",
    "web.words": "standalone.words",
}
"""Former path -> current path, both below `simulator`. An entry for a package also covers its modules."""


def forward(package: str, target: str, *more: str) -> None:
    """Let the module or package `package` look up its missing names in `target`, then in `more`. They are imported on first use."""

    class Forwarding(ModuleType):
        def __getattr__(self, name: str) -> object:
            path = f"{package}.{name}"
            if name.startswith("__") or (hasattr(self, "__path__") and not current_path(path) and find_spec(path)):
                raise AttributeError(name)  # a module of the package itself, which is about to be imported
            for module in map(import_module, (target, *more)):
                if hasattr(module, name):
                    return getattr(module, name)
            raise AttributeError(f"module {package!r} has no attribute {name!r}")

        def __setattr__(self, name: str, value: object) -> None:
            if not current_path(f"{package}.{name}"):  # importing a moved module must not hide a function of the same name
                super().__setattr__(name, value)

    sys.modules[package].__class__ = Forwarding


def current_path(name: str) -> str | None:
    """The current name of the module that was called `name`; None if it has not moved."""
    top, _dot, path = name.partition(".")
    package, _dot, module = path.rpartition(".")
    if top != "simulator":
        return None
    if path in MOVED:
        return f"simulator.{MOVED[path]}"
    return f"simulator.{MOVED[package]}.{module}" if package in MOVED else None


class MovedModules:
    """An import hook that makes a former path an alias of the current module: both names give the same object."""

    def find_spec(self, name: str, _path: Sequence[str] | None = None, _target: ModuleType | None = None) -> ModuleSpec | None:
        """A spec for `name` if it is a former path."""
        return ModuleSpec(name, _Alias()) if current_path(name) else None


class _Alias(Loader):
    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(current_path(module.__name__) or "")


def install() -> None:
    """Add the hook. It comes first, or a module of an aliased package would be loaded a second time under its former name."""
    sys.meta_path.insert(0, MovedModules())
