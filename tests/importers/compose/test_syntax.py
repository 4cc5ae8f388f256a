"""A syntax error is reported with its line and its cause, and without any text from the file."""

import pytest

from tests.importers.importing import outcome


@pytest.mark.parametrize("head", ["services:\n  a:\n", "apiVersion: v1\nkind:\n"], ids=["compose", "kubernetes"])
@pytest.mark.parametrize(
    ("line", "cause"),
    [
        ("PW: hunter2: x", "A colon is unexpected"),
        ("PW: 'hunter2", "quotation mark is not closed"),
        ("PW: [hunter2", "bracket or brace"),
        ("PW: *hunter2", "alias has no anchor"),
        (r'PW: "\hunter2"', "backslash"),
        ("PW: @hunter2", "special in YAML"),
        ("PW: >hunter2", "special in YAML"),
        ("PW: !!hunter2 x", "tag is not supported"),
        ("PW=hunter2", "followed by a colon"),
        ("PW: 'a'hunter2", "extra text"),
        ("- hunter2", "indentation does not match"),
        ("<<: hunter2", "merge key"),
    ],
)
def test_a_syntax_error_names_its_line_and_cause(head, line, cause):
    message = outcome(f"{head}    image: a\n    {line}\n    user: b\n", "shop.yaml")
    assert message.startswith("Invalid YAML at line 4. ") and cause in message and "unter2" not in message
