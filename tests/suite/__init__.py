"""How the suite is selected, scheduled and budgeted. docs/testing.md is the manual."""
