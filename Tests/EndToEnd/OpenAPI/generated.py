"""Generates a client with openapi-python-client, and calls every route of $ALTHING_NODE with it.

Usage: generated.py ACCOUNT CONTRACT TRANSACTION_HEX ATTACHMENT, in a scratch directory.
"""

import importlib
import inspect
import json
import os
import re
import subprocess
import sys
from datetime import datetime
from io import BytesIO
from pathlib import Path
from typing import Any

import attrs
import httpx

NODE = os.environ["ALTHING_NODE"]
ACCOUNT, CONTRACT, TRANSACTION, ATTACHMENT = sys.argv[1:]
MANUAL = Path(__file__).resolve().parents[3] / "Sources/Manual/Developers/HTTPInterface.md"
COMMITTEES = httpx.get(f"{NODE}/v1/committees").json()["items"]
# The elected one is suspended once the vote on that has ended.
COMMITTEE = next(each["address"] for each in COMMITTEES if not each["elected"])
OWNERS = {"contracts": CONTRACT, "committees": COMMITTEE}
# The chain has no such records, so these exercise the typed errors.
ERRORS = {
    "/v1/accounts/{address}/invitations/{key}": 404,
    "/v1/staking/escrows/{id}": 404,
    "/v1/restarts/{genesis}/accounts/{address}": 410,
}


def generate() -> None:
    """Uses the configuration that the manual recommends."""
    Path("config.yml").write_text(re.search("```yaml\n(.*?)```", MANUAL.read_text(), re.DOTALL)[1])
    command = [Path(sys.executable).with_name("openapi-python-client"), "generate", "--meta=none"]
    command += [f"--url={NODE}/v1/openapi.json", "--config=config.yml", "--output-path=althing"]
    result = subprocess.run(command, capture_output=True, text=True)
    log = result.stdout + result.stderr
    assert result.returncode == 0, log
    # The generator cannot send text bodies. Those routes also accept raw bytes.
    allowed = r"WARNING parsing POST /v1/txs.*\s+Unsupported content type text/plain\s+\{\n"
    remaining = re.sub(allowed + r"( .*\n)+\}", "", log).splitlines()
    boilerplate = ("Generating", "Warning(s) encountered", "If you believe")
    assert all(not line or line.startswith(boilerplate) for line in remaining), log
    sys.path.insert(0, os.getcwd())


def normalized(value: Any) -> Any:
    """Python writes the same time with another suffix."""
    if isinstance(value, dict):
        return {key: normalized(item) for key, item in value.items()}
    if isinstance(value, list):
        return list(map(normalized, value))
    is_time = isinstance(value, str) and re.match(r"\d{4}-\d\d-\d\dT", value)
    return datetime.fromisoformat(value) if is_time else value


def check_typed(value: Any, place: str) -> None:
    """The client silently falls back to a dict for what it cannot parse."""
    assert not isinstance(value, dict), f"{place} is untyped: {value}"
    if isinstance(value, list):
        for item in value:
            check_typed(item, place)
    elif attrs.has(type(value)):
        for name in attrs.fields_dict(type(value)).keys() - {"additional_properties"}:
            check_typed(getattr(value, name), f"{place}.{name}")


def call(operation: str, *path: object, expected: int = 200, **options: object) -> Any:
    endpoint = importlib.import_module(f"althing.api.default.{operation}").sync_detailed
    if "limit" in inspect.signature(endpoint).parameters:
        options["limit"] = 100
    response = endpoint(*path, client=client, **options)
    assert response.status_code == expected, (operation, response.content)
    assert response.parsed is not None, operation
    if "json" in response.headers["content-type"] and operation != "openapi_json":
        check_typed(response.parsed, operation)
        found = normalized(response.parsed.to_dict())
        assert found == normalized(json.loads(response.content)), (operation, found)
    called.add(operation)
    return response.parsed


def write(document: Any) -> str:
    """Returns the hash of the submitted transaction."""
    signed = bytes.fromhex(TRANSACTION)
    transfer = models.WrittenActionTransfer(type_="transfer", to=CONTRACT, amount="1000000")
    call("post_txs_build", body=models.Intent(sender=ACCOUNT, actions=[transfer]))
    draft = models.MotionDraft(committee=COMMITTEE, title="a", actions=[transfer], executor=ACCOUNT)
    assert call("post_motions_dry_run", body=draft).code == "ok"
    assert call("post_txs_simulate", body=File(BytesIO(signed))).code == "ok"
    final = call("post_txs", body=File(BytesIO(signed)), wait=models.PostTxsWait.FINAL)
    assert isinstance(final.actions[0], models.ActionTransfer), final
    assert isinstance(final.events[0], models.EventTransferred), final
    assert call("post_txs_status", body=File(BytesIO(signed))).status == "succeeded"
    call("post_txs_batch", body=File(BytesIO(b"\1" + signed)))
    query = models.ContractQuery(method="quote", arguments=["0", "1"])
    call("post_contracts_address_query", CONTRACT, body=query)
    chunk = bytes([document.length]) + Path(ATTACHMENT).read_bytes() + b"\0"
    place = document.root, document.length, 0
    call("put_documents_root_length_index", *place, body=File(BytesIO(chunk)))
    return final.hash_


def read(route: str, operation: dict, samples: dict[str, object]) -> None:
    samples = samples | {"address": OWNERS.get(route.removeprefix("/v1/").split("/")[0], ACCOUNT)}
    path = [samples[name] for name in re.findall(r"{(\w+)}", route)]
    parameters = {parameter["name"] for parameter in operation.get("parameters", [])}
    name, options = module_name(operation), {"q": "1"} if "q" in parameters else {}
    options["expected"] = ERRORS.get(route, 200)
    page = call(name, *path, **options)
    if "proof" in parameters:
        proof = getattr(models, name.title().replace("_", "") + "Proof")("1")
        assert call(name, *path, proof=proof, **options).proof.records, name
    while "cursor" in parameters and getattr(page, "next_", None):
        page = call(name, *path, cursor=page.next_)


def module_name(operation: dict) -> str:
    return "_".join(re.findall("[A-Za-z][a-z]*", operation["operationId"])).lower()


def end_streams(response: httpx.Response) -> None:
    """The generated client reads a response to its end, so stop after the first event."""
    if response.headers["content-type"].startswith("text/event-stream"):
        stream = response.stream
        response.stream = httpx.ByteStream(next(part for part in stream if b"data:" in part))
        stream.close()


generate()
from althing import Client, models  # noqa: E402
from althing.types import File  # noqa: E402

client = Client(NODE, timeout=60, httpx_args={"event_hooks": {"response": [end_streams]}})
called: set[str] = set()
(attachment,) = call("gov_proposals_id", 1).documents
values = {
    "asset": "alt",
    "code": call("contracts_address", CONTRACT).code,
    "genesis": "00" * 32,
    "hash": write(attachment),
    "id": 1,
    "key": call("accounts_address", ACCOUNT).authority.public_key,
    "length": attachment.length,
    "name": "gov.depositBase",
    "root": attachment.root,
    "table": 0,
    "version": "00" * 32,
}
for route, methods in httpx.get(f"{NODE}/v1/openapi.json").json()["paths"].items():
    if "get" in methods:
        read(route, methods["get"], values)
    assert set(map(module_name, methods.values())) <= called, f"add a call of {route} to write()"
print(f"the generated client called all {len(called)} routes")
