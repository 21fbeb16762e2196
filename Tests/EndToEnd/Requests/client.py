"""Encodes and signs transactions, faster than the CLI and with any lane, gas limit and price."""

import ctypes
import ctypes.util
import hashlib
import json
import struct

from harness.api import post

ALT = 1_000_000
BLOCK_GAS = 60_000_000
GAS_PER_UNIT = 1_000  # At the price floor.
sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
sodium.sodium_init()


def digest(tag, data):
    return hashlib.sha256(tag.ljust(16, b"\0") + data).digest()


def u64(number):
    return struct.pack("<Q", number)


def uleb128(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + uleb128(number >> 7)


def vector(items):
    return uleb128(len(items)) + (items if isinstance(items, bytes) else b"".join(items))


def transfer(recipient):
    return b"\0" + recipient.address + u64(0) + u64(1)


def store_code(image):
    return b"\x0b\0" + vector(image)


class Account:
    def __init__(self, node, name):
        key = json.loads((node.cluster.directory / f"wallet/keys/{name}.json").read_text())
        public, self.secret = ctypes.create_string_buffer(32), ctypes.create_string_buffer(64)
        sodium.crypto_sign_seed_keypair(public, self.secret, bytes.fromhex(key["seed"]))
        self.node, self.chain, self.text = node, node.get("chain"), key["address"]
        self.public, self.address = public.raw, digest(b"alt.address.v1", public.raw)

    def sign(self, actions, sequence, lane, gas=5_000_000, price=1):
        """`price` is a multiple of the floor."""
        body = vector(self.chain["chainID"].encode()) + self.address
        body += struct.pack("<QHQQQB", sequence, lane, 10**6, gas * price // GAS_PER_UNIT, gas, 0)
        body += vector(actions) + vector(b"")
        message = digest(b"alt.tx.v1", bytes.fromhex(self.chain["genesisHash"]) + body)
        signature = ctypes.create_string_buffer(64)
        sodium.crypto_sign_detached(signature, None, message, ctypes.c_ulonglong(32), self.secret)
        return body + vector([self.public + signature.raw])

    def execute(self, actions, sequence, lane, **offer):
        signed = self.sign(actions, sequence, lane, **offer)
        return post(self.node.api, "txs?wait=final&timeout=60000", signed)
