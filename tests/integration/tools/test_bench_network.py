"""The network of `make bench NAME=peers`."""

import subprocess
import sys

from tests.fixtures.paths import ROOT

PROGRAM = """
import socket
from tools.bench.peers.network import NoNamespace, leave_network

try:
    leave_network()
except NoNamespace:
    print("refused")
else:
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_connection(server.getsockname()):
        print(open("/proc/net/route").readlines()[1:])
"""


def test_the_benchmark_has_loopback_and_no_route_or_does_not_run():
    """Most containers refuse a namespace, and then the benchmark must not go on with the machine's network."""
    done = subprocess.run([sys.executable, "-c", PROGRAM], cwd=ROOT, capture_output=True, text=True, check=True)

    assert done.stdout in ("[]\n", "refused\n")
