# make run    starts everything on http://127.0.0.1:8000 (PORT=8001 for another port); Ctrl-C stops it
#             SYSTEMS=DIR takes systems of one's own from a folder, whenever they change
# make test   runs all tests but those that are long by nature; make proof plays a share of these, make proof FULL=1 all
# make bench measures; make messages compiles the translations

PORT ?= 8000

# The first Python that is new enough; PYTHON=/path/to/python3.11 overrides.
INSTALL = @python="$(PYTHON)"; \
	for one in .venv/bin/python python3 python3.11 python3.12 python3.13 python3.14 python; do \
		[ -n "$$python" ] && break; \
		$$one -c 'import sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null && python=$$one; \
	done; \
	command -v "$${python:-python3}" >/dev/null || { echo "distviz needs Python 3.11 or newer, and there is none."; exit 1; }; \
	"$${python:-python3}" -I distviz/install.py

# On all cores, each file in one process. Compiled modules are kept, whatever the environment says: the next start is quicker.
PYTEST = PYTHONDONTWRITEBYTECODE= .venv/bin/python -m pytest
PROOF = DISTVIZ_PROOF=$(if $(FULL),full,share) $(PYTEST) $(if $(FULL),-p tests.tools.journal) -m proof
# One process more than there are cores: tests in a browser wait now and then.
SPREAD = --numprocesses=$(shell echo $$(( $$(getconf _NPROCESSORS_ONLN) + 1 ))) --maxprocesses=4

.PHONY: run test proof bench messages

run:
	$(INSTALL) requirements.txt
	@exec env PORT=$(PORT) DISTVIZ_OPEN=1 PYTHONDONTWRITEBYTECODE= $(if $(SYSTEMS),DISTVIZ_SYSTEMS="$(abspath $(SYSTEMS))") .venv/bin/python -m distviz.supervisor

test:
	$(INSTALL) requirements.txt tests/requirements.txt
	@.venv/bin/python -m tests.tools.chromium
	@.venv/bin/python -c "from simulator.runs.warm import warm; warm()"  # once, before several processes do it at the same time
	@$(PYTEST) $(SPREAD) --dist=loadgroup --whole-files --no-loadscope-reorder -m "not proof"

# FULL=1 can be stopped, and goes on where it was as long as the code is the same.
proof:
	$(INSTALL) requirements.txt tests/requirements.txt
	@.venv/bin/python -c "from simulator.runs.warm import warm; warm()"
	@$(PROOF) $(SPREAD) --dist=loadgroup --ignore=tests/browser
	@$(PROOF) tests/browser || [ $$? -eq 5 ]  # alone as well; 5: there is none

bench:
	$(INSTALL) requirements.txt tests/requirements.txt
	@.venv/bin/python -m tests.bench

messages:
	$(INSTALL) requirements.txt tests/requirements.txt
	@.venv/bin/python -m tests.tools.messages

# Checks new files: style, mistakes, types. mypy gets what Ruff checks but the tests, so that the list of exempt files stands once.
# JavaScript has its rules and exempt files in tests/lint_js.toml.
.PHONY: lint
lint:
	$(INSTALL) requirements.txt tests/requirements.txt
	@.venv/bin/ruff check
	@.venv/bin/ruff check --show-files simulator distviz manage.py | grep '\.py$$' | xargs -r .venv/bin/python -m mypy
	@.venv/bin/python -m tests.tools.lint_js
