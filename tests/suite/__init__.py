"""How the suite is marked and selected. docs/internals/testing.md is the manual."""
