"""A Chinese value inside a Chinese sentence is joined without spaces; the value itself is left as it is."""

from simulator.scenarios.mistake import Phrase

CHINESE = {"{who} reads {key}": "然后 {who} 读取 {key}", "the client": "该客户端", "client {number}": "客户端 {number}"}


def test_spaces_around_a_nested_phrase():
    def said(who: Phrase) -> str:
        return Phrase("{who} reads {key}", who=who, key="订单 编号").say(CHINESE.__getitem__)

    assert said(Phrase("the client")) == "然后该客户端读取订单 编号"
    assert said(Phrase("client {number}", number=7)) == "然后客户端 7 读取订单 编号"


def test_spaces_around_a_plain_value():
    said = [Phrase("in {lane}", lane=lane).say(lambda _text: "在 {lane} 中") for lane in ("轮询", "“EWMA”", "EWMA", "Caddy 加权轮询")]
    assert said == ["在轮询中", "在“EWMA”中", "在 EWMA 中", "在 Caddy 加权轮询中"]
