# The environment and the programs that targets need. A target names them as its prerequisites.

# The first of these interpreters that is 3.11 or later creates .venv. `make install PYTHON=...` chooses another one.
PYTHON  ?=
PYTHONS := $(or $(PYTHON),python3 python3.13 python3.12 python3.11)

# Run that interpreter with these arguments. This ends the shell, so it must be the last command of its line.
define python
for python in $(PYTHONS); do \
	  if "$$python" -c 'import sys, venv, ensurepip; assert sys.version_info >= (3, 11)' >/dev/null 2>&1; then \
	    exec "$$python" $(1); \
	  fi; \
	done; \
	echo "Loom needs Python 3.11 or later with venv. Tried: $(PYTHONS)." >&2; \
	echo "Install it, or pass its path: make install PYTHON=/path/to/python3" >&2; \
	exit 2
endef

BIN := .venv/bin

# uv compiles nothing. Without the cache of bytecode, each process of a test would compile its libraries again.
unexport PYTHONDONTWRITEBYTECODE

# Print the path of a Python with the image's version, for PYTHON.
.PHONY: .image-python
.image-python:
	@$(call python,-m tools.pythons)

# Each stamp stands for a lock of tools/pins that is installed in .venv, together with Loom.
DEMO   := .venv/.installed-demo
DEV    := .venv/.installed-dev
AGENTS := .venv/.installed-agents
DOCS   := .venv/.installed-docs

$(AGENTS) $(DOCS): $(DEV)

.PHONY: .docs-tools
.docs-tools: $(DOCS)

# The stamp is written last, so that an interrupted installation starts again.
$(DEMO) $(DEV) $(AGENTS) $(DOCS): .venv/.installed-%: tools/pins/%.txt pyproject.toml
	@$(call python,tools/install.py $*)
	@touch $@

# The processes of a first test run would all compile the same files at the same time. A collection compiles only what
# the tests import, and unlike compileall also pytest's form of the tests. The run itself reports a broken file.
COMPILED := .venv/.compiled

$(COMPILED): $(DEV)
	@echo "compiling the tests and their imports"
	@for folder in $(QUICK); do $(BIN)/pytest --collect-only -qq $$folder >/dev/null 2>&1 & done; wait
	@touch $@

# Install those of these programs that are missing, or print how and stop. After `make install PYTHON=...`, the
# interpreter of .venv may be the only one that is new enough.
require = $(if $(wildcard $(BIN)/python),$(BIN)/python -m tools.programs $(1),$(call python,-m tools.programs $(1)))

# Do the same for the programs that a command prints.
install = $(call require,$$($(1)))

PROGRAMS := .postgres .pgbouncer .nginx .chromium .faketime .node .npm .curl .jq

.PHONY: $(PROGRAMS) .stack .test-programs .system-programs .network-programs .wine .kafka .uwsgi .jaeger .helm

$(PROGRAMS): .%:
	@$(call require,$*)

# The everyday targets ask for all their programs at once, so that nobody is stopped three times.
.stack:
	@$(call require,postgres kafka)

.test-programs:
	@$(call require,postgres pgbouncer kafka)

.system-programs:
	@$(call require,postgres pgbouncer kafka chromium nginx node pgpool cc)

.network-programs:
	@$(call require,postgres kafka ip nft go)

.wine:
	@$(call require,wine ld)

# Maven downloads the jars of Kafka once, into a cache outside the repository.
.kafka: $(DEV)
	@$(call require,kafka)
	@$(BIN)/python -m tests.fixtures.kafka_jars

# uWSGI embeds the Python of .venv, so it is built once for that one, in the same cache.
.uwsgi: $(DEV)
	@$(call require,cc)
	@$(BIN)/python -m tests.fixtures.uwsgi

# Jaeger and Helm are built once from their Go modules. The programs stay in a cache outside the repository.
GO_PROGRAMS := $(BIN)/python -m tests.fixtures.go_programs

.jaeger .helm: .%: $(DEV)
	@$(call install,$(GO_PROGRAMS) missing $*)
	@$(GO_PROGRAMS) build $*

# Images are built with Docker or Podman if one is installed, otherwise with Buildah.
IMAGES := $(BIN)/python -m tools.images
