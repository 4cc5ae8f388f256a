"""Validates the highest load from traces against applications that others wrote."""
