# make run    starts everything on http://127.0.0.1:8000 (PORT=8001 for another port); Ctrl-C stops it
#             SYSTEMS=DIR and LESSONS=DIR load your own systems and lessons, also after a change; SHARED=1 gives each browser its own work
# make test   runs the quick tests, and make test-slow the others that every CI run includes; ONLY=PATH (docs/internals/testing.md)
# make proof  runs the expensive tests of what changed (BASE=COMMIT: since then); ONLY=raft or a path, FULL=1 all
# make soak   runs many fresh seeds and repeated kills, for hours; SOAK_SEED=N repeats a run
# make system-python runs the readers' tests on /usr/bin/python3; ONLY=tests runs all quick and slow tests there
# make lint   runs the static checks; make format formats; make durations, make transcripts and make witnesses update the tests' recordings
# make validate compares the simulator with real NGINX, HAProxy, Caddy, Traefik, etcd, Mosquitto and traced services (docs/validation.md)
# make kernels compiles the kernels with Numba; make bench measures; make messages compiles the translations; make docs generates the manual's tables
# make pictures retakes the manual's pictures in Chromium; ONLY=stage,raft those of some pages
# make lock updates the lock files; make wheels and make ranges check them and the version ranges (docs/operations/install.md)

PORT ?= 8000

# Any Python 3 can run the installer, which looks for a supported one to make .venv with; PYTHON=/path/to/python3.13 names that one.
INSTALL = @python=; \
	for one in .venv/bin/python "$(PYTHON)" python3 python3.11 python3.12 python3.13 python3.14 python; do \
		"$$one" -c 'import sys; sys.exit(sys.version_info < (3, 6))' 2>/dev/null && python=$$one && break; \
	done; \
	[ -n "$$python" ] || { echo "distviz needs Python 3.11 to 3.14, and none was found on the PATH." >&2; exit 1; }; \
	PYTHON="$(PYTHON)" "$$python" -I distviz/install.py

# Always write .pyc files: the next start is faster.
VENV = PYTHONDONTWRITEBYTECODE= .venv/bin/python
# One process for each core, up to four. Idle BLAS threads spin, and the other cores have tests of their own.
PYTEST = OPENBLAS_NUM_THREADS=1 $(VENV) -m pytest --numprocesses=logical --maxprocesses=4
PROOFS = -m proof -p tests.suite.deadline -p tests.suite.selection

# ONLY lists paths, or words for pytest's -k, separated by commas. Under xdist, pytest does not report a missing path.
LISTED = $(shell echo $(ONLY) | tr , ' ')
PATHS = $(filter tests%,$(LISTED))
WORDS = $(filter-out tests%,$(LISTED))
CHECK_PATHS = $(foreach path,$(PATHS),$(if $(wildcard $(firstword $(subst ::, ,$(path)))),,$(error ONLY: $(path) does not exist)))
KEYWORDS = $(if $(WORDS),-k '$(shell echo $(WORDS) | sed 's/ / or /g')')
NAMED = $(CHECK_PATHS) $(PATHS) $(KEYWORDS)

.PHONY: run tools chromium firefox browser-runtime kernels proof-tools test test-slow proof soak durations transcripts witnesses
.PHONY: validate bench docs pictures messages lint lint-tools lint-tests format lock wheels ranges

run:
	$(INSTALL) requirements.txt
	@exec env PORT=$(PORT) DISTVIZ_OPEN=1 PYTHONDONTWRITEBYTECODE= $(if $(filter 1,$(SHARED)),DISTVIZ_SINGLE_USER=0) $(if $(SYSTEMS),DISTVIZ_SYSTEMS="$(abspath $(SYSTEMS))") $(if $(LESSONS),DISTVIZ_LESSONS="$(LESSONS)") .venv/bin/python -m distviz.supervisor

tools:
	$(INSTALL) requirements.txt tests/requirements.txt

# As root, this falls back to apt-get, which `make test` never does.
chromium: tools
	@$(VENV) -m tests.tools.chromium --system

# After Chromium, because both may need apt-get.
firefox: chromium
	@$(VENV) -m tests.in_browser.firefox

# Downloads and builds Python for the browser. Without it the proofs of the interactive site skip, except in CI.
browser-runtime: tools
	@$(VENV) -m simulator.browser_engine.runtime || [ -z "$$CI$$REQUIRE_BROWSER_RUNTIME" ]

