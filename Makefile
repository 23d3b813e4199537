# The commands that the documentation refers to. The test targets are described in docs/contributing/testing.md.
PYTHON ?= python3.15
VENV := .venv
BIN := $(VENV)/bin
# Cache bytecode even if the environment turns that off. Packages are compiled on first import, not when installed.
export PYTHONDONTWRITEBYTECODE :=
# The seconds that one test may take. Its worker is then ended, because an event loop could swallow an exception.
TIME_LIMIT = 1800
test-long test-all coverage: TIME_LIMIT = 21600
# Each test opens new databases, and SQLite allocates many small blocks to compile their statements. So let glibc keep
# freed memory for reuse, in huge pages. Other C libraries ignore this.
MALLOC = glibc.malloc.tcache_count=4000:glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:glibc.malloc.trim_threshold=268435456
PYTEST = GLIBC_TUNABLES=$(MALLOC) $(BIN)/python -m pytest --dist worksteal -o faulthandler_timeout=$(TIME_LIMIT) -o faulthandler_exit_on_timeout=true
# Each worker collects every test and builds its own databases, so more pay off only in the slower tiers, where tests wait.
QUICK_WORKERS = 2
WORKERS = 4
# A lock file lists every package, so pip has nothing to resolve (--no-deps). Without that flag, older versions of pip
# reject the lock as soon as a package that is required with an extra has a newer release.
INSTALL = $(BIN)/python -m pip install --quiet --disable-pip-version-check --no-deps --no-compile
INSTALL_QUORATE = echo "Installing Quorate ..." && $(INSTALL) --no-build-isolation -e .
LOCK = $(BIN)/uv pip compile pyproject.toml --quiet --universal --python-version 3.15 --generate-hashes \
	--no-emit-index-url --no-emit-find-links --custom-compile-command "make lock" --extra build

.PHONY: gallery screenshots demo test test-e2e test-long test-ci test-all coverage check bench lock clean
.NOTPARALLEL:

demo: $(VENV)/.run $(VENV)/.bytecode
	@echo "Starting the demo ..."
	@exec $(BIN)/quorate demo $(DEMO)

test: $(VENV)/.dev $(VENV)/.bytecode
	$(PYTEST) -n $(QUICK_WORKERS) --tier quick $(TEST)

test-e2e: $(VENV)/.dev $(VENV)/.bytecode
	$(PYTEST) -n $(WORKERS) --tier e2e $(TEST)

test-long: $(VENV)/.dev $(VENV)/.bytecode
	$(PYTEST) -n $(WORKERS) --tier long $(TEST)

# Everything that CI runs, in one set of workers.
test-ci: $(VENV)/.dev $(VENV)/.bytecode
	$(PYTEST) -n $(WORKERS) --tier quick --tier e2e $(TEST)

test-all: $(VENV)/.dev $(VENV)/.bytecode
	QUORATE_LIVES=$${QUORATE_LIVES:-200} $(PYTEST) -n $(WORKERS) $(TEST)

# The tests of the rules must run every line and branch of the rules.
coverage: $(VENV)/.dev
	$(PYTEST) -n $(QUICK_WORKERS) -m "not long" tests/rules --cov=bot/rules --cov-branch \
		--cov-report=term-missing:skip-covered --cov-fail-under=100

check: $(VENV)/.dev
	$(BIN)/ruff format --check .
	$(BIN)/ruff check .
	$(BIN)/mypy
	$(BIN)/lint-imports
	$(BIN)/python -m tests.locks

gallery: $(VENV)/.dev
	$(BIN)/python -m tests.gallery build/gallery.html

screenshots: $(VENV)/.dev
	$(BIN)/python -m tests.screenshots docs/images

bench: $(VENV)/.dev
	$(BIN)/python -m tests.bench $(BENCH)

lock: $(VENV)/.dev
	$(LOCK) -o requirements.lock
	$(LOCK) --extra dev -c requirements.lock -o requirements-dev.lock

$(BIN)/python:
	@echo "Creating a virtual environment in $(VENV) ..."
	@$(PYTHON) -m venv $(VENV)

# The stamp files record what is installed, so that a second run installs nothing. The dev lock includes the runtime one.
$(VENV)/.run: requirements.lock pyproject.toml | $(BIN)/python
	@if test ! -f $(VENV)/.dev || test $(VENV)/.dev -ot requirements.lock || test $(VENV)/.dev -ot pyproject.toml; then \
	echo "Installing the packages in requirements.lock ..." && \
	$(INSTALL) --require-hashes -r requirements.lock && $(INSTALL_QUORATE); fi
	@touch $@

# uv installs the dev lock several times as fast as pip. It ignores pip's configuration, so pip is the fallback.
$(VENV)/.dev: requirements-dev.lock pyproject.toml | $(BIN)/python
	@echo "Installing the packages in requirements-dev.lock ..."
	@sed -n '/^uv==/,/# via/p' requirements-dev.lock > $(VENV)/uv.lock
	@$(INSTALL) --require-hashes -r $(VENV)/uv.lock
	@$(BIN)/uv pip install --quiet --python $(BIN)/python --link-mode copy --no-deps --require-hashes -r requirements-dev.lock || \
	$(INSTALL) --require-hashes -r requirements-dev.lock
	@$(INSTALL_QUORATE)
	@touch $@ $(VENV)/.run

# Compiling halves the start-up time. Python checks each cached file against its source, so none can be stale.
$(VENV)/.bytecode: $(shell find bot storage -name '*.py')
	@echo "Compiling Quorate ..."
	@$(BIN)/python -m compileall -q -j 0 bot storage && touch $@

clean:
	rm -rf $(VENV) build *.egg-info
