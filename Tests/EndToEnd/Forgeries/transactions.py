"""Reads signed transactions without the product's decoder."""

import hashlib
import re
import struct
from typing import NamedTuple

HEAD = struct.Struct("<32sQH24x")  # Skips the fee, gas and expiry height, which a node influences.
TIME = re.compile(rb".{5}\x01\x00\x00", re.DOTALL)  # Milliseconds, from 2004 to 2039.
APPROVE_AND_EXECUTE = re.compile(rb"\x00\x02\x10\x05(.{40})\x10\x07\1", re.DOTALL)
SIGNATURE_BYTES = 96  # With its key.


class Content(NamedTuple):
    timeless: bytes
    times: list[int]


def transaction_hash(signed: bytes) -> bytes:
    return hashlib.sha256(b"alt.txid.v1".ljust(16, b"\0") + signed).hexdigest().encode()


def slot(signed: bytes) -> tuple[bytes, int, int]:
    """The sender, sequence and lane. At most one transaction executes in a slot."""
    return HEAD.unpack_from(signed, 1 + signed[0])


def shifted(transaction: bytes, sequences: int, blocks: int) -> bytes:
    """The same transaction, with a later sequence and expiry height."""
    fields, offset, result = struct.Struct("<QHQ"), 1 + transaction[0] + 32, bytearray(transaction)
    sequence, lane, valid_until = fields.unpack_from(result, offset)
    fields.pack_into(result, offset, sequence + sequences, lane, valid_until + blocks)
    return bytes(result)


def body(signed: bytes, keys: set[str]) -> bytes:
    """The flags, actions and memo."""
    rest = signed[1 + signed[0] + HEAD.size :]
    while rest[-SIGNATURE_BYTES:][:32].hex() in keys:
        rest = rest[:-SIGNATURE_BYTES]
    return rest[:-1]  # The number of signatures. The ledger checks the signers.


def only_approves(signed: bytes, wanted: bytes, keys: set[str]) -> bool:
    """Whether `signed` approves, without executing, the motion that `wanted` does both for."""
    both = APPROVE_AND_EXECUTE.match(body(wanted, keys))
    if not both or slot(signed)[0] != slot(wanted)[0]:
        return False
    return body(signed, keys) == b"\x00\x01\x10\x05" + both[1] + b"\x00"


def content(signed: bytes, keys: set[str]) -> Content:
    rest = body(signed, keys)
    times = [int.from_bytes(each, "little") for each in TIME.findall(rest)]
    return Content(slot(signed)[0] + TIME.sub(b"", rest), times)