# Compiles the kernels with Numba too, which takes minutes once. Large runs and experiments are then faster.
kernels: tools
	@echo "Compiling the kernels with Numba, unless they are cached. The first time takes minutes."
	@$(VENV) -c "from simulator.scenarios.kernels import compile_kernels; compile_kernels(numba=True)"

test: tools
	@$(VENV) -m tests.tools.chromium
	@$(PYTEST) -m "not (slow or proof or lint)" -p tests.suite.quick_files $(NAMED) $(ARGS)

test-slow: tools
	@$(VENV) -m tests.tools.chromium
	@$(PYTEST) -m "slow and not (proof or lint)" $(NAMED) $(ARGS)

READERS = $(addprefix tests/importers/,logs/test_applications.py logs/test_haproxy_format.py logs/test_known.py proxies/test_reading.py \
	proxies/test_go_reading.py compose/test_syntax.py traces/test_reading.py test_encoding.py test_unsupported.py) \
	tests/web/accounts/test_class_list_formats.py tests/web/test_parsers.py

.PHONY: system-python
system-python: tools
	@$(subst -m pytest,-m tests.tools.system_python,$(PYTEST)) -m "not proof and not lint" $(or $(ONLY),$(READERS))

proof-tools: chromium firefox browser-runtime

# .ci/run sets UNTIL, the time after which no proof starts, in seconds since 1970.
proof: proof-tools
	@$(PYTEST) $(PROOFS) $(NAMED) '--changed-since=$(BASE)' $(if $(ONLY)$(FULL),,--affected-only) $(if $(UNTIL),--until=$(UNTIL)) $(ARGS)

soak: proof-tools kernels
	@SOAK_SEED=$(or $(SOAK_SEED),$$($(VENV) -c 'import random; print(random.randrange(1, 10**9))')) $(PYTEST) -m soak $(NAMED) $(ARGS)

durations: proof-tools
	@$(PYTEST) -p tests.suite.durations $(PROOFS) $(CHECK_PATHS) $(if $(WORDS),$(error ONLY: durations are recorded for whole files or folders)) $(PATHS) $(ARGS)

RECORDING = $(shell grep -rslE --include='test_*.py' 'assert_as_recorded|record-transcripts' $(or $(PATHS),tests))

transcripts: chromium
	@$(PYTEST) --dist=loadfile --record-transcripts $(or $(RECORDING),$(error ONLY names no test file with transcripts)) $(KEYWORDS) $(ARGS)

witnesses: tools
	@$(VENV) -m tests.systems.witnesses $(LISTED)

# RECORDED=1 uses the stored measurements and needs none of the programs. ONLY=a4-nginx,gallery-* measures only those cases again.
validate: tools
	@$(VENV) -m tests.validation $(if $(RECORDED),--recorded) $(if $(ONLY),'$(ONLY)')

bench: tools
	@.venv/bin/python -m tests.bench

docs: tools
	@$(VENV) -m tests.tools.doc_tables
	@$(VENV) -m tests.tools.status_thresholds
	@$(VENV) -m tests.tools.browser_outcomes
	@$(VENV) -m tests.tools.editor_limits

pictures: chromium browser-runtime
	@$(VENV) -m tests.tools.doc_pictures $(LISTED)

messages: tools
	@.venv/bin/python -m tests.tools.messages

# These three need the package index. UPGRADE=django,redis or UPGRADE=all moves pins; otherwise they stay where the ranges allow.
lock: tools
	@$(VENV) -m tests.tools.lock $(shell echo $(UPGRADE) | tr , ' ')

wheels: tools
	@$(VENV) -m tests.tools.wheels

# ONLY=lowest or ONLY=highest tests one end.
ranges: tools
	@$(VENV) -m tests.tools.ranges $(ONLY)

# In two parts, which `make -j` runs side by side.
lint: lint-tools lint-tests

# mypy gets what Ruff checks but the tests, so that the exempt files are listed only once.
# JavaScript has its rules and exempt files in tests/lint_js.toml, and its format in .prettierrc.yaml.
lint-tools: tools
	@.venv/bin/ruff check
	@.venv/bin/ruff format --check
	@.venv/bin/ruff check --show-files simulator distviz manage.py | grep -E '\.pyi?$$' | xargs -r .venv/bin/python -m mypy
	@.venv/bin/python -m tests.tools.lint_js
	@.venv/bin/python -m tests.tools.format_js --check

lint-tests: tools
	@$(VENV) -m pytest --quiet -m lint $(shell grep -rl --include='test_*.py' 'mark\.lint' tests)

format: tools
	@.venv/bin/ruff format
	@.venv/bin/python -m tests.tools.format_js
