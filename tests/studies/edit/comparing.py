"""Compares two texts as every interface does."""

from io import BytesIO

from simulator.importers.proxies.edits.versions import Version
from simulator.studies.edit.baseline import Baseline, LogFile
from simulator.studies.edit.cells import compute_cell
from simulator.studies.edit.comparison import Comparison
from simulator.studies.edit.request import read_request
from simulator.studies.edit.verdict.result import describe_comparison

SHOP = """upstream shop {
    server 10.0.1.1:80 max_fails=0;
    server 10.0.1.2:80 max_fails=0;
    server 10.0.1.3:80 max_fails=0;
}
server {
    listen 80;
    location / {
        proxy_pass http://shop;
        proxy_connect_timeout 5s;
        proxy_read_timeout 10s;
    }
}
"""
QUICK = {"seeds": 3, "fault_s": 15}


def make_version(files):
    return Version({"main.conf": files} if isinstance(files, str) else files)


def read_base(files, log=None, **request):
    return Baseline(make_version(files), log and LogFile("access.csv", BytesIO(log)), read_request(QUICK | request))


def run_comparison(baseline, files):
    comparison = Comparison(baseline, make_version(files), {})
    for cells in comparison.list_stages():
        comparison.outcomes.update({cell.key: compute_cell(cell) for cell in cells})
    return comparison


def compare(base, edited, log=None, **request):
    return describe_comparison(run_comparison(read_base(base, log, **request), edited))


def find_cell(result, test, row=0):
    return result.rows[row].cells[[column.key for column in result.tests].index(test)]


def list_lines(result, change="worse"):
    return sorted({(place.file, place.line) for finding in result.findings if finding.change == change for place in finding.lines})


def write_log(requests=3000, clients=200):
    """20 requests a second. Every tenth is a search of 0.6 s, and the others take 20 to 80 ms."""
    rows = ["timestamp,client,method,path,duration_s,status"]
    for number in range(requests):
        path, duration_s = ("/search", 0.6) if number % 10 == 0 else ("/cart", 0.02 + number % 7 / 100)
        rows.append(f"{1_700_000_000 + number / 20},192.0.{number % clients}.1,GET,{path},{duration_s:.2f},200")
    return "\n".join(rows).encode()
