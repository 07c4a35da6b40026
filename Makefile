# The targets of this repository. `make` lists them. Each target installs what it needs.

SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:
MAKEFLAGS += --no-builtin-rules

# The first of these interpreters that is 3.11 or later creates .venv. `make install PYTHON=...` chooses another one.
PYTHON   ?=
PYTHONS  := python3 python3.13 python3.12 python3.11

BIN      := .venv/bin
STAMP    := .venv/.installed
UV       ?= $(BIN)/uv
# pip 23.2 only accepts the pin of a package that another one needs with an extra if the pin names that extra.
COMPILE  := pip compile --quiet --universal --generate-hashes --no-annotate --no-header --no-strip-extras --python-version 3.11

# Install the Debian packages that a command prints. If you are not root, print what to install and stop.
define install
missing="$$($(1))"; \
	if [ -n "$$missing" ] && [ "$$(id -u)" = 0 ] && [ -e /etc/debian_version ]; then \
	  echo "installing $$missing"; \
	  export DEBIAN_FRONTEND=noninteractive; \
	  apt-get update -qq >/dev/null && apt-get install -qq --no-install-recommends $$missing >/dev/null; \
	elif [ -n "$$missing" ]; then \
	  echo "Some packages are missing. Install them with: sudo apt-get install $$missing" >&2; \
	  exit 2; \
	fi
endef

# The tests use Debian's PgBouncer.
PGBOUNCER = @$(call install,PATH="$$PATH:/usr/sbin" command -v pgbouncer >/dev/null || echo pgbouncer)

# The tests of proxies use Debian's nginx.
NGINX = @$(call install,PATH="$$PATH:/usr/sbin" command -v nginx >/dev/null || echo nginx)

# The tests of the console use Debian's Chromium.
CHROMIUM = @$(call install,command -v chromium >/dev/null || echo chromium)

# The tests run the manual's worker in JavaScript.
NODE = @$(call install,command -v node >/dev/null || echo nodejs)

# Restate's server, which `make bench-peers` measures, is an npm package.
NPM = @$(call install,command -v npm >/dev/null || echo npm)

# Kafka needs Java. The first time it also needs Maven, to download its jars into a cache outside the repository.
KAFKA_JARS = $(BIN)/python -m tests.fixtures.kafka_jars
KAFKA = @$(call install,$(KAFKA_JARS) missing); $(KAFKA_JARS) fetch

# Jaeger and Helm are built once from their Go modules. The programs stay in a cache outside the repository.
GO_PROGRAMS = $(BIN)/python -m tests.fixtures.go_programs
JAEGER = @$(call install,$(GO_PROGRAMS) missing jaeger); $(GO_PROGRAMS) build jaeger
HELM = @$(call install,$(GO_PROGRAMS) missing helm); $(GO_PROGRAMS) build helm

# The frameworks of agents and the clients of providers are large, so only their targets install them.
FRAMEWORKS = @$(BIN)/python -m pip install --quiet --disable-pip-version-check --require-hashes -r requirements-agents.txt

# Images are built with Docker or Podman if one is installed, otherwise with Buildah.
IMAGES = $(BIN)/python -m tools.images

# `make test ARGS="tests/unit/kernel -k park"` runs some of the tests. `TEST_WORKERS=0` runs them in one process.
# Many tests wait for servers, so three processes keep two cores busy.
TEST_WORKERS ?= 3
ARGS         ?=

# Run the tests in these paths, unless ARGS names others.
pytest = $(BIN)/pytest -n $(TEST_WORKERS) -o testpaths="$(1)" $(ARGS)

# The targets of `make test-long`, beside short forms of `schedules` and `bench`.
LONG := test-slow test-brokers test-databases test-s3 test-dumps test-embedded test-versions chart agents laws conformance \
        access boot-storm failover frozen limits budgets asks again killpoints receipts neighbours shards upgrade fuzz soak storm

# How long `make laws` runs the simulation.
MINUTES       ?= 15

# The stack of the demo: one process on sqlite or postgres, or full, which has all services as in `make up`.
STACK         ?= sqlite

# `make up` writes its logs and addresses to this folder.
STACK_FOLDER  := .loom-stack

.PHONY: help install lock format check test test-system test-long test-slow test-brokers test-databases test-s3 test-dumps test-embedded test-versions laws simulation agents up down demo conformance boot-storm dumps failover jaeger schedules image dist chart chart-docs cluster-e2e access storm soak fuzz record-release upgrade bench bench-console bench-growth bench-fence bench-peers bench-replay bench-replicas bench-shards bench-starts bench-streams bench-tallies bench-timeline bench-wake bench-warm bench-http docs pictures crowds frozen limits budgets asks again killpoints receipts neighbours shards invariants reference openapi openapi-examples asyncapi clean

