# The long proofs. `make drill NAME=storm` runs the target drill-storm.

# How long the drill `laws` runs the simulation, and how many random programs and values it then checks.
MINUTES ?= 15
PROGRAMS_OF_LAWS ?= 500
VALUES_OF_LAWS ?= 5000

# The parts of the drill `slow`: tests/long/slow, and the variants that CI leaves out of the quick and the system tests.
SLOW ?= $(if $(ARGS),long,long quick system)

# The drills of `make test-long`, beside a short form of the interleavings.
LONG := slow brokers databases s3 dumps embedded versions windows chart agents laws shop real-shop conformance access typed-starts \
        boot-storm failover frozen limits budgets asks again killpoints receipts outages pauses batch neighbours bad-days machine shards upgrade jaeger fuzz soak storm network

# A drill without a recipe of its own is a package of tools/drills.
drill-%: $(DEV)
	@$(BIN)/python -u -m tools.drills.$(subst -,_,$*) $(ARGS)

##@ The store

drill-conformance: .postgres .pgbouncer ## Run the conformance tests on every event store, and on broken ones; ARGS=--short takes a sample of the cases
drill-interleavings: .postgres ## Run every pair of store calls in every order, for hours; ARGS="--most 30" is shorter; continues the last run unless ARGS has --fresh
drill-soak: .postgres ## Let processes compete for an execution on every store, and check each late write; ARGS=--short is shorter
drill-failover: .postgres .pgbouncer ## Promote a standby that lacks acknowledged writes, and check that former owners are rejected
drill-shards: .postgres .kafka ## Split a shard under load, with kills after each step; ARGS="calm services" selects rounds

##@ Workflows and workers

drill-simulation: ## Run random programs under a random operator, on virtual time; ARGS="--minutes 1" is shorter, ARGS="--seed 7" repeats one

drill-shop: ## Check the books of a shop whose bank, carrier and workers fail, on virtual time; ARGS="--stories 50" is shorter, ARGS="--seed 7" repeats one
drill-real-shop: .postgres ## Check the same books with real processes, threads and Postgres, while workers are killed

drill-laws: $(DEV) ## Simulate all of Loom for MINUTES=15, then check 500 random workflows and 5,000 values; ARGS="-k crash" only checks one law of these
	$(if $(ARGS),,@$(MAKE) drill-simulation ARGS="--minutes $(MINUTES)")
	LOOM_TEST_PROGRAMS=$(PROGRAMS_OF_LAWS) LOOM_TEST_VALUES=$(VALUES_OF_LAWS) $(call pytest,tests/system/sdk/test_replay_laws.py tests/system/sdk/test_rerun_law.py tests/unit/sdk/client/values/test_values_law.py tests/unit/sdk/client/values/test_columns.py) -p no:logging --timeout 7200

drill-killpoints: ## Kill a worker before and after each write of a workflow, and list the repeated effects
drill-neighbours: ## Check that executions that kill or block their worker don't harm others
drill-bad-days: .postgres ## Run healthy orders beside hanging APIs, hung threads and parsers, leaks, crashes and deploys, with default settings; ARGS="--only batch deploys" selects troubles
drill-machine: .postgres .pgbouncer .faketime ## Take threads, readers, logins, CPU time and power from Loom under load, and let its clocks jump; ARGS="--only threads cpu" selects scenes
drill-again: .postgres ## Kill workers and servers among 10,000 messages that start 100 ids again and again
drill-asks: .postgres ## Kill workers and servers among 1,000 requests, and race deciders against 100 timeouts
drill-outages: .postgres ## Stop Postgres for 15 s and 120 s while 100 steps without keys finish, and count their effects; ARGS=15 runs one
drill-pauses: .postgres ## Pause a step under load for longer than its timeouts, through a kill and a deploy, with a server and with the library
drill-batch: .postgres .kafka ## Run 20,000 items with bad ones, an outage, a kill and a deploy beside small orders, and rerun the failed items; ARGS=100000 is larger
drill-receipts: .postgres ## Kill and freeze workers around the commits of 1,000 steps with a transaction, and count the rows
drill-limits: .postgres .kafka ## Check limits, weights and a rate while workers are killed and frozen; ARGS=0.2 is shorter

