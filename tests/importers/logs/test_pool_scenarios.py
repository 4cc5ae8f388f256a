"""A log and a whole configuration give one scenario for each pool, from the command line and from Python."""

import pytest

import distviz
from simulator.inputs.errors import InputError
from simulator.inputs.simulation_inputs import Inputs, Options, combined, read_inputs, read_log, read_proxy_setup
from simulator.scenarios.mistake import Mistake
from simulator.scenarios.pool_documents import list_pools, read_pool
from tests.importers.logs.shop_logs import NGINX, ORDER, PAGE, STAFF, write_log

pytestmark = pytest.mark.slow

IDLE = "\nupstream idle { server 10.0.2.1; } server { server_name idle.example; location / { proxy_pass http://idle; } }"


@pytest.fixture
def files(tmp_path):
    (tmp_path / "nginx.conf").write_text(NGINX + IDLE)
    (tmp_path / "access.log").write_text(write_log("nginx", [STAFF] * 3 * 10 + [PAGE, ORDER] * 10))
    return Options(recording=str(tmp_path / "access.log"), proxy_config=str(tmp_path / "nginx.conf"))


def describe(inputs):
    """The name of each pool, and the requests that it replays."""
    pools = map(read_pool, list_pools(inputs.document))
    return [(pool.proxy.upstream, sum(inputs.recordings[key].rows for key in pool.recordings())) for pool in pools]


def test_the_busiest_pool_is_first_and_one_without_requests_last(files):
    inputs = read_inputs(files)
    assert describe(inputs) == [("admin", 30), ("app", 20), ("idle", 0)]
    assert (inputs.document.pools.requests, inputs.setup.upstream, inputs.log.rows) == ([30, 20, 0], "admin", 30)
    assert describe(combined(Options(pairs=["seed=3"]), inputs, None, None)) == describe(inputs)


def test_python_splits_a_log_whenever_it_gets_the_configuration(files):
    config = distviz.read_proxy_config(files.proxy_config)
    together, before = distviz.read_log(files.recording, proxy_config=config), distviz.read_log(files.recording)
    for scenario in (distviz.load_scenario(together), distviz.load_scenario(before, proxy_config=config)):
        assert scenario.document == read_inputs(files).document
    saved = distviz.load_scenario(together).document.document()
    assert describe(distviz.load_scenario(saved, log=together).inputs) == describe(read_inputs(files))
    assert describe(distviz.load_scenario(together, proxy_config=distviz.read_proxy_config(files.proxy_config, "app")).inputs) == [
        ("app", 20)
    ]
    with pytest.raises(distviz.DistvizError):
        distviz.load_scenario(together, proxy_config=distviz.read_proxy_config(files.proxy_config, "idle"))


def test_a_log_that_is_not_split_goes_to_no_pool_by_chance(files):
    whole = read_log(files.recording, Options())
    with pytest.raises(Mistake) as error:
        combined(Options(), None, whole, read_proxy_setup(files.proxy_config, None))
    assert error.value.field == "upstream"
    with pytest.raises(InputError):
        combined(Options(), Inputs(read_inputs(files).document), whole, None)