# These targets start Postgres servers.
again bench bench-console bench-fence bench-growth bench-peers bench-replay bench-replicas bench-shards bench-starts bench-streams bench-tallies bench-wake boot-storm budgets conformance crowds dist dumps failover fuzz jaeger limits receipts record-release schedules shards soak storm test test-dumps test-slow test-system test-versions up upgrade \
$(if $(filter-out sqlite,$(STACK)),demo): .postgres

.PHONY: .postgres
.postgres:
	@$(call install,PATH="$$PATH:$$(printf '%s:' /usr/lib/postgresql/*/bin)" command -v initdb >/dev/null || echo postgresql)

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z][a-z0-9-]*:.*## / { printf "  %-13s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

install: $(STAMP) ## Create .venv with the locked requirements and Loom itself
	@echo "ready: .venv/bin/loom"

# The stamp is written last, so that an interrupted installation starts again. Loom is compiled here, because with
# PYTHONDONTWRITEBYTECODE each process that a test starts would compile it again.
$(STAMP): requirements-dev.txt pyproject.toml
	@python=; \
	for candidate in $(if $(PYTHON),$(PYTHON),$(PYTHONS)); do \
	  if "$$candidate" -c 'import sys, venv, ensurepip; assert sys.version_info >= (3, 11)' >/dev/null 2>&1; then python="$$candidate"; break; fi; \
	done; \
	if [ -z "$$python" ]; then \
	  echo "Loom needs Python 3.11 or later with venv. Tried: $(if $(PYTHON),$(PYTHON),$(PYTHONS))." >&2; \
	  echo "Install it, or pass its path: make install PYTHON=/path/to/python3" >&2; \
	  exit 2; \
	fi; \
	if ! $(BIN)/python -c 'import sys; assert sys.version_info >= (3, 11)' >/dev/null 2>&1; then \
	  echo "creating .venv with $$("$$python" --version)"; \
	  "$$python" -m venv --clear .venv; \
	fi
	@echo "installing the locked requirements and Loom"
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --require-hashes -r requirements-dev.txt
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --no-deps --no-build-isolation -e .
	@$(BIN)/python -m compileall -q shared services
	@touch $@

lock: ## Resolve the requirements again, and write their versions and hashes
	@if [ ! -x "$$(command -v $(UV))" ]; then $(MAKE) --no-print-directory install; fi
	$(UV) $(COMPILE) --extra server pyproject.toml requirements-dev.in -o requirements-dev.txt
	$(UV) $(COMPILE) --extra server pyproject.toml -c requirements-dev.txt -o requirements.txt
	$(UV) $(COMPILE) requirements-agents.in -c requirements-dev.txt -o requirements-agents.txt
	$(UV) $(COMPILE) requirements-docs.in -c requirements-dev.txt -o requirements-docs.txt
	$(UV) $(COMPILE) requirements-peers.in -o requirements-peers.txt
	echo hatchling | $(UV) $(COMPILE) - -c requirements-dev.txt -o requirements-build.txt

format: $(STAMP) ## Format the code and fix what ruff can fix
	@$(BIN)/ruff check --fix-only --quiet .
	@$(BIN)/ruff format .

check: $(STAMP) ## Check lint rules, format, types, imports and the repository's own rules
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy
	$(BIN)/mypy --platform=darwin --cache-dir=.mypy_cache/darwin shared services
	$(BIN)/basedpyright --project .
	$(BIN)/lint-imports
	$(BIN)/pytest -q -o testpaths="tests/repo"

test: $(STAMP) ## Run the quick tests: unit, integration and conformance
	$(PGBOUNCER)
	$(KAFKA)
	$(call pytest,tests/unit tests/integration tests/conformance)

test-system: $(STAMP) ## Run the tests that start Loom's processes or a browser, and those of earlier releases
	$(PGBOUNCER)
	$(CHROMIUM)
	$(NGINX)
	$(NODE)
	$(KAFKA)
	$(call pytest,tests/system tests/compatibility)

test-long: ## Run all long proofs, which take hours
	@$(MAKE) --no-print-directory --keep-going $(LONG)
	@$(MAKE) --no-print-directory storm ARGS="--form embedded"
	@$(MAKE) --no-print-directory schedules ARGS="--most 30"
	@$(MAKE) --no-print-directory bench ARGS="--short --rounds 9"

