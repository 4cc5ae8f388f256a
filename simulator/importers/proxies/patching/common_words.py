"""Everyday words of English and of operations. Words that label a credential, such as password, key and user, are left out."""

_WORDS = """
a abandoned able abort about above absorbs accept acceptor access accounting accumulates accuracy accurate achieved acknowledged
acknowledges acks across act action active actor actual actuator adapter add addition additional address adjusted admits admitted adopts
advance advice affect affinity after afterwards again against age agent aggregate aggregation aggregator ago agree agreement ahead aimed
aims al alarm algorithm alias alike alive all allow almost alone along already also alternating alternative although always ambiguous
among ample amplification amsterdam an and android announces anomalies anomaly another ansible answer any anycast anyone anything anyway
apache apart api apostrophe app appear append appliance applicable application applied applies approve approx approximated apr april
architecture archive are argument around array arrival arrive arrow as asap aside ask assertion asset assign assignment assignor
associative assumed assumes assumptions async asynchronous at atomic atomically atomicity attack attempt attracts attribute audio audit
aug august auto autobahn automatic automatically autoscaled autoscaler autoscaling autumn availability available average avoid aware
awareness away aws axes axis az azure back backend background backlog backoff backup bad balance ballot bandwidth bar bare base baseline
basics basket batch be beat because become beefy been before began begin begun behaviour behind beijing being belong below benchmark
beside best better between beyond bias big bigger biggest billed billing bimodal binary bit black blame blind block blog blue bodies body
bold booking bootstrap borrow both bottleneck bought bound box br brackets brain branch break bridge brings broadcast broken broker
browser bucket budget buffer bug buggy build built bulk bump burst busiest busy but button buy by bypass byte ca cache caddy cafe café
calculated calculates calibration call callback callee came campaign campus can canary cancel cancellation cancelled candidate cannot cant
canvas cap capacities capacity capped captions card careful carries carry cart cascading case catalog catalogue catch caught causal
causality cause caution cdn ceil cell centos central certain certs cfg chain challenge chance change changelog chapter characters charge
chart chat cheap check checkout checkpoint checksums chef choice choose chose chosen chunk chunkserver cimba circuit circular claim class
classic clean clear click client clipped clipping clock clockwise clone close cloud cloudflare cloudpickle cluster coalescing coarse
coefficient cold collapsed collapses collection collects colo colour column combination combiner come comma command comment commit
committed committer committing common communicate compaction compare comparison compatibility compensated compensates compensation compete
compile complain complete completion component compose compress compression compute concept concurrency concurrent condition conf
confidence confident config configuration confirm confirmation conflict conn connect connection consecutive consensus considered considers
consistency consistent consists console constant constraint consumed consumer contacting contacts contain content contention context
contiguous continue contract contradicts contrast contribute control controller converge convergence cookie cooperate cooperative
coordinator copied copies copy copyset core correct correction correlated corrupt cost could count counterexample course cover coverage
cpu crash create cross crowd crt css csv curl currency current cursor curve custom cut cycle daemon daily damage data database datacenter
datacentre dataclasses date day db dc dead deadline deadlock debian dec decays december decide decision declaration declare decommission
decree dedicated deduplicate deep default defined defines definite definition delay delete deletion deliver deliveries delivery demand
depend dependencies dependency deploy deployment deposed derived derives describe description design desired desktop despite destination
detail detect detection detector determines deterministic dev developed development deviate deviations device devops diagnosis diagram
dialog dict dictionaries did die diff difference different differential digest digit direction directive directly directories directory
dirty disabled disables disagree discard discipline disconnect disk display disrupt dissertation distinct distinguish distributed
distribution distrust disturb disturbance distviz divergent divide django do docker docs docstring doctors document documentation does
doesn doing don done dont dontlognull dot dotnet dotted double doubt down download downstream downtime drag drain draw drawn drift drop
dropped dublin due duplicate duplication durability durable duration during dynamic each eager earlier earliest early east echo edge edit
edition editor edn effect effective eg eight eighth either eject ejection elapsed elastic elect election element eligible else elsewhere
embed empirical empties empty encoding end endpoint energy enforce engine enough enter entries entropy entry env envelope environment
envoy epoch epoll epsilon equal equivalent error estimate et etc etcd eu evaluates even event eventual ever every everyone everything
everywhere evicted eviction evidence exact example exceed except exception excess exchange exclude exclusive execute execution exempt
exercise exhaust exist exit expands expected expects expensive experiment expiration expire expiry explain explanation explicitly exponent
exponential export expose express expression extend extension extra fact factor fail failover failure fair fall fallback false fan far
fast fastapi fault faulty favicon fe feature feb february federated feedback feel fell fenced fencing fetch few field fifth figure file
fill filter final finance find finish fires firmware first fit fitted five fix fixme fixture flag flaky flaps flash flask fleet flight
flipping flood flow flush folded folder follow for forbids force forever forged forget fork form format forum forward forwardfor found
four fpm fraction frame framework frankfurt free frequent fresh friday from front frontend fsync full fully function further fyi gain gap
garbage gateway gauge gave gb gc gcp generated generates generation generator generous get give given glibc global glossary go goal goes
golang gone good goodput got grace gradient grading grafana grants graph green grid group grow growth grpc guarantee guard guess guide
gunicorn gzip gzipped hack had half halted halved halves handle handoff hands handshake handwritten hang happen haproxy hard hardware harm
harmless has hash have head headings headline headroom heals health healthy healthz hear heard heartbeat heavier heavily heavy hedged
hedging held helm help helpdesk herd here hetzner heuristic hexadecimal hidden hide high hint histogram histories history hit hold holiday
hollow home honest honour hop horizon host hot hour how however hrw html http httpchk httplog huge hung hunt hyphens i ico id ideal
idempotence idempotency idempotent identical identifiers idle ids ie if ignore image immediately impact implement implementation imply
import important impossible improve improvement in inactivity inc incident include incomplete increase increments independent
indeterminate index inference inferred infinity information infra ingest inherited inherits init initial inject injection inline input ins
insecure inside inspect inspector install installation instance instant instead insync integer integrity intended inter interactive
interface interleaves intermediate internal interpolated interrupt intersect interval into invalid invariant invocation invoice invokes io
ios ip is isn isolated isolation issue it item iteration its itself jan january java jepsen jira jit jitter job join journal js json jul
july jump jun june just jvm kafka kb keep keepalive kept kernel kill kind kit knee know known kubernetes kv label labelled lack lag
lagging lane language laravel large last late latencies latency lateness launch layer lb lead leadership leakage learn lease least
leastconn leave led left legacy legend legitimate length less lesson let letter level lib libraries library lie lifetime light like limit
lin line linear linearizable link linux list listens little live livelock liveness livez lms load loadbalancer loan local localhost
locality location lock log logged logging logic lognormal london long look lookup loop loopback lose lost low machine made mail main
maintain maintenance majority make malformed manage manifests manual many map mapping mar march margin mark marketing mask master match
matter max maxconn maximum may maybe mb me mean meant meanwhile measure measurement mechanism media median medium meet member membership
memory mention menu merge message met metadata metal metastable method metric micro mid middle middleware migrate migration million
milliseconds min minimal minimum minor minority minus minute mirroring misreads miss misspelt mitigates mitigation mix mixture mobile mod
mode model modelled modulated module modulo moment monday mongo monitoring month more mosquitto most mounted move ms msec msg msgpack much
multi multiple multiplied multiplier multiplies multiply must mutable mutated mutation mypy mysql name nano nanoseconds narrow native nb
near need neighbour neither nemesis nested network never new next nginx night nine no nobody node nodejs nodelay noise noisy non
nondeterminism none nopush nor norm normal north not note notebook nothing notice notifications notified notifying nov november now npm ns
null num number numeric object objective observation observe occupies occurs oct october of off office offline offloading offset often old
omission omits omitted on once one online only onto op open operation operator opposite ops optimisation optimistic option optional or
oracle order ordinary oregon origin original other otherwise our out outage outbox outcome outlasts outlier outlives output outside over
overdue overflow overhead overlap overlapping overload override overview overwrite overwritten own ownership package packet page pair
palette pandas panel panic paper parallel param parameter parent paris parsed parses part partial participant partition partner passive
past paste patch path pattern pause paxos pay payload payment pdf peak peer pem penalty pending people per percent percentage percentile
period periodically permission persist persistent pessimistic phase phone php pick picture pilot ping pip pipe pipeline place placement
plain plan planned planning planted platform plausible play playback playground please plots plus pn png point poisoned poisoning policies
policy poll pool poor popular port position possible post postgres postmortem power powerful pre prebuild precaution precedence preceding
precomputed predict prediction preempting preference preferred prefix prem premises prepare present presentation preserve preset press
presumed prevent preview previous price primary prime print priorities priority privacy probability probably probe problem procedure
process processor prod produce product production program progress project prometheus promo proof propagated propagation proper properties
property proportion proportional proposal proposed proposer proposes prose protobuf protocol prove provided provider provides provision
proxies proxy public publish puma puppet purchase pure purpose put pytest python qa quantile quarter queried queries query question queue
quick quiet quorum quota quote race rack raft rails raise ram ramp ran random randomised randomness range rank rare rate rather ratio raw
re reach reachable react read readable readiness ready readyz real reason reassigned rebalance reboot rebuild rebuilt receive recent
recipes recognised recommendation recommended recompute reconcile reconnect record recount recover recovery red redirect redis redispatch
reduce redundancy refer reference referrer refills reflects refresh refusal refuse regardless regenerate region regional register registry
regression regular reimage reinstall reject rejection rejoins relative relay release relevant reliability reliable reliably relies rely
remain remapped remaps remedies remedy remember remote removal remove rename rendered renderer renders renewed rent reorder repair repeat
repeatable repetition replace replacement replay replica replicate replication replies reply report repository represents reproduce req
request required requires resample resend resent reserve reset resolution resort resource resp respects respond response rest restart
restore result resume retained retention retire retransmission retried retries retry return reuse revalidate reveal reverse review
revocation revoked reworded rewrite rfc rig right ring rise risk roam robin robots robust role roll rollout room rotation rough round
roundrobin route row rr ruby rule run running runtime rush safe safety saga sale same sample sandbox satisfies saturated saturates save
say scale scan scanning scenario scenes schedule schema scope score screen script sdk search sec second secondary section secure security
see seed seek seen segment select selection self semantics semi send sendfile sensor sent sentence sep separate september sequence
sequential serial serializable series serve serverless service session set setting settle setup seven several severity shallow shanghai
shape shard share shed shedding shell shift shop short shortened shortens should show shown shrink shrunk shuffle shut shutdown siblings
side signal significant silence silent simplified simulate simulation simulator since singapore single site six sixth size skeleton skew
skip skipped skipping sleep slice sliding sloppy slot slow slowdown slowstart small smooth snapshot so soak sock socket software solution
solve some someday something sometimes somewhere soon sort source south space span spare specifies specify speculative speed spend spent
spike spill split splitting spoofed spool spread spreadsheet spring square sre srv ssd sse ssl stabilisation stability stable stack staff
stage staggered stale staleness stall stampede stand standard standby start startup state statements static stationary statistics status
stay stderr stdout steady step sticky still stock stolen stop stopped storage store storm story straggler straight strategies strategy
stream stress strict strike string strong stub student stuffing style sub subject submission submits submitted subscribe subscription
subtracts succeed success successful such sudden suffer suggested suggests suitable suite sum summary summer supply support sure surge
survive survivor suspects sustains svc svg swap swarm switch sync synchronous synonyms syntax system systemd tab table tags tail take
taken takeover tampered tap target task taught tbd tcp tcplog teach team telemetry tell temp template temporarily temporary ten tenth term
terminal terminate termination terraform test text than thanks that the theft their them themselves then theorem theory there therefore
these they things think third this those though thousands thousandths thread three threshold throttled throttles through throughout
throughput thumbnail thus tick ticket tie tied tiers tightly tile time timeline timeout timestamp tiny title tls tmp to today todo
together tokyo told tolerance tolerate tomcat tomorrow too took tools top topic total touch towards trace tracking tracks trade traefik
traffic train transaction transactional transfer transferred transit transition translate translation travel treated treats tree trial
tried tries trigger trimmed trip triple true truncate truncation trusted trustworthy try tune tuples turn tutorial tweak twelve twentieth
twenty twice two txn txt type typically ubuntu udp uk unacknowledged unanswered unavailable unbounded uncertainty unchanged unchecked
unclean uncommitted uncompressed undecided undeclared under undo unequal uneven unfinished unforced unhandled unhealthy unicorn unified
uniform unique unit unknown unless unlike unlimited unmasked unmodified unnoticed unpacked unprocessed unreachable unread unreliable
unresponsive unset unstable until untouched untried unusable unused up update upgrade uplink upload upstream urgent uri us usage use used
useful using usr usual utilisation uvicorn uwsgi valid validation value vanish var variable variance variants variation varies varnish
vary vcpu vector vendor verdict verification verified verifies verify version versus vertical very video view violate violation virginia
virtual visibility visible visitor visits vm vote vs wait wall want warehouse warm warning warns was wasmtime wasted watch watermark wave
way weak web websocket week weekend weight well went were west what whatever wheel when whenever where whereas wherever whether which
whichever while who whole whose why wide width wiki will win window winner winter wip with within without won wordpress work workaround
workbench workflow workload world worse worst worth would write written wrong wrote wrr ws wss www xl xlarge year yes yesterday yet you
your yourself zero zlib zombie zone zoom
"""
_COMMON = frozenset(_WORDS.split())
_ENDINGS = ("", "es", "ed", "ing", "er", "est", "ly")


def is_common(word: str) -> bool:
    """Whether `word` is in the list, or a regular form of a word in it."""
    forms = {word.lower(), word.lower().removesuffix("s")}
    stems = {form.removesuffix(ending) for form in forms for ending in _ENDINGS}
    return word.lower() in _COMMON or any(stem in _COMMON or f"{stem}e" in _COMMON for stem in stems if len(stem) > 2)
