"""Reads SARIF, and validates it against its schema."""

import gzip
import json
from functools import cache
from pathlib import Path

import jsonschema


@cache
def load_validator():
    return jsonschema.Draft7Validator(json.loads(gzip.decompress((Path(__file__).parent / "sarif/sarif-2.1.0.json.gz").read_bytes())))


def read_results(text):
    """Of a valid SARIF file, each as its rule, level, URI and line."""
    load_validator().validate(sarif := json.loads(text))
    places = [(found, found["locations"][0]["physicalLocation"]) for found in sarif["runs"][0]["results"]]
    return [(found["ruleId"], found["level"], place["artifactLocation"]["uri"], place["region"]["startLine"]) for found, place in places]