test-slow: $(STAMP) ## Run the tests that are too slow for CI, such as short forms of the drills
	$(NGINX)
	$(KAFKA)
	$(call pytest,tests/long/slow) --timeout 1800

test-brokers: $(STAMP) ## Run the tests that need three Kafka brokers
	$(KAFKA)
	$(call pytest,tests/long/test_three_brokers.py) -n0

test-databases: $(STAMP) ## Run the conformance tests on Postgres 15 and 18 and the oldest SQLite, from conda-forge
	$(PGBOUNCER)
	$(call pytest,tests/long/test_databases.py) -n0 -s --timeout 1800

test-s3: $(STAMP) ## Run the archive on SeaweedFS, a server with the API of S3, from conda-forge
	$(call pytest,tests/long/test_s3.py) -n0 --timeout 900

test-dumps: $(STAMP) ## Upgrade a database of every released schema, and run the conformance tests on it
	$(call pytest,tests/long/test_upgraded.py)

test-embedded: $(STAMP) ## Run the SDK's tests with each call going through the thread and the routes of an embedded Loom
	LOOM_TEST_PROGRAMS=10 $(call pytest,tests/unit/sdk tests/system/sdk/test_replay_laws.py tests/system/sdk/test_rerun_law.py) -p tests.fixtures.sdk.through_embedded

test-versions: $(STAMP) ## Run Loom with the oldest and newest Python and libraries; ARGS=--short leaves out the SDK's tests
	@$(BIN)/python -m tools.drills.versions $(ARGS)

laws: $(STAMP) ## Simulate all of Loom for MINUTES=15, then check 500 random workflows and 5,000 values; ARGS="-k crash" only checks one law of these
	$(if $(ARGS),,@$(MAKE) --no-print-directory simulation ARGS="--minutes $(MINUTES)")
	LOOM_TEST_PROGRAMS=500 LOOM_TEST_VALUES=5000 $(call pytest,tests/system/sdk/test_replay_laws.py tests/system/sdk/test_rerun_law.py tests/unit/sdk/test_values_law.py) -p no:logging --timeout 7200

simulation: $(STAMP) ## Run random programs under a random operator, on virtual time; ARGS="--minutes 1" is shorter, ARGS="--seed 7" repeats one
	@$(BIN)/python -m tools.drills.simulation $(ARGS)

agents: $(STAMP) ## Run agents of all frameworks with real clients, and kill their workers at each write
	$(FRAMEWORKS)
	$(call pytest,tests/long/test_frameworks.py tests/long/frameworks tests/long/agents) --timeout 1800

up: $(STAMP) ## Start Postgres, Kafka and two replicas of each service on this machine, without Docker
	$(KAFKA)
	@$(BIN)/python -m tools.stack_keeper up $(STACK_FOLDER)

down: $(STAMP) ## Stop the processes that `make up` started
	@$(BIN)/python -m tools.stack_keeper down $(STACK_FOLDER)

demo: $(STAMP) ## Run a workflow while its processes are killed, and check the result; STACK=postgres or full
	$(if $(filter full,$(STACK)),$(KAFKA))
	@$(BIN)/python -m tools.demo $(STACK)

conformance: $(STAMP) ## Run the conformance tests on every event store, and on broken ones
	$(PGBOUNCER)
	@$(BIN)/python -u -m tools.drills.conformance.run_all

boot-storm: $(STAMP) ## Start ten migrations and ten services at once, on empty and on old databases
	@$(BIN)/python -m tools.drills.boot_storm

dumps: $(STAMP) ## Write dumps of today's schemas to tests/compatibility/dumps, for tests of later upgrades
	@$(BIN)/python -m tools.generate.dumps

failover: $(STAMP) ## Promote a standby that lacks acknowledged writes, and check that former owners are rejected
	$(PGBOUNCER)
	@$(BIN)/python -m tools.drills.failover

jaeger: $(STAMP) ## Run the demo on all services, and check its trace in a real Jaeger
	$(KAFKA)
	$(JAEGER)
	@$(BIN)/python -m tools.drills.jaeger

schedules: $(STAMP) ## Run every pair of store calls in every interleaving, for hours; ARGS="--most 30" is shorter; continues the last run unless ARGS has --fresh
	@$(BIN)/python -u -m tools.drills.schedules.run_all $(ARGS)

image: $(STAMP) ## Build the container image; ARGS=--twice builds it twice and compares the digests
	@$(call install,$(IMAGES) --missing $(ARGS))
	@$(IMAGES) $(ARGS)

