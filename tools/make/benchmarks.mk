# The benchmarks. `make bench NAME=peers` runs the target bench-peers.

# A benchmark without a recipe of its own is a module of tools/bench.
bench-%: $(DEV) .postgres
	@$(BIN)/python -m tools.bench.$(subst -,_,$*) $(ARGS)

bench-targets: ## Measure the event store beside pgbench; ARGS=--short takes a minute and fails if it is far too slow
bench-peers: .kafka .npm ## Compare Loom with other durable-execution systems; ARGS="--only loom,dbos --rounds 1" is shorter
bench-replicas: .kafka ## Measure Loom with 1, 2 and 4 event stores, and write the size of a cluster to docs/sizing.md
bench-shards: .kafka ## Measure the CPU time and WAL of 1, 2 and 4 shards, and write them to docs/sizing.md
bench-console: ## Measure each page of the console beside 500,000 executions; ARGS="--large 50000" is shorter
bench-fence: ## Measure what fencing costs on each event store; ARGS="--cycles 600 --rounds 3" is shorter
bench-streams: ## Measure what 10,000 open streams of updates cost; ARGS="--streams 1000" is shorter
bench-wake: .kafka ## Measure the time from a child's end until its parent runs, with and without Kafka
bench-starts: ## Measure a start with `wait` over REST beside the SDK's start and result
bench-tallies: ## Measure what the counters of the charts cost; ARGS="--workflows 1000" is shorter
bench-warm: ## Measure the cost of a wake and of a child at ten times the size; ARGS="--parked 5000" is shorter
bench-timeline: ## Measure the page of an execution as its log grows to 20,000 events; ARGS="--events 4000" is shorter

bench-growth: $(DEV) .postgres ## Measure the event store with 10 million events, and retention; ARGS="--only retention" runs one part
	@$(BIN)/python -m tools.bench.targets.growth $(ARGS)

bench-replay: $(DEV) .postgres ## Measure `loom replay` beside running its 10,000 executions; ARGS="--executions 1000" is shorter
	@$(BIN)/python -m tools.bench.replay_check $(ARGS)

bench-http: $(DEV) ## Measure the CPU time of a call through the SDK's HTTP client, httpx and aiohttp
	@$(BIN)/python -m tools.bench.http_client

bench-crowds: $(DEV) .postgres ## Count the rows that claims read beside 100,000 waiting executions; ARGS="--size 10000" is shorter
	@$(BIN)/python -m tools.bench.crowds $(ARGS)
	@$(BIN)/python -m tools.bench.full_groups $(ARGS)
	@$(BIN)/python -m tools.bench.crowded_schedules $(ARGS)

# Released manuals name this alias.
.PHONY: crowds
crowds: bench-crowds ;
