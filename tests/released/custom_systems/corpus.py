"""The systems: each is a ring of three nodes with a few statements of its own. `see` folds what a node observes into a metric."""

from typing import NamedTuple

TEMPLATE = """
import abc, array, collections, dataclasses, datetime, decimal, enum, fractions, functools, itertools, random, threading, types, uuid, zlib
from typing import Generic, Literal, NamedTuple, TypeVar
from simulator.engine.actor import Node
from simulator.engine.clock import MS
from simulator.engine.properties import Breach, always
from simulator.engine.protocol import actors
from simulator.parts.options import ActorConfig

class Config(ActorConfig):
    faulty: Literal["none", "skips_a_tick"] = "skips_a_tick"
class Data(NamedTuple):
    n: int
    body: object = None
class Box:
    def __init__(self, n): self.n = n
class Slotted:
    __slots__ = ("n",)
    def __init__(self, n): self.n = n
    def __eq__(self, other): return isinstance(other, Slotted) and self.n == other.n
@dataclasses.dataclass
class Record:
    n: object
@dataclasses.dataclass(frozen=True)
class Frozen:
    n: object
class Phase(enum.Enum):
    IDLE = 0
    BUSY = 1
MESSAGES, WATCH, BASES, GAUGES, IDS = (Data,), ("ticks",), (Node,), {{}}, ["peer-0", "peer-1", "peer-2"]
def violated(world): return False
def decorate(role): return role
def is_hashable(value):
    try: return hash(value) is not None
    except TypeError: return False
{top}

@decorate
class Peer(*BASES):
    role, durable = "peer", ()
    def see(self, *values): self.saw = zlib.crc32(repr(values).encode(), self.saw)
    def begin(self):
        self.ticks = self.saw = 0
        {begin}
    def on_start(self): self.set_timer("tick", 10 * MS)
    def on_tick_timeout(self):
        n = self.ticks = self.ticks + 1
        to, body = IDS[n % 3], None
        {tick}
        self.send(to, Data(n, body))
        self.set_timer("tick", 10 * MS)
    def on_data(self, m, src):
        self.see(m.n, src)
        {receive}
    def on_later_timeout(self, about=None): self.see(type(about).__name__)
    {members}

@always("It holds.", watch=WATCH)
def holds(world): return Breach("It does not.") if violated(world) else None

@actors(title="Ring", summary="A ring.", config=Config, roles={{"peer": "Peer"}}, sources=(), modelled=(), left_out=(), messages=MESSAGES,
        timers=("tick", "later"), properties=(holds,), gauges=GAUGES,
        metrics=lambda world: [(f"saw_{{n}}", "Saw", node.saw, "") for n, node in enumerate(world.nodes.values())])
def cast(config): return dict.fromkeys(IDS, Peer)
"""


class Case(NamedTuple):
    """`warns`: the start of the only warning. `like`: the case whose results count, where the releases computed wrong ones.
    `wrong_on`: the releases that did, if others did not.
    """

    begin: str = "pass"
    tick: str = "pass"
    receive: str = "pass"
    members: str = "pass"
    top: str = ""
    warns: str = ""
    like: str = ""
    wrong_on: tuple[str, ...] = ()

    def source(self) -> str:
        """The system's file."""
        return TEMPLATE.format(**self._asdict())