dist: $(STAMP) ## Build the Python package in dist/, and run the README's first workflow with nothing else installed
	@$(BIN)/python -m tools.drills.release

chart: $(STAMP) ## Check the Helm charts for every supported version of Kubernetes
	$(HELM)
	@$(GO_PROGRAMS) build kubeconform promtool
	$(call pytest,tests/long/chart)

chart-docs: $(STAMP) ## Write the schemas and READMEs of the Helm charts from their values
	@$(BIN)/python -m tools.generate.chart_docs

cluster-e2e: $(STAMP) ## Install, use, upgrade, split and remove Loom on the Kubernetes cluster of LOOM_CLUSTER_KUBECONFIG; ARGS="--only split" runs one part
	@$(call install,$(IMAGES) --missing --engine buildah)
	$(KAFKA)
	$(HELM)
	$(JAEGER)
	@$(BIN)/python -m tools.drills.cluster $(ARGS)

storm: $(STAMP) ## Kill and freeze all services for five minutes, and look for lost calls; ARGS="--form short" is shorter, and ARGS="--form embedded" has four embedded processes
	$(KAFKA)
	@$(BIN)/python -m tools.drills.storm $(ARGS)

soak: $(STAMP) ## Let processes compete for an execution on every store, and check each late write; ARGS=--short is shorter
	@$(BIN)/python -m tools.drills.soak $(ARGS)

fuzz: $(STAMP) ## Send random requests to all services for ten minutes; ARGS="--minutes 1" is shorter
	@$(BIN)/python -m tools.drills.fuzz $(ARGS)

record-release: $(STAMP) ## Record the public surface and the data of a release, for tests of compatibility; ARGS=TAG
	@$(call install,command -v faketime >/dev/null || echo faketime)
	@$(BIN)/python -m tools.generate.release $(ARGS)

upgrade: $(STAMP) ## Upgrade from the last release, on SQLite and under load on Postgres, and check that nothing is lost; ARGS=COMMIT for an earlier one
	$(KAFKA)
	@$(call install,command -v faketime >/dev/null || echo faketime)
	@$(BIN)/python -m tools.drills.upgrade $(ARGS)

bench: $(STAMP) ## Measure the event store beside pgbench; ARGS=--short takes a minute and fails if it is far too slow
	@$(BIN)/python -m tools.bench.targets $(ARGS)

bench-console: $(STAMP) ## Measure each page of the console beside 500,000 executions; ARGS="--large 50000" is shorter
	@$(BIN)/python -m tools.bench.console $(ARGS)

bench-growth: $(STAMP) ## Measure the event store with 10 million events, and retention; ARGS="--only retention" runs one part
	@$(BIN)/python -m tools.bench.targets.growth $(ARGS)

bench-fence: $(STAMP) ## Measure what fencing costs on each event store; ARGS="--cycles 600 --rounds 3" is shorter
	@$(BIN)/python -m tools.bench.fence $(ARGS)

bench-peers: $(STAMP) ## Compare Loom with other durable-execution systems; ARGS="--only loom,dbos --rounds 1" is shorter
	$(KAFKA)
	$(NPM)
	@$(BIN)/python -m tools.bench.peers $(ARGS)

bench-replicas: $(STAMP) ## Measure Loom with 1, 2 and 4 event stores, and write the size of a cluster to docs/sizing.md
	$(KAFKA)
	@$(BIN)/python -m tools.bench.replicas $(ARGS)

bench-shards: $(STAMP) ## Measure the CPU time and WAL of 1, 2 and 4 shards, and write them to docs/sizing.md
	$(KAFKA)
	@$(BIN)/python -m tools.bench.shards $(ARGS)

shards: $(STAMP) ## Split a shard under load, with kills after each step; ARGS="calm services" selects rounds
	$(KAFKA)
	@$(BIN)/python -u -m tools.drills.shards $(ARGS)

limits: $(STAMP) ## Check limits, weights and a rate while workers are killed and frozen; ARGS=0.2 is shorter
	$(KAFKA)
	@$(BIN)/python -u -m tools.drills.limits $(or $(ARGS),1)

budgets: $(STAMP) ## Let 100 agents share a budget while workers are killed and frozen, and compare the provider's bill
	$(KAFKA)
	$(FRAMEWORKS)
	@$(BIN)/python -u -m tools.drills.budgets

frozen: $(STAMP) ## Freeze workers in the middle of 100 answers, and check that every reader ends with the recorded one
	@$(BIN)/python -m tools.drills.frozen $(or $(ARGS),100)

