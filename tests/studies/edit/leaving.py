"""An editor's session from which the user goes on to a stress test or to the stage."""

from base64 import b64encode

from simulator.studies.edit.editor.session import Session
from tests.studies.edit.comparing import SHOP

CONDITIONS = {"tests": ["hang"], "seeds": 2}
IMPATIENT = SHOP.replace("proxy_read_timeout 10s", "proxy_read_timeout 1s").replace("shop {", "shop {\n    least_conn;")
HASHED = SHOP.replace("shop {", "shop {\n    hash $remote_addr;")
SPLIT = SHOP.replace("listen 80;", "listen 80;\n    location /search { proxy_pass http://shop; proxy_read_timeout 3s; }")


class Editor:
    def __init__(self, base, edited, log=None, is_link=False, **conditions):
        self.session, self.files, self.is_link = Session(), {"main.conf": edited}, is_link
        file = log and {"name": "secret-shop.csv", "content": b64encode(log).decode()}
        self.ask("open", {"files": {"main.conf": base}, "log": file, "conditions": CONDITIONS | conditions})
        replies = self.session.answer("edit", {"files": self.files})
        self.result = next(reply["result"] for reply in replies if reply and reply.get("result", {}).get("headline"))

    def ask(self, kind, body):
        return [reply for reply in self.session.answer(kind, body) if reply][-1]

    def compare_strategies(self):
        return self.ask("strategies", {"files": self.files, "pool": None, "is_link": self.is_link})

    def open_stage(self, test, **playback):
        return self.ask("lanes", {"pool": self.result["rows"][0]["key"], "test": test, "is_link": self.is_link, **playback})

    def list_shares(self):
        return [cell["share"]["value"] for cell in self.result["rows"][0]["cells"]]
