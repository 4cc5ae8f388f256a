"""Simulates a Scenario here and now, without any service, database or network."""

from typing import TYPE_CHECKING

from django.core.management.base import BaseCommand, CommandError

from simulator.runs import Mistake
from simulator.standalone import simulation_text
from simulator.runs.management.options import add_systems, use_systems
from simulator.standalone.inputs.scenario_files import check_name, document_in  # noqa: F401  a released name
from simulator.standalone.simulation_text import VERDICTS  # noqa: F401  a released name
from simulator.scenarios.slo_text import EXAMPLE

if TYPE_CHECKING:  # what loads the systems is imported where it is used: --help and a mistyped key do not wait for it
    from simulator.scenarios.document import ScenarioDocument
    from simulator.importers.logs import Recording
    from simulator.standalone.advice.simulation_advice import Advice
    from simulator.standalone.inputs.simulation_inputs import Inputs

ANSWERS = {
    "upstream": "Add --upstream NAME.",
    "mapping.time_unit": """Add --mapping '{"time_unit": "dmy"}' if the day comes first, or "mdy" if the month does.""",
    "mapping.duration_factor": """Add --mapping '{"duration_factor": 0.001}' for milliseconds, or 1 for seconds (1e-6: microseconds, 1e-9: nanoseconds).""",
    "mapping.pattern": """If it is a log, specify its line format: --mapping '{"pattern": "..."}', with log_format, log-format, LogFormat or """
                       "Envoy's format string.",
}
"""What a file leaves open, and how to say it here."""


class Command(BaseCommand):
    """The path of every Run, from a document to its summary and digest."""

    help = "Simulate a scenario and print its summary and digest. Needs no running server."
    requires_system_checks = []

    def add_arguments(self, parser):
        """See --help."""
        parser.add_argument("scenario", nargs="?", metavar="SCENARIO", help=(
            "a scenario's JSON file, an exported run, - for standard input, or the key of a scenario or system; "
            "optional with --recording, --proxy-config or --preset"))
        parser.add_argument("--seed", type=int, help="override the scenario's seed")
        parser.add_argument("--set", action="append", default=[], metavar="KEY=VALUE", dest="pairs", help=(
            "override an option, e.g. arrivals.rate_per_s=200, strategy.name=random, servers.0.count=5, duration_s=10"))
        parser.add_argument("--servers", metavar="N", help="simulate N servers behind the load balancer; +N adds some and -N removes some")
        parser.add_argument("--recording", metavar="FILE", help="a request log to replay (CSV, JSON Lines or access log, optionally gzipped)")
        parser.add_argument("--mapping", metavar="JSON", help='the column mapping, e.g. {"demand": "ms", ...} (default: detected)')
        parser.add_argument("--today", type=int, metavar="SERVERS", help=(
            "the number of servers that handled the logged traffic; used to separate service time from queueing time"))
        parser.add_argument("--workers", type=int, metavar="N", help="how many requests each of those servers processes at the same time")
        parser.add_argument("--today-strategy", metavar="NAME", help=(
            "the strategy that balanced the logged traffic, e.g. round_robin or least_conn (default: that of --proxy-config)"))
        parser.add_argument("--proxy-config", metavar="FILE", help=(
            "take the load balancer from nginx.conf, the output of nginx -T, haproxy.cfg or Envoy YAML; - for standard input"))
        parser.add_argument("--upstream", metavar="NAME", help="the upstream, backend or cluster to simulate, if the file has several")
        parser.add_argument("--preset", metavar="KEY", help="use a product's defaults: nginx, haproxy, envoy, alb or nlb")
        parser.add_argument("--objective", metavar="SLO", help=(
            f'override the SLO of the scenario, e.g. "{EXAMPLE}"'.replace("%", "%%")))
        add_systems(parser)
        parser.add_argument("--json", action="store_true", help="print the full summary as JSON")

    def handle(self, *args, scenario=None, seed=None, pairs=(), recording=None, mapping=None, today=None, objective=None, json=False, systems=None,
               workers=None, today_strategy=None, proxy_config=None, upstream=None, preset=None, servers=None, **options):
        """Print the summary; CommandError with one sentence where something is wrong."""
        if scenario is not None and systems is None:
            check_name(scenario)
        from simulator.engine.checked_node import NodeError
        from simulator.engine.failure import place_of
        from simulator.standalone.custom_systems import folder
        from simulator.standalone.kernels import compile_on_demand

        try:
            use_systems(systems, self.stderr)
            with compile_on_demand():
                output = self._output(json, scenario=scenario, seed=seed, pairs=pairs, recording=recording, mapping=mapping, today=today,
                                      workers=workers, today_strategy=today_strategy, proxy_config=proxy_config, upstream=upstream,
                                      preset=preset, objective=objective, servers=servers)
        except CommandError:
            raise
        except Mistake as mistake:
            raise CommandError(f"{mistake.sentence} {ANSWERS.get(mistake.field, '')}".strip()) from None
        except NodeError as error:
            raise CommandError(str(folder.custom_error_message(error))) from None
        except OSError as trouble:
            raise CommandError(f"{trouble.filename}: {trouble.strerror}.") from None
        except Exception as error:
            if said := folder.custom_error_message(error) or place_of(error):  # in code of a system's own: first where, then the trace
                self.stderr.write(said)
            raise
        self.stdout.write(output)

    def _output(self, as_json: bool, **given) -> str:
        from simulator.standalone.advice.simulation_advice import advice_for
        from simulator.standalone.inputs.simulation_inputs import Options, read_inputs

        inputs = read_inputs(Options(**given))
        summary = self._simulate(inputs)
        summary |= {"recording": read_as(inputs.log, inputs.document)} if inputs.log else {}
        advice = advice_for(inputs)
        if as_json:
            return simulation_text.as_json(inputs, summary, advice)
        return self._text(inputs, summary, advice)

    def _simulate(self, inputs: "Inputs") -> dict:
        from simulator.scenarios import play

        return play.simulate(inputs.document, inputs.seed, inputs.journal, inputs.replayed)

    def _text(self, inputs: "Inputs", summary: dict, advice: "Advice") -> str:
        return simulation_text.as_lines(summary, advice)


def read_as(read: "Recording", document: "ScenarioDocument") -> dict:
    """How the log was read. Where the Scenario draws the work by a law, its mean is that law's."""
    from simulator.importers import logs

    reading, service = logs.provenance(read), document.config.get("service", {})
    drawn = service.get("law") != "recorded" and service.get("mean_ms")
    return reading | ({"mean_demand_s": drawn / 1000} if drawn else {})
