"""A page that talks to the editor's socket."""

import json
from contextlib import asynccontextmanager

from simulator.web.socket import editor as socket
from tests.studies.edit.comparing import QUICK, SHOP
from tests.web.browser import PATIENCE_S, Browser, opened

SMALL = QUICK | {"tests": ["none", "crash"]}


class Page(Browser):
    async def send(self, number, kind, text=SHOP, is_repeat=False, **more):
        body = json.dumps({"files": {"main.conf": text}, **more}).encode()
        for start in range(0, len(body), socket.PART_BYTES):
            await self.wire.send_to(bytes_data=body[start : start + socket.PART_BYTES])
        await self.say(do="ask", id=number, kind=kind, is_repeat=is_repeat)

    async def hear_end(self, number):
        """The last message of a request, or the end of the process."""
        while "reply" in (heard := await self.hear()) or heard.get("id", number) != number:
            pass
        return heard

    async def hear_result(self, number, stage):
        while True:
            heard = await self.hear()
            assert "reply" in heard or heard.get("done"), heard
            if heard["id"] == number and heard.get("reply", {}).get("result", {}).get("stage") == stage:
                return heard["reply"]["result"]

    async def open(self, text=SHOP, conditions=SMALL, **more):
        await self.send(1, "open", text, conditions=conditions, **more)
        return await self.hear_end(1)


@asynccontextmanager
async def visit(client, **headers):
    wire = opened(client, path="/ws/editor/", **headers)
    assert (await wire.connect(PATIENCE_S))[0]
    try:
        yield Page(wire)
    finally:
        await wire.disconnect()
