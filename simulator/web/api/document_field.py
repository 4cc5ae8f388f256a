"""The field for a whole scenario document."""

from rest_framework import serializers as s


class Document(s.DictField):
    """A complete scenario document. Validation errors name the invalid field."""

    child = s.JSONField(allow_null=True)
