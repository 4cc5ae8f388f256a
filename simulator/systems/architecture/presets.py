"""Presets for serverless providers: their default limits and prices, each value with its source."""

from simulator.engine.preset import Preset, nested
from simulator.engine.words import N_
from simulator.parts.options import CHOSEN
from simulator.systems.architecture.options.diagram import FunctionPart
from simulator.systems.architecture.options.function_options import LAMBDA

CLOUD_RUN = "Google Cloud Run documentation"
AZURE = "Microsoft Learn, Azure Functions, Consumption plan on Windows"
AZURE_PRICES, GOOGLE_PRICES = "Azure Functions pricing, East US", "Cloud Run pricing, request-based billing, tier 1"
SCALING = "about instance autoscaling"

Values = tuple[tuple[str, int | float | None, str], ...]

LAMBDA_VALUES: Values = (
    ("concurrency", None, f"{LAMBDA}, scaling behavior: an environment serves one request at a time"),
    ("keep_alive_s", 600.0, CHOSEN),
    ("limit", 1000, f"{LAMBDA}, quotas: 1,000 for all functions of an account in a region"),
    ("burst", 1000, f"{LAMBDA}, scaling behavior: 1,000 environments every 10 s"),
    ("growth_per_s", 100.0, f"{LAMBDA}, scaling behavior: 1,000 environments every 10 s"),
    ("wait_s", None, f"{LAMBDA}, scaling behavior: error 429 at once"),
    ("rate_per_s", 10_000.0, f"{LAMBDA}, scaling behavior: ten times the concurrency"),
    ("timeout_s", 3.0, f"{LAMBDA}, function timeout: 3 s by default, 15 minutes at most"),
    ("start_timeout_s", 10.0, f"{LAMBDA}, execution environments: init phase, 10 s"),
    ("aim_share", None, f"{LAMBDA}, scaling behavior: an environment is started for a request"),
    *(
        (name, FunctionPart.model_fields[name].default, f"{LAMBDA}, pricing, US East")
        for name in ("price_per_million", "price_gb_s", "price_ready_gb_s", "price_ready_busy_gb_s")
    ),
)
GOOGLE_VALUES: Values = (
    ("concurrency", None, f"{CLOUD_RUN}, concurrency: 1 for functions, up to 1,000"),
    ("keep_alive_s", 900.0, f"{CLOUD_RUN}, {SCALING}: idle for at most 15 minutes"),
    ("limit", 100, f"{CLOUD_RUN}, maximum instances: 100"),
    ("burst", 100, f"{CLOUD_RUN}, {SCALING}: as many as needed"),
    ("growth_per_s", 100.0, f"{CLOUD_RUN}, {SCALING}: as many as needed"),
    ("wait_s", 10.0, f"{CLOUD_RUN}, {SCALING}: 10 s, or 3.5 times the startup time if that is longer"),
    ("rate_per_s", None, f"{CLOUD_RUN}, quotas: none on requests"),
    ("timeout_s", 60.0, f"{CLOUD_RUN}, functions: 60 s"),
    ("start_timeout_s", None, CHOSEN),
    ("aim_share", 0.6, f"{CLOUD_RUN}, {SCALING}: 60 % over one minute, evaluated every 5 s"),
    ("price_per_million", 0.4, GOOGLE_PRICES),
    ("price_gb_s", 0.0000185, f"{GOOGLE_PRICES}: 0.0000025 a GiB and 0.000024 a vCPU, assuming 2/3 vCPU for each GiB"),
    ("price_ready_gb_s", 0.0000041667, f"{GOOGLE_PRICES}: an idle minimum instance, 0.0000025 a GiB and a vCPU"),
    ("price_ready_busy_gb_s", 0.0000143333, f"{GOOGLE_PRICES}: the difference between a busy and an idle instance"),
)
AZURE_VALUES: Values = (
    ("concurrency", 100, f"{AZURE}, host.json: http.maxConcurrentRequests"),
    ("keep_alive_s", 600.0, CHOSEN),
    ("limit", 200, f"{AZURE}, event-driven scaling: 200 instances"),
    ("burst", 1, f"{AZURE}, event-driven scaling: one instance a second for HTTP"),
    ("growth_per_s", 1.0, f"{AZURE}, event-driven scaling: one instance a second for HTTP"),
    ("wait_s", 230.0, f"{AZURE}, timeout duration: an HTTP response within 230 s"),
    ("rate_per_s", None, CHOSEN),
    ("timeout_s", 300.0, f"{AZURE}, timeout duration: 5 minutes"),
    ("start_timeout_s", None, CHOSEN),
    ("aim_share", None, CHOSEN),
    ("price_per_million", 0.2, f"{AZURE_PRICES}, Consumption plan"),
    ("price_gb_s", 0.000016, f"{AZURE_PRICES}, Consumption plan"),
    ("price_ready_gb_s", 0.000004, f"{AZURE_PRICES}, Flex Consumption plan: the Consumption plan has no always-ready instances"),
    ("price_ready_busy_gb_s", 0.000016, f"{AZURE_PRICES}, Flex Consumption plan: execution on always-ready instances"),
)
AZURE_QUEUE_VALUES: Values = (
    ("concurrency", 24, f"{AZURE}, host.json: queues.batchSize 16 and newBatchThreshold 8"),
    *AZURE_VALUES[1:3],
    ("burst", 1, f"{AZURE}, event-driven scaling: one instance in 30 s where the trigger is not HTTP"),
    ("growth_per_s", 1 / 30, f"{AZURE}, event-driven scaling: one instance in 30 s where the trigger is not HTTP"),
    ("wait_s", 86_400.0, f"{AZURE}, event-driven scaling: a message stays in its queue"),
    *AZURE_VALUES[6:],
)


def _preset(key: str, title: str, about: str, values: Values) -> Preset:
    return Preset(key, title, about, values, nested(values), option="FunctionPart")


PRESETS = (
    _preset(
        "aws_lambda",
        "AWS Lambda",
        N_(
            "Each execution environment handles one invocation at a time, and up to 1,000 environments "
            "run concurrently. Excess invocations are throttled."
        ),
        LAMBDA_VALUES,
    ),
    _preset(
        "google_functions",
        "Google Cloud Run functions",
        N_("Invocations over the limit are queued for up to 10 s, then throttled."),
        GOOGLE_VALUES,
    ),
    _preset(
        "azure_functions",
        N_("Azure Functions, Consumption plan, HTTP"),
        N_("Adds one instance per second. Each instance handles many invocations concurrently, and excess invocations are queued."),
        AZURE_VALUES,
    ),
    _preset(
        "azure_functions_queue",
        N_("Azure Functions, Consumption plan, queues"),
        N_("Adds one instance every 30 s. Each handles many messages concurrently."),
        AZURE_QUEUE_VALUES,
    ),
)