drill-embedded: $(DEV) ## Run the SDK's tests with each call going through the thread and the routes of an embedded Loom
	LOOM_TEST_PROGRAMS=10 $(call pytest,tests/unit/sdk tests/system/sdk/test_replay_laws.py tests/system/sdk/test_rerun_law.py) -p tests.fixtures.sdk.through_embedded

##@ Agents

drill-agents: $(AGENTS) ## Run agents of all frameworks with real clients, and kill their workers at each write
	$(call pytest,tests/long/test_frameworks.py tests/long/frameworks tests/long/agents) --timeout 1800

drill-budgets: $(AGENTS) .postgres .kafka ## Let 100 agents share a budget while workers are killed and frozen, and compare the provider's bill
drill-frozen: ## Freeze workers in the middle of 100 answers, and check that every reader ends with the recorded one

##@ The services

drill-storm: .postgres .kafka ## Kill and freeze all services for five minutes, and look for lost calls; ARGS="--form short" is shorter, and ARGS="--form embedded" has four embedded processes
drill-network: .network-programs .kafka ## Drop the packets of hosts under load, and let Porcupine check the fence; ARGS=--short is shorter, and ARGS="--only nat" plays one scene
drill-boot-storm: .postgres ## Start ten migrations and ten services at once, on empty and on old databases
drill-access: .chromium ## Send requests without permission to every route, and sign in through oauth2-proxy from conda-forge
drill-typed-starts: .npm ## Generate, compile and run clients in TypeScript, Go and Java; needs Go, Java and Maven; ARGS="--only go" runs one
drill-fuzz: .postgres ## Send random requests to all services for ten minutes; ARGS="--minutes 1" is shorter
drill-jaeger: .postgres .kafka .jaeger .curl .jq ## Run the demo and the tour on all services, and check their traces in a real Jaeger
	@$(BIN)/python -u -m tools.drills.jaeger $(ARGS)
	$(BIN)/pytest -n0 -o testpaths="tests/long/test_tour.py" --timeout 900

drill-brokers: .kafka ## Run the tests that need three Kafka brokers
	$(call pytest,tests/long/test_three_brokers.py) -n0

drill-s3: $(DEV) ## Run the archive on SeaweedFS, a server with the API of S3, from conda-forge
	$(call pytest,tests/long/test_s3.py) -n0 --timeout 900

drill-slow: .system-programs .kafka ## Run the tests that are too slow for CI, such as short forms of the drills; SLOW=long, quick or system runs a part
	$(if $(filter long,$(SLOW)),$(call pytest,tests/long/slow) --timeout 1800)
	$(if $(filter quick,$(SLOW)),$(call pytest,$(EXHAUSTIVE)) --variants release)
	$(if $(filter system,$(SLOW)),$(call pytest,$(SYSTEM)) --variants exhaustive)

##@ Versions and installations

drill-upgrade: .postgres .kafka .faketime ## Upgrade from the last release under load and roll back, upgrade from 0.8.0 with a stop, and check that nothing is lost
drill-versions: .postgres ## Run Loom with the oldest and newest Python, libraries and agent frameworks; ARGS=--sample runs fewer tests, and ARGS=--short none

drill-windows: .postgres .wine ## Install the wheel in a Python for Windows, and run the quick start, jobs and unit tests under Wine; ARGS="--only quick-start" selects scenes

drill-dumps: $(DEV) .postgres ## Upgrade a database of every released schema, and run the conformance tests on it, for an hour; ARGS="--variants quick" takes a sample
	$(call pytest,tests/long/test_upgraded.py)

drill-databases: $(DEV) .pgbouncer ## Run the conformance tests on Postgres 15 and 18 and the oldest SQLite, from conda-forge
	$(call pytest,tests/long/test_databases.py) -n0 -s --timeout 1800

drill-chart: .helm ## Check the Helm charts for every supported version of Kubernetes
	@$(GO_PROGRAMS) build kubeconform promtool
	$(call pytest,tests/long/chart)

drill-cluster: .kafka .helm .jaeger ## Install, use, upgrade, split, encrypt and remove Loom on the Kubernetes cluster of LOOM_CLUSTER_KUBECONFIG; ARGS="--only split" runs one part
	@$(call install,$(IMAGES) --missing --engine buildah)
	@$(BIN)/python -m tools.drills.cluster $(ARGS)
