"""Recognises network addresses by their form, whether or not the file defines their hosts."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from simulator.importers.compose.addresses import names_callers

_HOST = r"(?P<host>(?:[a-z]|\d{1,3}\.)[\w.-]{0,253}+)"
_URL = re.compile(
    r"(?<![\w+.-])(?P<scheme>[a-z][a-z0-9]{0,20}+)(?:\+[\w+]{1,30}+)?://(?:[^\s/]{0,500}@)?(?P<host>[\w.-]++)(?![$({])", re.I | re.A
)
_WITH_PORT = re.compile(rf"(?:^|(?<=[\s,;=@('\"])){_HOST}:\d{{2,5}}(?=$|[\s,;/)'\"])", re.I | re.A)
_OPTION = re.compile(rf"(?:^|(?<=[\s;]))(?:--host[= ]|(?:host|server|data source)=)(?:tcp:)?{_HOST}", re.I | re.A)
_BARE = re.compile(rf"[\s'\"]*+{_HOST}[\s'\"]*+(?:,|\Z)", re.I | re.A)
_DOMAIN = re.compile(r"\..+\.(?:com|net|org|io|cloud|cn|internal|local|svc)\.?\Z", re.I)
_HOST_SETTING = re.compile(r"(?:HOSTS?|_HOSTNAME|ADDR|ADDRESS|BROKERS?|ENDPOINTS?|SERVERS|URLS?|URI)\Z", re.I)
_NO_ADDRESS_SETTING = re.compile(r"PASS|SECRET|TOKEN|IMAGE|DOMAIN|BIND|LISTEN|VHOST|(?:^|_)USER", re.I)
_UNDEFINED = re.compile(r"(?:\w{1,30}://(?:[^\s/]{0,500}@)?)?[\w.-]{0,253}+\$[\w.${}-]{0,253}+(?:[:/][^\s@]*)?")
_UNDEFINED_OPTION = re.compile(r"(?:^|;)\s{0,9}(?:host|server|data source)=(?:tcp:)?[\w.-]{0,253}+\$", re.I)
_URL_SETTING = re.compile(r"_(?:URL|URI|DSN|HOST|ADDR|ADDRESS|ENDPOINT|SERVERS?|BROKERS?)\Z|\ADSN\Z", re.I)
_NOT_REMOTE = re.compile(r"(?:.*\.)?localhost|127\..*|0\.0\.0\.0|true|false|none|null", re.I)
_LOCAL_SCHEMES = ("file", "unix", "sqlite", "sqlite3", "classpath", "ext", "cfg")


class Address(NamedTuple):
    """The host is empty if it has an undefined variable, and the scheme if the address is not a URL."""

    host: str
    scheme: str = ""


def addresses(setting: str, value: str) -> Iterator[Address]:
    """The remote addresses that a setting, such as an environment variable, tells its service to call."""
    if names_callers(setting):
        return
    if _URL_SETTING.search(setting) and _UNDEFINED.fullmatch(value):
        yield Address("")
        return
    found = [Address(url["host"].lower(), url["scheme"].lower()) for url in _URL.finditer(value)]
    found += [Address("")] if _UNDEFINED_OPTION.search(value) else []
    if not _NO_ADDRESS_SETTING.search(setting):
        found += [Address(match["host"].lower()) for pattern in (_WITH_PORT, _OPTION) for match in pattern.finditer(value)]
        if (bare := _BARE.match(value)) and (_HOST_SETTING.search(setting) or _DOMAIN.search(bare["host"])):
            found.append(Address(bare["host"].lower()))
    yield from (
        address for address in dict.fromkeys(found) if address.scheme not in _LOCAL_SCHEMES and not _NOT_REMOTE.fullmatch(address.host)
    )
