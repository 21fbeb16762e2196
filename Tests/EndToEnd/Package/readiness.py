"""readiness.py HOME: plays systemd for the node of a home, with both kinds of socket."""

import os
import socket
import subprocess
import sys
import urllib.request

home = sys.argv[1]
without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))

for name in (f"{home}/notify", f"@althing-{os.getpid()}"):
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        manager.bind("\0" + name[1:] if name.startswith("@") else name)
        manager.settimeout(180)
        node = subprocess.Popen(
            [os.environ["ALTHING"], "node", "start", "--home", home, "--log-level", "error"],
            env={**os.environ, "NOTIFY_SOCKET": name},
        )
        try:
            lines = dict(line.split("=", 1) for line in manager.recv(4096).decode().splitlines())
            assert lines["READY"] == "1", lines
            # What depends on the unit asks at once, and must get an answer.
            address = lines["STATUS"].split()[-1].rstrip(".")
            assert without_proxy.open(f"{address}/v1/status", timeout=60).status == 200
        finally:
            node.terminate()
            code = node.wait()
        assert code == 0, code
