"""A client that a common generator makes from docs/openapi.json."""

import asyncio
import subprocess
import sys

import loom
from tests.fixtures.front_door import open_door, url_of
from tests.fixtures.paths import ROOT

PROGRAM = """
import sys
from generated import Client
from generated.api.clients import read_result, send_message, start_workflow, stream_updates
from generated.api.event_store import read_head

client = Client(sys.argv[1], raise_on_unexpected_status=True, httpx_args={"trust_env": False})
started = start_workflow.sync("default", "greet", client=client, body=["Hello"], id="g")
send_message.sync("default", started.id, "name", client=client, body="Ada")
print(read_result.sync("default", started.id, client=client, wait="30s").result)
print(read_head.sync("default", started.id, client=client).status)
print("event: end" in stream_updates.sync("default", started.id, client=client))
"""


@loom.workflow
async def greet(ctx: loom.Context, greeting: str) -> str:
    """Greet the name in a message."""
    return f"{greeting}, {await ctx.receive('name')}!"


def run_python(*words, cwd):
    """Return the output of a Python program that succeeds."""
    done = subprocess.run([sys.executable, *words], cwd=cwd, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


async def test_a_generated_client_starts_a_workflow_and_gets_its_result(tmp_path):
    """The generator leaves out no operation and no schema."""
    (tmp_path / "config.yaml").write_text(
        "post_hooks: []\ncontent_type_overrides: {application/x-ndjson: text/plain}\n"
    )
    generate = ["-m", "openapi_python_client", "generate", "--path", ROOT / "docs" / "openapi.json", "--meta", "none"]
    run_python(*generate, "--config", "config.yaml", "--output-path", "generated", "--fail-on-warning", cwd=tmp_path)

    async with open_door(greet) as http:
        printed = await asyncio.to_thread(run_python, "-c", PROGRAM, url_of(http), cwd=tmp_path)

    assert printed.splitlines() == ["Hello, Ada!", "completed", "True"]
