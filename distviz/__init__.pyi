"""The names that `distviz` loads on first use, for editors and type checkers."""

from simulator.python_api.architectures import read_compose as read_compose
from simulator.python_api.architectures import read_traces as read_traces
from simulator.python_api.checks import Check as Check
from simulator.python_api.checks import check as check
from simulator.python_api.comparisons import Comparison as Comparison
from simulator.python_api.comparisons import compare as compare
from simulator.python_api.conformance import check_system as check_system
from simulator.python_api.edit_results import EditStress as EditStress
from simulator.python_api.edits import stress_edit as stress_edit
from simulator.python_api.errors import DistvizError as DistvizError
from simulator.python_api.errors import InvariantViolation as InvariantViolation
from simulator.python_api.experiment_results import Experiment as Experiment
from simulator.python_api.experiments import experiment as experiment
from simulator.python_api.fix_results import FixSearch as FixSearch
from simulator.python_api.fixes import fix as fix
from simulator.python_api.hunts import Hunt as Hunt
from simulator.python_api.hunts import hunt as hunt
from simulator.python_api.question_results import Answer as Answer
from simulator.python_api.questions import ask as ask
from simulator.python_api.questions import list_questions as list_questions
from simulator.python_api.readers import Log as Log
from simulator.python_api.readers import ProxyConfig as ProxyConfig
from simulator.python_api.readers import read_log as read_log
from simulator.python_api.readers import read_proxy_config as read_proxy_config
from simulator.python_api.runs import Run as Run
from simulator.python_api.runs import Violation as Violation
from simulator.python_api.runs import simulate as simulate
from simulator.python_api.scenarios import Scenario as Scenario
from simulator.python_api.scenarios import list_scenarios as list_scenarios
from simulator.python_api.scenarios import load_scenario as load_scenario
from simulator.python_api.scenarios import load_systems as load_systems
from simulator.python_api.stress_results import Stress as Stress
from simulator.python_api.stress_tests import stress as stress
from simulator.python_api.tables import Table as Table

__version__: str
