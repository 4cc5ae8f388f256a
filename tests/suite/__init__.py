"""How the suite is selected, scheduled and budgeted. docs/internals/testing.md is the manual."""
