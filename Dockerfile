# One image for all services and commands, such as `loom event-store`, `loom supervisor` and `loom migrate`.
# The result doesn't depend on the time of the build, so that two builds of a commit can give the same image.
# For Python 3.14, set BASE to python:3.14-slim-trixie.
ARG BASE=python:3.13-slim-trixie

FROM ${BASE} AS build
ENV PIP_DISABLE_PIP_VERSION_CHECK=1 PIP_NO_CACHE_DIR=1 PIP_ROOT_USER_ACTION=ignore PYTHONDONTWRITEBYTECODE=1
WORKDIR /src
COPY tools/pins/image.txt tools/pins/build.txt ./
RUN python3 -m venv /opt/tools \
 && /opt/tools/bin/pip install --quiet --require-hashes -r build.txt \
 && python3 -m venv --without-pip /opt/loom \
 && /opt/tools/bin/pip --python /opt/loom/bin/python install --quiet --no-compile --require-hashes --only-binary :all: \
      -r image.txt
COPY pyproject.toml README.md SECURITY.md CHANGELOG.md LICENSE ./
COPY docs docs
COPY examples examples
COPY charts charts
COPY shared shared
COPY services services
RUN /opt/tools/bin/pip wheel --quiet --no-deps --no-build-isolation --wheel-dir /wheels . \
 && /opt/tools/bin/pip --python /opt/loom/bin/python install --quiet --no-compile --no-deps --no-index /wheels/*.whl \
 && /opt/loom/bin/python -m compileall -q --invalidation-mode unchecked-hash /opt/loom/lib \
 && /opt/loom/bin/loom --help > /dev/null \
 && mkdir /keys

FROM ${BASE}
ARG BASE
ARG VERSION=0
ARG REVISION=unknown
LABEL org.opencontainers.image.title=Loom \
      org.opencontainers.image.description="Durable execution for Python" \
      org.opencontainers.image.licenses=Apache-2.0 \
      org.opencontainers.image.version=${VERSION} \
      org.opencontainers.image.revision=${REVISION} \
      org.opencontainers.image.base.name=${BASE}
ENV PYTHONUNBUFFERED=1 PYTHONDONTWRITEBYTECODE=1 PYTHONFAULTHANDLER=1 PATH=/opt/loom/bin:$PATH
COPY --from=build /opt/loom /opt/loom
COPY --from=build --chown=10001:10001 /keys /keys
USER 10001:10001
ENTRYPOINT ["/opt/loom/bin/loom"]
CMD ["--help"]
