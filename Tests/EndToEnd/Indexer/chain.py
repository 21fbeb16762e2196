"""A one-validator chain, and a proxy that injects faults into its API."""

import json
import os
import shlex
import subprocess
import tempfile
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.error import HTTPError
from urllib.parse import quote
from urllib.request import urlopen

from postgres import REPOSITORY, wait_for

ALTHING = Path(os.environ.get("ALTHING") or REPOSITORY / ".build/release/althing").resolve()
FIRST_PORT = 13000
API = f"http://127.0.0.1:{FIRST_PORT + 100}"
PROXY_PORT = FIRST_PORT + 200
NODE_HOME = ".althing/devnet/validator1"


def request(path: str) -> tuple[int, dict]:
    try:
        response = urlopen(f"{API}/v1/{path}", timeout=60)
    except HTTPError as error:
        response = error
    with response:
        return response.status, json.load(response)


def get(path: str) -> dict:
    status, body = request(path)
    assert status == 200, f"{path}: {body}"
    return body


def items(path: str, query: str = "") -> Iterator[dict]:
    page = get(f"{path}?limit=100{query}")
    yield from page["items"]
    while page.get("next"):
        page = get(f"{path}?limit=100{query}&cursor={quote(page['next'])}")
        yield from page["items"]


def height() -> int:
    """Returns 0 while the node starts."""
    with suppress(OSError):
        return get("status")["height"]
    return 0


def balances(at: int) -> dict[tuple[str, int], int]:
    listed = items("balances", f"&height={at}")
    return {(entry["account"], entry["asset"]): int(entry["amount"]) for entry in listed}


class Devnet:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith("ALTHING_")}
        self.environment["HOME"] = str(directory)

    def run(self, command: str, *arguments: str) -> str:
        result = subprocess.run(
            [ALTHING, *shlex.split(command), *arguments],
            cwd=self.directory,
            env=self.environment,
            input="",
            capture_output=True,
            text=True,
        )
        assert result.returncode == 0, f"althing {command}\n{result.stdout}{result.stderr}"
        return result.stdout.strip()

    def address(self, name: str) -> str:
        return json.loads(self.run(f"account show {name}"))["address"]

    def propose(self, proposal: str) -> None:
        self.run(f"gov propose {proposal} --from dave")
        wait_for("the vote", lambda: next(items("gov/proposals"))["status"] == "voting")


@contextmanager
def devnet(*parameters: str) -> Iterator[Devnet]:
    with tempfile.TemporaryDirectory(prefix="althing-indexer-") as directory:
        net = Devnet(Path(directory))
        settings = [f"--set={parameter}" for parameter in parameters]
        net.run(f"devnet up --validators 1 --ports {FIRST_PORT}", *settings)
        try:
            assert API in net.run("devnet env"), f"the ports from {FIRST_PORT} are in use"
            yield net
        finally:
            net.run("devnet down")


@contextmanager
def proxy(edit: Callable[[str, dict], int | None] = lambda path, body: None) -> Iterator[str]:
    """Serves short pages. `edit` may change a response's body, or return another status."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            path = self.path.removeprefix("/v1/").replace("limit=100", "limit=3")
            with suppress(OSError):
                status, body = request(path)
                self.send_response(edit(path, body) or status)
                self.send_header("Retry-After", "1")
                self.end_headers()
                self.wfile.write(json.dumps(body).encode())

        def log_message(self, *_) -> None:
            pass

    with ThreadingHTTPServer(("127.0.0.1", PROXY_PORT), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.02]).start()
        try:
            yield f"http://127.0.0.1:{PROXY_PORT}"
        finally:
            server.shutdown()
