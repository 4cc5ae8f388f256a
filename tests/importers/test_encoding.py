"""Encoding detection, which the readers of logs, histories and class lists share."""

import pytest

from simulator.importers.encoding import code_page, decode_text, stream_encoding, unicode_encoding

WESTERN = "name,city\nJosé Núñez,Zürich\nÅsa Müller,Besançon\n"
CHINESE = "姓名,城市\n张三,北京\n李四,上海\n"


@pytest.mark.parametrize("text", [WESTERN, CHINESE], ids=["western", "chinese"])
@pytest.mark.parametrize(
    ("mark", "encoding"),
    [
        *(("\ufeff", encoding) for encoding in ("utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be")),
        *(("", encoding) for encoding in ("utf-8", "utf-16-le", "utf-16-be")),
    ],
)
def test_unicode_is_recognised_with_or_without_a_byte_order_mark(text, mark, encoding):
    content = (mark + text).encode(encoding)
    assert content.decode(unicode_encoding(content) or "utf-8") == content.decode(stream_encoding(content)) == decode_text(content) == text


def test_utf16_is_recognised_from_few_ascii_characters():
    assert unicode_encoding("学号\n1".encode("utf-16-le")) == "utf-16-le"
    assert unicode_encoding(("time,path\n" * 10 + "路径" * 2000).encode("utf-16-le")) == "utf-16-le"


@pytest.mark.parametrize("content", [b"", b"a@b.cd\n" + b"\0" * 500, b"\0" * 151 + b"a,b\n" * 20], ids=["empty", "trailing", "leading"])
def test_padding_is_not_utf16(content):
    assert unicode_encoding(content) == ""


@pytest.mark.parametrize(("text", "encoding"), [(WESTERN, "cp1252"), (CHINESE, "gb18030")], ids=["western", "chinese"])
def test_every_reader_recognises_the_windows_code_pages(text, encoding):
    content = text.encode(encoding)
    assert stream_encoding(content) == code_page(content) == encoding and decode_text(content) == text


@pytest.mark.parametrize("encoding", ["mac_roman", "cp850"])
def test_rare_code_pages_are_recognised_by_their_words(encoding):
    assert code_page(WESTERN.encode(encoding)) == encoding


def test_no_code_page_is_guessed_for_mixed_encodings():
    assert code_page(WESTERN.encode() + WESTERN.encode("cp1252")) == ""


def test_a_stream_stays_utf8_despite_a_damaged_byte_or_a_truncated_character():
    assert stream_encoding(CHINESE.encode() + b"\xff\n") == stream_encoding("a,北".encode()[:-1]) == "utf-8"


def test_a_unit_in_a_log_header_is_read_as_windows_1252():
    assert stream_encoding("time,took [µs]\n1,2\n".encode("cp1252")) == "cp1252"


def test_decoded_text_keeps_invalid_bytes_distinct_and_ascii_intact():
    assert decode_text(CHINESE.encode("gb18030") + b"[\xe9]").endswith("[é]")
    assert decode_text(WESTERN.encode() + b"\xe9") != decode_text(WESTERN.encode() + b"\xe8")


@pytest.mark.parametrize("content", [b"\x89PNG\r\n\x1a\n\0\xff\xfe\0", b"\xff\xfea\0b"], ids=["picture", "truncated utf-16"])
def test_binary_content_is_not_decoded(content):
    assert decode_text(content) is None
