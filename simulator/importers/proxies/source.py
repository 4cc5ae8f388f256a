"""Reads a configuration file as text, within limits, and recognises the product by the content."""

import re
from typing import BinaryIO

from simulator.engine.words import N_
from simulator.importers.compression import peek
from simulator.importers.encoding import storable
from simulator.importers.logs.lines import CHUNK, Limits, decode_head, decoded
from simulator.importers.unsupported import unsupported_kind
from simulator.scenarios.mistake import Mistake, Phrase
from simulator.scenarios.proxy_origin import ProductKey

MAIN = ""
"""The key of the main file among a configuration's files."""
MAX_BYTES = 8 << 20
LIMITS = Limits(max_bytes=MAX_BYTES, max_text_bytes=MAX_BYTES, max_ratio=2000)
HEAD_LENGTH = 1 << 18

TEMPLATE = N_("this is a template. Use the rendered configuration.")
TEMPLATE_TAG = re.compile(r"\{[{%]|<%")
PLACEHOLDER = re.compile(r"\$[{(]?[A-Za-z_]|%%?\w+%|@@?\w+@|__\w+__|<<?\w+>|\[\[|\[%")
"""The start of what envsubst, sed and similar tools replace with whole directives. No directive's name starts like that."""

_TAG_OR_COMMENT = re.compile(r"(?<!\S)#.*|(?P<tag><%(?:[=-]|\s).{0,200}?%>|\{%-?[ \t]*+(?:for|if|set|include|extends|block|macro)\b)")
_FENCE = re.compile(r"^```.*$", re.M)
_COMMENT = re.compile(r"^[ \t]*#.*$", re.M)
_SIGNS: dict[ProductKey, re.Pattern[str]] = {
    "envoy": re.compile(
        r"""(?:^|[{,])[ \t-]{0,80}["']?(?:static_?resources|dynamic_?resources|load_?assignment|lb_?policy|lb_?endpoints
        |filter_?chains)["']?[ \t]*:|type\.googleapis\.com/envoy\.(?:admin|api|config\.(?:cluster|listener|route))""",
        re.M | re.I | re.X,
    ),
    "nginx": re.compile(
        r"""(?:^|[;{}])[ \t]{0,80}(?:upstream\s+[^\s{};]{1,200}\s*\{|(?:http|stream|events|server)\s*\{(?!\{)
        |location\s[^{};\n]{1,300}\{|(?:proxy|fastcgi|uwsgi|scgi|grpc)_pass\s+[^\s;]{1,500}\s*;|worker_processes\s+\w+\s*;)""",
        re.M | re.I | re.X,
    ),
    "haproxy": re.compile(
        r"""^[ \t]*(?:global|defaults(?:[ \t]+[\w.:-]+)?|(?:frontend|backend|listen)[ \t]+[\w."${}-][^\s;]*
        (?:[ \t]+from[ \t]+\S+|[ \t]+[^\s;]*:\d+)?)[ \t]*(?:\#.*)?$""",
        re.M | re.I | re.X,
    ),
}
_CADDY = re.compile(
    r"""^[ \t]*+(?:reverse_proxy|php_fastcgi)[ \t]++(?![|:=])(?!.{0,200}\d\d:\d\d:\d\d)[^\n;\#]++(?:\#.*)?$
    |[ ]\{[ ]reverse_proxy[ ][^\n;"]{1,200}\}$""",
    re.M | re.X,
)
_TRAEFIK = re.compile(r"""^(?:\{\s*+)?["']?(?:http|tcp)["']?[ \t]*+[:.]|^[ \t]*+\[\[?(?:http|tcp)[.\]]""", re.M | re.I)
_TRAEFIK_SERVERS = re.compile(r"""\b(?:loadBalancer|weighted|failover|mirroring)["']?[ \t]*+[:.\]=]""", re.I)
_MANIFEST = re.compile(r"^apiVersion[ \t]*:", re.M)
_COMPOSE = re.compile(r"^services[ \t]*:", re.M)


def text_of(file: BinaryIO) -> str:
    """The whole file with Unix line ends. Raises Mistake for a binary or oversized file."""
    not_text = N_("This is not a text file. Use the configuration file of NGINX, HAProxy, Envoy, Caddy or Traefik.")
    return _tidied("".join(decoded(file, LIMITS, not_text)))


def product_in(text: str) -> ProductKey | None:
    """The product whose syntax occurs first in `text`. Caddy and Traefik come first, as their files can have the others' signs."""
    code = _COMMENT.sub("", text)
    if _COMPOSE.search(code):  # it may embed a configuration
        return None
    servers = set(_TRAEFIK_SERVERS.findall(code)) if _TRAEFIK.search(code) else set()
    own: ProductKey | None = "traefik" if servers else None
    own = own or ("caddy" if _CADDY.search(code) else None)
    signs = "\n".join([*sorted(servers), code])  # only the head is classified, and the services may come after it
    if own and not _MANIFEST.search(code) and not unsupported_kind(signs):  # many kinds of file embed a Caddyfile
        return own
    starts = {product: found.start() for product, sign in _SIGNS.items() if (found := sign.search(code))}
    return min(starts, key=starts.__getitem__, default=None)


def product_of(file: BinaryIO, filename: str = "") -> ProductKey | None:
    """Classify a file by its first bytes and rewind it. None for anything else, such as a log. The name is not needed."""
    head = decode_head(peek(file, CHUNK))
    file.seek(0)
    has_late_services = bool(_TRAEFIK.search(head[:HEAD_LENGTH])) and not _TRAEFIK_SERVERS.search(head[:HEAD_LENGTH])
    return product_in(_tidied(head if has_late_services else head[:HEAD_LENGTH]))


def refuse_template(text: str) -> None:
    """Raise Mistake for a tag of ERB or a statement of Jinja, which a parser could take for several ordinary words."""
    if tag := next((found for found in _TAG_OR_COMMENT.finditer(text) if found["tag"]), None):
        raise syntax_error("", text.count("\n", 0, tag.start()) + 1, TEMPLATE)


def syntax_error(file: str, line: int, cause: str) -> Mistake:
    """An error at a line. It never quotes the line, which may hold a secret."""
    return Mistake("file", Phrase(N_("{place}: {cause}"), place=place_of(file, line), cause=Phrase(cause)))


def place_of(file: str, line: int) -> Phrase:
    """A line of the main file or of an included file."""
    return Phrase(N_("{file}, line {line}"), file=file, line=line) if file else Phrase(N_("Line {line}"), line=line)


def _tidied(text: str) -> str:
    """Undo what editors and web pages do to a pasted file. Line numbers stay the same."""
    text = storable(text).replace("\r\n", "\n").replace("\r", "\n").replace("\xa0", " ").replace("\u3000", " ")
    return _FENCE.sub("", re.sub("[\ufeff\u200b\x1a]", "", text))
