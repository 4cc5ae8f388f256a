"""Follows a request through NGINX's phases in one server (src/http/ngx_http_core_module.c), along every way that it may take."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from simulator.importers.proxies.nginx.expressions import Evaluator, State, TooManyCasesError, Values, unite
from simulator.importers.proxies.nginx.scopes import AUTHENTICATION, Rule, Scope
from simulator.importers.proxies.nginx.servers import Server
from simulator.importers.proxies.nginx.syntax import Node
from simulator.importers.proxies.nginx.variables import cut_path, read_name

_MAX_URI_CHANGES = 10
_ELSEWHERE = ("http://", "https://", "$scheme")
_FAILURES = {"500", "502", "503", "504"}
_REDIRECTS = {"redirect": "302", "permanent": "301"}


class Journey:
    """passes: the blocks whose `*_pass` the request may reach, each with its targets. may_answer: NGINX may respond itself."""

    def __init__(self, server: Server, evaluator: Evaluator) -> None:
        self._server, self._evaluator, self._doubts = server, evaluator, evaluator.doubts
        self.passes: list[tuple[Scope, Values]] = []
        self.may_answer = self._is_anywhere = False

    def start(self, state: State) -> None:
        """Follow the request."""
        try:
            if state.may_have_method("TRACE", "CONNECT"):
                self.respond("405", state)
            else:
                self._enter_server(state)
        except TooManyCasesError:
            self.go_anywhere(self._server.scope.node)

    def go_anywhere(self, cause: Node | None) -> None:
        """Give up: every route of the server is possible."""
        self.passes += [] if self._is_anywhere else [(scope, None) for scope in self._server.passes]
        self._doubts += filter(None, [cause])
        self.may_answer = self._is_anywhere = True

    def respond(self, status: str, state: State, is_certain: bool = True) -> None:
        """End with a status, unless an `error_page` takes over."""
        pages = () if state.has_error_page else state.scope.settings.get("error_page", ())
        page = next((rule for rule in pages if status in rule.words[:-1]), None)
        if page is None:
            self.may_answer = True
            return
        state = state.copy()
        state.has_error_page = not state.scope.read_switch("recursive_error_pages")
        self._doubts += [] if is_certain else [page.node]
        if not page.words[-1].startswith("@") and not state.may_have_method("HEAD"):
            state.variables["request_method"] = state.variables["request_method"] and ("GET",)
        if page.words[-1].startswith(("/", "@", "$")):
            self._redirect(page, page.words[-1], state)
        else:
            self.may_answer = True

    def _enter_server(self, state: State) -> None:
        state.scope = self._server.scope
        for rule in state.scope.settings.get("server_rewrite_code", ()):
            self.go_anywhere(rule.node)
        for after in self._run_script(state):
            self._find_location(after)

    def _find_location(self, state: State) -> None:
        server = self._server.scope
        matches = server.index.find(state.uri, self._doubts) if server.index else [None]
        for match in matches:
            self._evaluator.take_step()
            own = state.copy() if len(matches) > 1 else state
            own.scope = match.scope if match else server
            if match is None:
                self._check_access(own)
            elif "internal" in own.scope.settings and not own.is_internal:
                self.respond("404", own)
            elif match.is_redirect:
                self.respond("301", own)
            else:
                if match.pattern:
                    own.capture(match.pattern, own.uri)
                self._enter_location(own)

    def _enter_location(self, state: State) -> None:
        """Other methods than those of `limit_except` get its block, which has none of the location's rewrites and no `try_files`."""
        limited = state.scope.limited
        if limited and limited.node:
            methods = [word.upper() for word in limited.node.arguments]
            is_allowed = state.may_have_method(*methods, *["HEAD"] * ("GET" in methods))
            if not is_allowed:
                other = state.copy()
                other.scope = limited
                self._check_access(other)
            if is_allowed is False:
                return
        for after in self._run_script(state):
            if not after.has_new_uri:
                self._check_access(after)
            elif self._count_change(after):
                self._find_location(after)

    def _count_change(self, state: State) -> bool:
        """False if that is one too many."""
        state.changes += 1
        self.may_answer |= state.changes > _MAX_URI_CHANGES
        return state.changes <= _MAX_URI_CHANGES

    def _run_script(self, state: State) -> list[State]:
        state.is_stopped = state.has_new_uri = False
        return self._run_rules(state.scope.script, [state], state.scope)

    def _run_rules(self, rules: list[Rule], states: list[State], block: Scope) -> list[State]:
        """The directives of ngx_http_rewrite_module. Requests that got a response are left out. block: the server or location."""
        for rule in rules:
            states = [after for state in states for after in ([state] if state.is_stopped else self._run_rule(rule, state, block))]
            if all(state.is_stopped for state in states):
                break
        return states

    def _run_rule(self, rule: Rule, state: State, block: Scope) -> list[State]:
        name, words = rule.node.name, rule.words
        if rule.scope:
            return self._run_if(rule, rule.scope, state, block)
        if name == "rewrite" and len(words) > 1:
            return list(self._rewrite(rule, state))
        if name == "return":
            status = words[0] if words and words[0].isdecimal() else "302"
            has_body = len(words) > 1 and words[1] != "" and status not in ("301", "302", "303", "307", "308")
            self.respond("" if has_body or status == "444" else status, state)
            return []
        if name == "break":
            state.is_stopped, state.has_new_uri = True, False
        elif words:
            state.variables[read_name(words[0])] = self._evaluator.expand(words[-1], state) if name == "set" else None
        return [state]

    def _run_if(self, rule: Rule, inner: Scope, state: State, block: Scope) -> list[State]:
        truth = self._evaluator.test(rule, state)
        if truth is False:
            return [state]
        entered = state if truth else state.copy()
        entered.scope = block if block is self._server.scope else inner
        results = self._run_rules(inner.script, [entered], block)
        if truth:
            return results
        if not is_inert(inner, block):
            self._doubts.append(rule.node)
        if not results or not is_only_setting(inner, block) or state.scope.passing is not inner.passing:
            self._take_steps(results)
            return [*results, state]
        for name in [read_name(own.words[0]) for own in inner.script if own.words]:
            state.variables[name] = unite([self._evaluator.read(name, state), entered.variables[name]])
        return [state]

    def _take_steps(self, states: list[State]) -> None:
        for _ in states:
            self._evaluator.take_step()

    def _rewrite(self, rule: Rule, state: State) -> Iterator[State]:
        assert rule.pattern, "a rewrite with words has one"
        truth, replacement, flag = rule.pattern.matches(state.uri), rule.words[1], "".join(rule.words[2:3])
        if not truth:
            state.captures = {}
            yield state
        if truth is False:
            return
        if truth is None:
            self._doubts.append(rule.node)
            state = state.copy()
        state.capture(rule.pattern, state.uri)
        if flag in _REDIRECTS or replacement.startswith(_ELSEWHERE):
            self.respond(_REDIRECTS.get(flag, "302"), state)
            return
        path, mark, query = replacement.partition("?")
        uris = self._evaluator.expand(path, state)
        if mark:
            keeps_old = not replacement.endswith("?") and state.variables["args"] != ("",)
            state.variables["args"] = self._evaluator.expand(query.removesuffix("?") + "&$args" * keeps_old, state)
        state.is_internal, state.is_stopped, state.has_new_uri = True, bool(flag), flag != "break"
        if uris is None and flag == "break" and state.scope.passing:  # only the server sees the new path
            uris = (state.uri,)
        yield from self._branch(rule, uris, state)

    def _branch(self, rule: Rule, uris: Values, state: State) -> Iterator[State]:
        """The request with each of its possible new paths."""
        if uris is None:
            self.go_anywhere(rule.node)
        for uri in uris or ():
            self._evaluator.take_step()
            own = state.copy()
            own.uri = uri
            if uri:
                yield own
            else:
                self.respond("500", own)

    def _check_access(self, state: State) -> None:
        scope = state.scope
        for rule in (*scope.settings.get("rewrite_code", ()), *scope.own.get("content_code", ())):
            self.go_anywhere(rule.node)
        for rule in (*self._server.scope.own.get("include", ()), *scope.own.get("include", ())):  # they were not read
            self._doubt(rule)
        for rule in scope.settings.get("access_code", ()):
            self._doubt(rule)
            self._evaluator.forget_assigned(state)
        checks = [rule for name in AUTHENTICATION if (rule := scope.read_switch(name))]
        for rule in checks:
            self._doubts.append(rule.node)
            self.respond("401", state)
        verdicts = list_verdicts(scope)
        if "deny" in verdicts or any(rule.node.name == "auth_request" for rule in checks):
            self._doubts += [rule.node for rule in scope.settings["access"][:1]] if len(verdicts) > 1 else []
            self.respond("403", state)
        is_any_enough = any(rule.words == ["any"] for rule in scope.settings.get("satisfy", ()))
        if "allow" in verdicts or (checks and is_any_enough):
            self._try_files(state)

    def _doubt(self, rule: Rule) -> None:
        self._doubts.append(rule.node)
        self.may_answer = True

    def _try_files(self, state: State) -> None:
        """Any of the files may exist."""
        rule = next(iter(state.scope.own.get("try_files", ())), None)
        if rule is None:
            self._serve(state, self._serve_file)
            return
        *files, fallback = rule.words
        self._doubts.append(rule.node)
        for name in files:
            for found in self._branch(rule, self._evaluator.expand(name.removesuffix("/"), state) or (state.uri,), state):
                self._serve(found, self._serve_existing)
        if fallback.startswith("="):
            self.respond(fallback[1:], state)
        else:
            self._redirect(rule, fallback, state)

    def _redirect(self, rule: Rule, target: str, state: State) -> None:
        """To a named location or to a path. Unlike a rewrite, it drops the old query."""
        path, _, query = target.partition("?")
        state = state.copy()
        state.is_internal, old_uri = True, state.uri
        for own in self._branch(rule, self._evaluator.expand(path, state), state) if self._count_change(state) else ():
            if not own.uri.startswith("@"):
                own.uri, _, own_query = own.uri.partition("?")
                own.variables["args"] = (own_query,) if own_query else self._evaluator.expand(query, state)
                self._enter_server(own)
            elif self._server.scope.index and (named := self._server.scope.index.named.get(own.uri)):
                own.scope, own.uri = named, old_uri
                self._enter_location(own)
            else:
                self.respond("500", own)

    def _serve(self, state: State, serve_from_disk: Callable[[State], None]) -> None:
        passing = state.scope.passing
        if passing is None:
            serve_from_disk(state)
            return
        rule = passing.own["pass"][0]
        self.passes.append((passing, self._evaluator.expand(cut_path(rule.words[0]), state)))
        cache_name = rule.node.name.replace("_pass", "_cache")
        if cache := state.scope.read_switch(cache_name):
            methods = [word.upper() for rule in state.scope.settings.get(f"{cache_name}_methods", ()) for word in rule.words]
            if state.may_have_method("GET", "HEAD", *methods) is not False:
                self._doubt(cache)

    def _serve_file(self, state: State) -> None:
        self._serve_existing(state)
        self.respond("404", state, is_certain=False)

    def _serve_existing(self, state: State) -> None:
        """A folder's index file gets a location of its own."""
        self.may_answer = True
        if not state.may_have_method("GET", "HEAD"):
            self.respond("405", state, is_certain=False)
        if not state.uri.endswith("/") or state.may_have_method("GET", "HEAD", "POST") is False:
            return
        self.respond("403", state, is_certain=False)
        rules, before = state.scope.settings.get("index"), len(self.passes)
        for rule in rules or [Rule(replace(node, raw=["index"]), ["index.html"]) for node in filter(None, [state.scope.node])]:
            for name in rule.words:
                self._redirect(rule, f"{'' if name.startswith('/') else '${uri}'}{name}?$args", state)
            self._doubts += [rule.node] * (len(self.passes) > before)


def list_fallbacks(scope: Scope) -> list[Rule]:
    """The directives that hand on ordinary requests, unlike an error page for a failed server."""
    pages = [rule for rule in scope.settings.get("error_page", ()) if set(filter(str.isdigit, rule.words)) - _FAILURES]
    return [*scope.own.get("try_files", ()), *pages]


def list_verdicts(scope: Scope) -> set[str]:
    """What `allow` and `deny` may decide, depending on the client's address."""
    verdicts = set()
    for rule in scope.settings.get("access", ()):
        verdicts.add(rule.node.name)
        if rule.words == ["all"]:
            return verdicts
    return verdicts | {"allow"}


def is_only_setting(inner: Scope, block: Scope) -> bool:
    """Whether an `if` block matters only through its variables. Within it, the location's `try_files` does not apply."""
    return not inner.own and "try_files" not in block.own and all(rule.node.name == "set" for rule in inner.script)


def is_inert(inner: Scope, block: Scope) -> bool:
    """Whether an `if` block cannot change the route, like one that only adds headers."""
    return is_only_setting(inner, block) and not inner.script
