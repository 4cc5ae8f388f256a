"""A template filter for texts that mark code with backticks."""

import re

from django import template
from django.utils.html import conditional_escape
from django.utils.safestring import SafeString

register = template.Library()


@register.filter
def inline_code(text: str) -> SafeString:
    """The escaped text, with each part between backticks in a code element."""
    return SafeString(re.sub(r"`([^`]+)`", r'<code translate="no">\1</code>', conditional_escape(text)))
