"""Validators with and without AVX-512 must accept the same transactions, and agree on blocks."""

import hashlib
import json

import rule
from harness.api import post
from harness.cluster import Cluster
from harness.expect import equal
from lanes import has_ifma
from Requests.client import Account, digest, transfer, vector

ROUNDS = 16


def variants(account, transaction, nonce):
    """Other signatures of a transaction that its sender can make, all invalid."""
    unsigned, r, s = transaction[:-97], transaction[-64:-32], transaction[-32:]
    message = digest(b"alt.tx.v1", bytes.fromhex(account.chain["genesisHash"]) + unsigned)
    hashed = rule.from_bytes(hashlib.sha512(account.secret.raw[:32]).digest()[:32])
    secret, key = hashed & 2**254 - 8 | 2**254, rule.from_bytes(account.public)

    def sign(point, nonce):
        k = rule.challenge(rule.encode(point), key, message)
        return rule.to_bytes(rule.encode(point)) + rule.to_bytes((nonce + k * secret) % rule.L)

    commitment = rule.multiply(nonce, rule.BASE)
    signatures = [
        r + rule.to_bytes(rule.from_bytes(s) + rule.L),
        sign(rule.add(commitment, rule.TORSION[1 + nonce % 7]), nonce),
        sign(rule.NEUTRAL, 0),
    ]
    # The valid one shows that the others fail for the intended reason.
    return [transaction[:-64] + signature for signature in [sign(commitment, nonce), *signatures]]


def submit(account, lane, random):
    """Sends valid and invalid signatures in one batch, and returns the valid transactions' IDs."""
    batch = []
    for sequence in range(ROUNDS):
        transaction = account.sign([transfer(account)], sequence, lane, gas=1_000_000, price=2)
        signed = variants(account, transaction, random.randrange(1, rule.L))
        batch += random.sample([(item, item == signed[0]) for item in signed], len(signed))
    response = post(account.node.api, "txs/batch", vector([item for item, _ in batch]))
    codes = [result.get("code") for result in response["results"]]
    equal(codes, [None if is_valid else "tx.bad_signature" for _, is_valid in batch])
    return [result["hash"] for result in response["results"] if not result.get("code")]


def assert_path(node, is_enabled):
    path = "with AVX-512" if is_enabled and has_ifma() else "without AVX-512"
    findings = map(json.loads, node.attempt("doctor").stdout.splitlines())
    (finding,) = (finding for finding in findings if finding["check"] == "signatures")
    assert finding["state"] == "fine" and path in finding["message"], finding
    assert finding["message"] in node.log(), node.log()


def assert_executed(node, hashes):
    for id in hashes:
        equal(node.wait("a receipt", lambda id=id: node.get(f"txs/{id}").get("code")), "ok")


def play(random):
    with Cluster("signatures") as cluster:
        # Each is needed for a quorum, so the chain would stall if they disagreed.
        fast, plain = cluster.found(
            (100_000, 100_000), kind="dev", settings={"disk.keep": "archive", "log.level": "debug"}
        )
        plain.configure({"node.avx512": "false"})
        cluster.start()
        assert_path(fast, is_enabled=True)
        assert_path(plain, is_enabled=False)
        hashes = submit(Account(fast, "alice"), 1, random)
        hashes += submit(Account(plain, "alice"), 2, random)
        for node in (fast, plain):
            assert_executed(node, hashes)
        # A new node sees the signatures for the first time in blocks.
        follower = cluster.follower("follower", {"p2p.peers": plain.peer_address()}).start()
        assert_executed(follower, hashes)
        cluster.assert_safe()
