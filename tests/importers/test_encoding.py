"""Encoding detection and decompression, which all readers of users' files share."""

import bz2
import gzip
import lzma
from io import BytesIO

import pytest

from simulator.importers.compression import decompress, open_bounded, peek
from simulator.importers.decoding import CHUNK, Limits, decoded
from simulator.importers.encoding import detect_encoding
from simulator.scenarios.mistake import Mistake

pytestmark = pytest.mark.slow

WESTERN = "name,city\nJosé Núñez,Zürich\nÅsa Müller,Besançon\n"
CHINESE = "姓名,城市\n张三,北京\n李四,上海\n"
TOO_LARGE = Mistake("file", "Too large.", status=413)


def read(content):
    return content.decode(detect_encoding(content))


@pytest.mark.parametrize("text", [WESTERN, CHINESE], ids=["western", "chinese"])
@pytest.mark.parametrize(
    ("mark", "encoding"),
    [
        *(("\ufeff", encoding) for encoding in ("utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be")),
        *(("", encoding) for encoding in ("utf-8", "utf-16-le", "utf-16-be")),
    ],
)
def test_unicode_is_recognised_with_or_without_a_byte_order_mark(text, mark, encoding):
    assert read((mark + text).encode(encoding)) == text


@pytest.mark.parametrize(
    "text",
    ["", "é", "# 5 €\nserver a;", "# Иван\nserver a;", "½¼×÷§¶" * 9, "\x1b[32m✓\x1b[0m", '<meta charset="gbk">é', "a@b.cd\n" + "\0" * 500],
    ids=range(8),
)
def test_valid_utf8_is_read_as_utf8(text):
    assert read(text.encode()) == text


@pytest.mark.parametrize(
    ("text", "encoding"), [(WESTERN, "cp1252"), ("time,took [µs]\n1,2\n", "cp1252"), (CHINESE, "gb18030")], ids=range(3)
)
def test_the_windows_code_pages_are_recognised(text, encoding):
    assert read(text.encode(encoding)) == text


@pytest.mark.parametrize("length", [65_535, 70_000, CHUNK - 1])
def test_a_log_is_utf8_wherever_its_first_other_character_is(length):
    text = ("GET /a\n" * length)[:length] + "北京\n"
    assert "".join(decoded(BytesIO(text.encode()), Limits())) == text


def test_binary_content_is_not_decoded():
    with pytest.raises(UnicodeDecodeError):
        read(b"\x89PNG\r\n\x1a\n\0\xff\xfe\0")


@pytest.mark.parametrize("compress", [gzip.compress, bz2.compress, lzma.compress])
def test_content_is_decompressed_up_to_the_limit(compress):
    content = compress(b"a" * 600) + compress(b"b" * 400)
    assert decompress(content, 1000, TOO_LARGE) == b"a" * 600 + b"b" * 400
    for damaged, most, status in ((content, 999, 413), (content[:-9], 1000, 400)):
        with pytest.raises(Mistake) as refusal:
            decompress(damaged, most, TOO_LARGE)
        assert refusal.value.status == status


def test_a_bomb_is_not_unpacked_beyond_the_limit():
    file = BytesIO(gzip.compress(bytes(CHUNK), 1) * 1000)
    with pytest.raises(Mistake), open_bounded(file, file.getvalue(), 1000, TOO_LARGE) as stream:
        stream.read()
    assert file.tell() < len(file.getvalue()) / 10


def test_the_start_of_a_truncated_file_can_be_inspected():
    text = b"".join(b"%d\n" % number**2 for number in range(900))
    head = peek(BytesIO(gzip.compress(text)[:-200]), CHUNK)
    assert len(head) > 1000 and text.startswith(head)
