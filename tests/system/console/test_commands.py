"""The commands that pages suggest."""

import re
import shlex
from html import unescape

from loom.kernel.model.parks import Message, MessageWait
from tests.fixtures.cli.shell import Shell
from tests.fixtures.console_texts import address, read


async def test_a_suggested_send_reaches_this_server_and_resumes_the_execution(harness, http):
    """It names the key of the message, whose name would be an option."""
    driver = harness.start_parked(MessageWait(id="w1", message=Message(name="-paid", key="a b")))
    shell = Shell()
    shell.store = harness.store

    (line,) = re.findall("<code>loom (send .*?)</code>", await read(http, address(driver)))
    sent = await shell(*shlex.split(unescape(line)))

    assert "resumes" in sent.err
    assert shell.urls == [str(http.base_url).rstrip("/")]