NUMPY = "import numpy\n"
VALUES = {
    "bytes": "bytes([n, 255])",
    "bytearray": "bytearray([n])",
    "list": "[n, [Data(n)]]",
    "long_list": "list(range(n + 6))",
    "set": "{n, -1}",
    "deque": "collections.deque([n], 3)",
    "dict_of_lists": "{'a': [n], 'b': [0]}",
    "defaultdict": "collections.defaultdict(list, a=[n])",
    "counter": "collections.Counter({n: 1})",
    "ordered_dict": "collections.OrderedDict(b=n, a=0)",
    "mixed_keys": "{1: n, 'a': 0, (1, 2): 0, b'k': 0, None: 0}",
    "frozen_keys": "{Frozen(0): {'a': 0}, Frozen(n): {'a': n}}",
    "dataclass": "Record({'a': Data(n)})",
    "dataclass_with_list": "Frozen([n])",
    "enum": "(Phase(n % 2), Frozen(n))",
    "slots": "Slotted(n)",
    "namespace": "types.SimpleNamespace(n=n)",
    "numbers": "(decimal.Decimal(n) / 4, fractions.Fraction(n, 3), complex(n, 1))",
    "library_values": "(datetime.timedelta(n), uuid.UUID(int=n), range(n), array.array('i', [n]))",
    "subclasses": "(type('Name', (str,), {})(n), type('Term', (int,), {})(n))",
    "numpy_scalars": "(numpy.int64(n), numpy.float32(n), numpy.bool_(n))",
    "numpy_float": "numpy.float64(n)",
    "infinity": "(n, float('inf'))[n % 2]",
    "nan": "{'a': NAN, 'n': n}",
    "huge_int": "2**160 + n",
    "callables": "(len, make, Box, BOUND)[n % 4]",
    "sentinel": "(n, SENTINEL)",
    "uncopyable": "[n, LOCK, GENERATOR]",
    "frozenset_of_bytes": "frozenset([bytes([n])])",
}
CONSTANTS = "NAN, SENTINEL, LOCK, GENERATOR, BOUND = float('nan'), object(), threading.Lock(), (n for n in ()), [].append\n"


def _with_value(name: str, value: str) -> dict[str, Case]:
    """Earlier releases could simulate more types in the first kind of place than in the second. Their hunts accepted any."""
    top = f"{NUMPY * ('numpy' in value)}{CONSTANTS}def make(n): return {value}"
    compare = "self.see(type(m.body).__name__, bool(m.body == make(m.n)))"
    about = "make(n) if is_hashable(make(n)) else None"
    return {
        f"{name}_sent": Case("self.x = make(1)", f"body = self._x = make(n); self.set_timer('later', MS, {about})", compare, top=top),
        f"{name}_stored": Case(
            "self.x, self.at = make(0), 0",
            "self.see(bool(self.x == make(self.at))); self.x, self.at = make(n), n; self.persist('x', 'at');"
            "self.note('{x}', x=self.x); self.complete(self.invoke('write', 'k', self.x), 'ok', self.x)",
            top=top,
        ),
    }


def _in_place(begin: str, tick: str, size: str = "len(self.x)", **more: str) -> Case:
    return Case(f"self.x = {begin}", f"{tick}; self.see({size})", warns="Peer.x was mutated in place", **more)


def _reserved(name: str, begin: str, tick: str = "pass", **more: str) -> Case:
    return Case(begin, tick, warns=f"Peer.{name} is reserved", **more)


def _shared(members: str, tick: str) -> Case:
    return Case(tick=tick, members=members, warns="The class attribute Peer.x was modified")