asks: $(STAMP) ## Kill workers and servers among 1,000 requests, and race deciders against 100 timeouts
	@$(BIN)/python -m tools.drills.asks $(ARGS)

again: $(STAMP) ## Kill workers and servers among 10,000 messages that start 100 ids again and again
	@$(BIN)/python -m tools.drills.again $(ARGS)

killpoints: $(STAMP) ## Kill a worker before and after each write of a workflow, and list the repeated effects
	@$(BIN)/python -m tools.drills.killpoints

receipts: $(STAMP) ## Kill and freeze workers around the commits of 1,000 steps with a transaction, and count the rows
	@$(BIN)/python -m tools.drills.receipts $(or $(ARGS),1000)

neighbours: $(STAMP) ## Check that executions that kill or block their worker don't harm others
	@$(BIN)/python -m tools.drills.neighbours

bench-streams: $(STAMP) ## Measure what 10,000 open streams of updates cost; ARGS="--streams 1000" is shorter
	@$(BIN)/python -m tools.bench.streams $(ARGS)

crowds: $(STAMP) ## Count the rows that claims read beside 100,000 waiting executions; ARGS="--size 10000" is shorter
	@$(BIN)/python -m tools.bench.crowds $(ARGS)
	@$(BIN)/python -m tools.bench.full_groups $(ARGS)
	@$(BIN)/python -m tools.bench.crowded_schedules $(ARGS)

bench-wake: $(STAMP) ## Measure the time from a child's end until its parent runs, with and without Kafka
	$(KAFKA)
	@$(BIN)/python -m tools.bench.wake $(ARGS)

bench-starts: $(STAMP) ## Measure a start with `wait` over REST beside the SDK's start and result
	@$(BIN)/python -m tools.bench.starts $(ARGS)

bench-tallies: $(STAMP) ## Measure what the counters of the charts cost; ARGS="--workflows 1000" is shorter
	@$(BIN)/python -m tools.bench.tallies $(ARGS)

bench-replay: $(STAMP) ## Measure `loom replay` beside running its 10,000 executions; ARGS="--executions 1000" is shorter
	@$(BIN)/python -m tools.bench.replay_check $(ARGS)

bench-warm: $(STAMP) ## Measure the cost of a wake and of a child at ten times the size; ARGS="--parked 5000" is shorter
	@$(BIN)/python -m tools.bench.warm $(ARGS)

bench-timeline: $(STAMP) ## Measure the page of an execution as its log grows to 20,000 events; ARGS="--events 4000" is shorter
	@$(BIN)/python -m tools.bench.timeline $(ARGS)

bench-http: $(STAMP) ## Measure the CPU time of a call through the SDK's HTTP client, httpx and aiohttp
	@$(BIN)/python -m tools.bench.http_client

access: $(STAMP) ## Send requests without permission to every route, and check that all are rejected
	@$(BIN)/python -m tools.drills.access

docs: $(STAMP) ## Build the manual in build/site, and fail on a broken link
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --require-hashes -r requirements-docs.txt
	$(BIN)/sphinx-build --quiet --fresh-env --fail-on-warning --conf-dir docs --doctree-dir build/doctrees . build/site
	@echo "open build/site/docs/index.html"

pictures: $(STAMP) ## Take the screenshots in docs/images
	$(CHROMIUM)
	@$(BIN)/python -m tools.generate.pictures

invariants: $(STAMP) ## Write the tests of each invariant to docs/invariants.md
	@$(BIN)/python -m tools.generate.invariants

reference: $(STAMP) ## Write the generated parts of the reference pages in docs, from the code
	@$(BIN)/python -m tools.generate.reference

openapi: $(STAMP) ## Write docs/openapi.json and the tables of docs/protocol.md
	@$(BIN)/python -m loom_event_store.openapi > docs/openapi.json.new
	@mv docs/openapi.json.new docs/openapi.json
	@$(BIN)/python -m tools.generate.reference

openapi-examples: $(STAMP) ## Record the missing examples of OpenAPI; ARGS names operations to record again, or `all`
	@$(BIN)/python -m tools.generate.examples $(ARGS)

asyncapi: $(STAMP) ## Write docs/asyncapi.yaml
	@$(BIN)/python -m loom_servicekit.bus.asyncapi > docs/asyncapi.yaml.new
	@mv docs/asyncapi.yaml.new docs/asyncapi.yaml

clean: ## Remove .venv and the caches
	@rm -rf .venv .pytest_cache .mypy_cache .ruff_cache .import_linter_cache .hypothesis
	@find . -name __pycache__ -type d -prune -exec rm -rf {} +
