# The environment and the programs that targets need. A target names them as its prerequisites.

# The first of these interpreters that is 3.11 or later creates .venv. `make install PYTHON=...` chooses another one.
PYTHON  ?=
PYTHONS := $(or $(PYTHON),python3 python3.13 python3.12 python3.11)

BIN := .venv/bin

# uv compiles nothing. Without the cache of bytecode, each process of a test would compile its libraries again.
unexport PYTHONDONTWRITEBYTECODE

# Each stamp stands for a lock of tools/pins that is installed in .venv, together with Loom.
DEMO   := .venv/.installed-demo
DEV    := .venv/.installed-dev
AGENTS := .venv/.installed-agents
DOCS   := .venv/.installed-docs

$(AGENTS) $(DOCS): $(DEV)

# The stamp is written last, so that an interrupted installation starts again.
$(DEMO) $(DEV) $(AGENTS) $(DOCS): .venv/.installed-%: tools/pins/%.txt pyproject.toml
	@for python in $(PYTHONS); do \
	  if "$$python" -c 'import sys, venv, ensurepip; assert sys.version_info >= (3, 11)' >/dev/null 2>&1; then \
	    exec "$$python" tools/install.py $*; \
	  fi; \
	done; \
	echo "Loom needs Python 3.11 or later with venv. Tried: $(PYTHONS)." >&2; \
	echo "Install it, or pass its path: make install PYTHON=/path/to/python3" >&2; \
	exit 2
	@touch $@

# The processes of a first test run would all compile the same files at the same time. A collection compiles only what
# the tests import, and unlike compileall also pytest's form of the tests. The run itself reports a broken file.
COMPILED := .venv/.compiled

$(COMPILED): $(DEV)
	@echo "compiling the tests and their imports"
	@for folder in $(QUICK); do $(BIN)/pytest --collect-only -qq $$folder >/dev/null 2>&1 & done; wait
	@touch $@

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

PROGRAMS := .pgbouncer .nginx .chromium .faketime .npm

.PHONY: $(PROGRAMS) .node .postgres .kafka .jaeger .helm

$(PROGRAMS): .%:
	@$(call install,PATH="$$PATH:/usr/sbin" command -v $* >/dev/null || echo $*)

.node:
	@$(call install,command -v node >/dev/null || echo nodejs)

.postgres:
	@$(call install,PATH="$$PATH:$$(printf '%s:' /usr/lib/postgresql/*/bin)" command -v initdb >/dev/null || echo postgresql)

# Kafka needs Java. The first time it also needs Maven, to download its jars into a cache outside the repository.
KAFKA_JARS := $(BIN)/python -m tests.fixtures.kafka_jars

.kafka: $(DEV)
	@$(call install,$(KAFKA_JARS) missing); $(KAFKA_JARS) fetch

# Jaeger and Helm are built once from their Go modules. The programs stay in a cache outside the repository.
GO_PROGRAMS := $(BIN)/python -m tests.fixtures.go_programs

.jaeger .helm: .%: $(DEV)
	@$(call install,$(GO_PROGRAMS) missing $*); $(GO_PROGRAMS) build $*

# Images are built with Docker or Podman if one is installed, otherwise with Buildah.
IMAGES := $(BIN)/python -m tools.images
