"""Compares an archived proposal with what the API served while the state still held it."""

import random

from ..api import Json
from ..expect import equal, wait_for
from . import ARCHIVE, DAO, JOINING

ATTACHMENT_BYTES = 700_000  # Three chunks.


def attach(net: DAO, name: str) -> str:
    (net.directory / f"{name}.pdf").write_bytes(random.Random(name).randbytes(ATTACHMENT_BYTES))
    return f"--attach {name}.pdf"


def read(net: DAO, name: str, node: int) -> Json:
    """The responses by route, without the fields that change after a proposal has ended."""
    path = f"gov/proposals/{net.proposals[name]}"
    record = {route: net.get(path + route, node) for route in ("", "/tally")}
    for key in ("isReceipt", "archive", "deposit"):
        record[""].pop(key, None)
    record[""].get("election", {}).pop("restructures", None)
    if record[""]["dryRun"]:
        record["/dryrun"] = net.get(f"{path}/dryrun", node)
    record["/timeline"] = net.get(f"{path}/timeline", node)["items"]
    for route in ("/votes", "/comments", "/revisions"):
        record[route] = net.items(path + route, node, limit=3)
    for comment in record["/comments"]:
        del comment["stake"]
    return record


def remember(net: DAO, name: str) -> None:
    assert not net.proposal(name)["isReceipt"]
    net.records[name] = read(net, name, ARCHIVE)


def coverage(net: DAO, name: str, node: int) -> Json:
    """Only a receipt has this field."""
    return net.get(f"gov/proposals/{net.proposals[name]}", node)["archive"]


def check(net: DAO, name: str, node: int) -> None:
    number, expected, unverified = net.proposals[name], net.records[name], set()
    if node == JOINING:
        wait_for(f"the {name} archive", lambda: not coverage(net, name, node)["missing"])
        unverified = {"timeline", "effects", "ballots"}
    parts = coverage(net, name, node)
    equal((parts["missing"], set(parts["unverified"])), ([], unverified))
    found = read(net, name, node)
    for route in expected:
        equal(found[route], expected[route])

    for flags in (f"--{flag} --node {net.apis[node]}" for flag in ("no-verify", "verify")):
        assert expected[""]["title"] in net.output(f"gov show {number} -o table {flags}")
        thread = net.output(f"gov comments {number} -o table {flags}")
        texts = [comment["text"] for comment in expected["/comments"]]
        for text in texts + [ballot["reason"] for ballot in expected["/votes"]]:
            assert text in thread, (text, flags, thread)
        if len(expected["/revisions"]) > 1:
            equal(net.run(f"gov diff {number} {flags}")["new"]["body"], expected[""]["body"])
        for document in expected[""].get("documents", []):
            copy = net.directory / "copy.pdf"
            net.run(f"gov fetch {number} {document['name']} --to {copy} {flags}")
            assert copy.read_bytes() == (net.directory / document["name"]).read_bytes()
            copy.unlink()
