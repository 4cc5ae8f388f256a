"""The error with which a validator points at a place inside the option that it checks."""

OptionPath = tuple[str | int, ...]


class OptionError(ValueError):
    """path: from the validated option to the invalid value. template: a text marked with N_, with placeholders for `values`."""

    def __init__(self, path: OptionPath, template: str, /, **values: str) -> None:
        super().__init__(template.format(**values))
        self.path, self.template, self.values = path, template, values