LOG = "from simulator.engine.log import Log"
WATCH_X = "WATCH = ('x',)\ndef violated(world): return len(world.node.x) > 2"
SOMETIMES = "n % 3 == 1 and self.persist('x')"
MUTATED = {
    "append": _in_place("[]", "self.x.append(Data(n))"),
    "queue": _in_place("collections.deque()", "self.x.append(n); n % 3 or self.x.popleft()"),
    "add": _in_place("set()", "self.x.add(n)"),
    "setitem": _in_place("{}", "self.x[n] = n"),
    "setitem_then_replace": _in_place("{0: 0}", "self.x[n] = n; self.x = {**self.x, 0: n}"),
    "nested": _in_place("collections.defaultdict(list)", "self.x[n % 4].append({'n': n})"),
    "least_recent": _in_place("collections.OrderedDict(a=0, b=0)", "self.x.move_to_end('ab'[n % 2])", "list(self.x)"),
    "attribute": _in_place("Box(0)", "self.x.n += 1", "self.x.n"),
    "slot": _in_place("Slotted(0)", "self.x.n += 1", "self.x.n"),
    "record": _in_place("(Record([]),)", "self.x[0].n.append(n)", "self.x[0].n"),
    "helper_with_node": _in_place("Box([self])", "self.x.n.append(n)", "self.x.n[0] is self"),
    "cycle": _in_place("{}", "self.x[n] = self.x"),
    "generator": _in_place("random.Random(1)", "pass", "self.x.random()"),
    "array": _in_place("numpy.zeros(3)", "self.x[n % 3] += 1", "self.x.tolist()", top=NUMPY),
    "alias": _in_place("[]; self._push = self.x.append", "self._push(n)"),
    "always_persisted": _in_place("[]", "self.x.append(n); self.persist('x')", like="always_persisted_tuple"),
    "always_persisted_tuple": Case("self.x = ()", "self.x += (n,); self.persist('x'); self.see(len(self.x))"),
    "not_always_persisted": _in_place("[]", f"self.x.append(n); {SOMETIMES}", like="not_always_persisted_tuple"),
    "not_always_persisted_object": _in_place(
        "Box([])", f"self.x.n.append(n); {SOMETIMES}", "len(self.x.n)", like="not_always_persisted_tuple"
    ),
    "not_always_persisted_tuple": Case("self.x = ()", f"self.x += (n,); {SOMETIMES}; self.see(len(self.x))"),
    "long_not_always_persisted": _in_place(
        "[{'n': 0} for _ in range(70)]",
        "n == 3 and self.x[0].update(n=1); self.x.append({}); n == 1 and self.persist('x')",
        "len(self.x), self.x[0]",
        like="long_not_always_persisted_tuple",
    ),
    "long_not_always_persisted_tuple": Case(
        "self.x = ({'n': 0},) * 70",
        "self.x = ({'n': 1} if n == 3 else self.x[0], *self.x[1:], {}); n == 1 and self.persist('x'); self.see(len(self.x), self.x[0])",
    ),
    "watched": _in_place("[]", "self.x.append(n)", top=WATCH_X, like="watched_tuple"),
    "watched_tuple": Case("self.x = ()", "self.x += (n,); self.see(len(self.x))", top=WATCH_X),
    "log_entry": _in_place("Log([{'n': 0}])", "self.x = self.x.plus([{'n': n}]); self.x[0]['n'] = n", top=LOG),
    "log_replaced": Case(
        "self.x = self.y = Log()", "body = self.x = self.x.plus([{'n': Data(n)}]); self.persist('x')", "self.y = m.body", top=LOG
    ),
    "logs_replaced": Case("self.x = {0: Log(), 1: Log()}", "self.x = self.x | {n % 2: self.x[n % 2].plus([Record(Data(n))])}", top=LOG),
    "tuple_replaced": Case("self.x = ()", "self.x += ({(n, 0): Data(n), (n, 1): Record(frozenset([n]))},)"),
    "private": Case("self._x = []", "self._x.append(n); self.see(self._x)"),
    "message_by_receiver": Case(tick="body = [n]", receive="m.body.append(1); self.see(m.body)"),
    "object_in_message": Case("self._x = Box(0)", "body = self._x", "self.see(m.body is self._x)", warns="Data contains an object"),
    "deep_message": Case(tick="body = functools.reduce(lambda rest, n: (n, rest), range(100), ())", receive="self.see(m.body[0])"),
    "class_counter": _shared("x = itertools.count()", "self.see(next(self.x))"),
    "class_cache": _shared("x = {}", "self.see(self.x.setdefault(n, n * n))"),
    "class_total": _shared("x = 0", "Peer.x += 1"),
}
NAMES = {
    "engine_state_field": _reserved(
        "engine_state", "self.engine_state = 'idle'", "self.see(self.engine_state); self.engine_state = 'down'"
    ),
    "engine_state_method": _reserved("engine_state", "pass", "self.see(self.engine_state())", members="def engine_state(self): return 1"),
    "index_field": _reserved("index", "self.index = 0", "self.index = (self.index + 1) % 3; self.see(self.index)"),
    "id_again": _reserved("id", "self.id = str(self.id)", "self.see(self.id)"),
    "id_placeholder": Case(tick="self.see(self.id)", members="def __init__(self): self.id = None"),
    "options_placeholder": _reserved("options", "pass", "self.see(self.options.faulty)", members="options = None", like="options"),
    "options": Case(tick="self.see(self.options.faulty)"),
    "roster": _reserved("roster", "self.roster = IDS", "self.see(self.roster)"),
    "random_object": _reserved("random", "self.random = random.Random(1)", "self.see(self.random.random())"),
    "random_stream": _reserved("random", "self.random = random.Random(1).random", "self.see(self.uniform())"),
    "dice_method": _reserved("dice", "pass", "self.see(self.uniform())", members="def dice(self): return 0.5"),
    "handling": _reserved("handling_ns", "self.handling_ns = MS"),
    "skew": _reserved("skew_ns", "self.skew_ns = 5", "self.see(self.clock())"),
    "free": _reserved("free_ns", "self.free_ns = 0", "self.free_ns += 1; self.see(self.free_ns)"),
    "count": Case("self.x = 0", "self.x += 1; self.see(self.x)"),
    **{
        f"{name}_counter": _reserved(name, f"self.{name} = 0", f"self.{name} += 1; self.see(self.{name})", like="count")
        for name in ("cluster", "disk", "held_ns", "inbox", "kinds", "links", "seen", "timers")
    },
    "role_changes": _reserved("role", "pass", "self.role = 'leader'; self.see(self.role)"),
    "role_in_begin": _reserved("role", "self.role = 'follower'", top="def violated(world): return len(world.of('follower')) != 3"),
    "state_in_mixin": _reserved("state", "pass", top="BASES = (Node, type('Mixin', (), {'state': 0}))"),
}
CLASSES = {
    "slots_node": Case("self._x = 1", "self.see(self._x)", members="__slots__ = ('_x',)"),
    "abstract_base": Case(top="class Base(Node, abc.ABC): pass\nBASES = (Base,)"),
    "generic": Case(top="BASES = (Node, Generic[TypeVar('T')])"),
    "metaclass": Case(
        top="class Meta(type):\n def __setattr__(*_): raise TypeError\nclass Base(Node, metaclass=Meta): pass\nBASES = (Base,)"
    ),
    "late_mixin": Case(top="class Mixin:\n def on_restart(self): pass\nBASES = (Node, Mixin)"),
    "early_mixin": Case(top="class Mixin:\n def send(self, to, m): self.see(to); super().send(to, m)\nBASES = (Mixin, Node)"),
    "dataclass_node": Case(tick="self.see(self.limit)", members="limit: int = 3", top="decorate = dataclasses.dataclass"),
    "own_setattr": Case(members="def __setattr__(self, name, value): super().__setattr__(name, value)"),
    "dataclass_message": Case(
        tick="self.send(to, Record([n]))", members="def on_record(self, m, src): self.see(m.n)", top="MESSAGES = (Data, Record)"
    ),
    "object_message": Case(tick="self.send(to, Box(n))", members="def on_box(self, m, src): self.see(m.n)", top="MESSAGES = (Data, Box)"),
    "unsent_start": Case(top="class Start(NamedTuple): pass\nMESSAGES = (Data, Start)", warns="The message name Start"),
    "watch_by_computed_name": Case(tick="setattr(self, 'x' + str(1), n)", top="WATCH = ('x1',)"),
    "watch_without_comma": Case(top="WATCH = 'ticks'", warns="holds would never be checked: watch must be a tuple"),
    "private_after_none": Case("self._x = None", "self._x = self._x or {}; self._x[n] = n; self.see(self._x)"),
    "similar_rule": Case(tick="self.see(self.lacks('skips_a_tick_2'))", warns="lacks('skips_a_tick_2') names no planted bug"),
    "unused_then": Case(tick="self.persist('ticks', force=False, then='stored')", warns="Peer has no handler for then='stored'"),
    "durable_letter": Case("self.x = 0", "self.x += 1; self.persist(); self.see(self.x)", members="durable = 'x'"),
    "durable_dict": Case("self.x = 0", "self.x += 1; self.persist(); self.see(self.x)", members="durable = {'x': 0}"),
    "persist_in_begin": Case("self.persist('ticks', force=False)"),
    "gauge_before_start": Case(
        members="def on_start(self): self.up = 1; self.set_timer('tick', 10 * MS)",
        top="GAUGES = {'up': ('Up', '', lambda world: world.nodes['peer-0'].up)}",
    ),
}
IDENTITIES = {
    "constant_compared": Case(
        tick="body = NOOP if n % 2 else Record(0)",
        receive="self.see(m.body is not NOOP)",
        top="NOOP = Record(0)",
        warns="Data contains",
        wrong_on=("6212eb7e",),
    ),
    "constant_compared_first": Case(tick="body = [EMPTY]", receive="self.see(EMPTY is m.body[0])", top="EMPTY = Frozen({})"),
    "constant_in_a_chain": Case(
        tick="body = EMPTY", receive="self.see(m.body is EMPTY is not None)", top="EMPTY = {}", like="constant_by_value"
    ),
    "constant_by_value": Case(tick="body = {}", receive="self.see(m.body == {})"),
    "class_constant_compared": Case(
        tick="body = self.EMPTY", receive="self.see(m.body is Peer.EMPTY)", members="EMPTY = {}", wrong_on=("6212eb7e",)
    ),
    "field_compared": Case(
        "self._table = self._sent = {}",
        "self.see(self._sent); self._table = {n: n}; body = self._sent = self._table if self._table is not self._sent else None",
        "self.see(m.body.popitem())",
        wrong_on=("dea996b", "fccde2f"),
    ),
    "constant_recovered": _in_place(
        "[]",
        "self.x.append(PUT); n == 1 and self.persist('x')",
        "self.x[0] is PUT",
        top="PUT, WATCH = Box(0), ('x',)\ndef violated(world): return PUT not in world.disk(world.node.id).get('x', [PUT])",
    ),
    "key_recovered": _in_place(
        "[Box(0)]; self._owners = {self.x[0]: 1}", "n == 1 and self.persist('x', '_owners'); self.x[0].n += 1", "self._owners[self.x[0]]"
    ),
    "entry_on_disk": _in_place(
        "[]",
        "self.x.append(Box({'n': n})); self.persist('x')",
        "n < 3 or self.x[0] in self.disk.holds['x']",
    ),
    "disk_kept_by_invariant": _in_place(
        "[]",
        "self.x.append(n); self.persist('x')",
        "n",
        top="def violated(world):\n now, before = world.disk(world.node.id).get('x', []), world.ghost.get(world.node.id, [])\n"
        " world.ghost[world.node.id] = now\n return now[: len(before)] != before",
    ),
    "constant_on_disk": _in_place(
        "{}", "self.x[n] = EMPTY; self.persist('x')", "n < 3 or self.disk.holds['x'][1] is EMPTY", top="EMPTY = {}"
    ),
    "constant_in_a_property": Case(
        tick="body = EMPTY",
        receive="self.see(Held(m.body).is_empty)",
        top="EMPTY = {}\nclass Held(Box):\n @property\n def is_empty(self): return self.n is EMPTY",
        like="constant_by_value",
    ),
    "constant_in_a_gauge": Case(
        "self._x = EMPTY",
        "body = EMPTY",
        "self._x = m.body; self.see(GAUGES['x'][2](self.cluster) or self.id != 'peer-0')",
        top="EMPTY = {}\nGAUGES = {'x': ('X', '', lambda world: world.nodes['peer-0']._x is EMPTY)}",
        like="constant_by_value",
    ),
    "reads_filled_in": Case(
        tick="txn = {'x': None}; op = self.invoke('txn', None, txn); txn['x'] = n; self.complete(op, 'ok')",
        top="def violated(world): return any(op.value['x'] is None for op in world.operations)",
        wrong_on=("6212eb7e",),
    ),
}
BALLOT = "@dataclasses.dataclass\nclass Ballot:\n n: int\n def __eq__(self, other): return self.n == other.n"
COUNTING = "class Counting(dict):\n sets = 0\n def __setitem__(self, key, n): self.sets += 1; super().__setitem__(key, [n])"
OWN_METHODS = {
    "unguarded_equality": _in_place(
        "[None] * 12",
        "self.x[n] = Ballot(n); self.persist('x')",
        top=BALLOT,
    ),
    "unguarded_equality_replaced": Case("self.x = Ballot(0)", "self.x = Ballot(n)", members="durable = ('x',)", top=BALLOT),
    "subclass_sent": Case(
        tick="body = Counting(); body[0] = n", receive="self.see(m.body, m.body.sets)", top=COUNTING, wrong_on=("6212eb7e",)
    ),
    "subclass_with_owner": _in_place(
        "Logged(); self.x.owner = self",
        "self.x.append(n); n == 1 and self.persist('x')",
        "n",
        top="class Logged(list):\n def append(self, n): self.owner.see(n); super().append(n)",
    ),
    "subclass_that_reorders": _in_place(
        "Recent(a=0, b=0)",
        "self.x['ab'[n % 2]]",
        "list(self.x)",
        top="class Recent(collections.OrderedDict):\n def __getitem__(self, key): self.move_to_end(key); return super().__getitem__(key)",
    ),
}
CASES = (
    {case: made for name, value in VALUES.items() for case, made in _with_value(name, value).items()}
    | MUTATED
    | NAMES
    | CLASSES
    | IDENTITIES
    | OWN_METHODS
)
