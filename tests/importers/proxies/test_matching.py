"""What all routers match requests with."""

import pytest

from simulator.importers.proxies.matching import compile_regex, find_literal_start


@pytest.mark.parametrize(
    ("pattern", "matching", "other"),
    [
        (r"^/\w+$", "/a_1", "/é"),
        (r"^/[\w.-]+\.\d$", "/a-b.1", "/a b.1"),
        (r"^/[^\W_]\\w$", r"/a\w", r"/_\w"),
        (r"^/[0-9a-f]{8}(-[0-9a-f]{4}){3}$", "/0123abcd-0000-1111-2222", "/0123abcd"),
        (r"^/.{1,255}$", "/a", "/"),
    ],
)
def test_a_regular_expression_matches_as_in_the_proxies(pattern, matching, other):
    search = compile_regex(pattern)
    assert (search(matching), search(other)) == (True, False)


@pytest.mark.parametrize("pattern", [r"(a{300}){300}", r"(a{1,99}b){99,}", r"a{99}{99}", r"\pL{200}", r"[\p{L}]{200}", "(?=a)"])
def test_one_that_is_huge_or_looks_ahead_is_not_evaluated(pattern):
    assert compile_regex(pattern) is None


@pytest.mark.parametrize(("pattern", "start"), [("^/api/(a|b)", "/api/"), ("^/apis?", "/api"), ("^/a|/b", ""), ("^/a[(]|/b[)]", "")])
def test_every_match_has_the_literal_start(pattern, start):
    assert find_literal_start(pattern) == start
