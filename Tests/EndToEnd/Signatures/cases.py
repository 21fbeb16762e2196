"""Signatures at the edges of the rule. Most satisfy the curve equation, so one check decides."""

import json
from dataclasses import dataclass
from functools import cached_property
from itertools import count, product

import rule
from harness.binary import REPOSITORY
from rule import BASE, SIGN, TORSION, L, P, add, decode, encode, expected_r, multiply


@dataclass
class Case:
    name: str
    key: int
    r: int
    s: int
    k: int
    message: bytes | None = None  # None if k is chosen freely, which libsodium cannot verify.

    @cached_property
    def is_valid(self):
        return rule.is_valid(self.key, self.r, self.s, self.k)


def public():
    """The vectors of Wycheproof and ed25519-speccheck, which the Swift tests also use."""
    for name in ("wycheproof", "speccheck"):
        file = REPOSITORY / f"Tests/CryptographyTests/Vectors/ed25519-{name}.json"
        for test in json.loads(file.read_text())["tests"]:
            fields = ("publicKey", "signature", "message")
            key, signature, message = (bytes.fromhex(test[field]) for field in fields)
            if len(signature) != 64:  # The codec rejects these.
                continue
            key, r, s = map(rule.from_bytes, (key, signature[:32], signature[32:]))
            case = Case(test["comment"], key, r, s, rule.challenge(r, key, message), message)
            assert case.is_valid == (test["result"] == "valid"), case
            yield case


def signed(name, key, secret, r, nonce, wants=lambda k: True):
    """Signs the first message whose k is wanted."""
    for message in (str(number).encode() for number in count()):
        if wants(k := rule.challenge(r, key, message)):
            return Case(name, key, r, (nonce + k * secret) % L, k, message)


def encodings(point):
    """Its own, that with the other sign if x = 0, and those with y + p."""
    own = encode(point)
    signs = [own, own ^ SIGN] if point[0] == 0 else [own]
    return signs + [encoding + P for encoding in signs if encoding % SIGN < 19]


def torsion(secret, nonce):
    """With A = a·B + i·T and R = r·B + j·T, the equation holds exactly if 8 divides k·i + j."""
    a, r = multiply(secret, BASE), multiply(nonce, BASE)
    for i, j in product(range(8), repeat=2):
        key, commitment = encode(add(a, TORSION[i])), encode(add(r, TORSION[j]))
        for holds in {(k * i + j) % 8 == 0 for k in range(8)}:

            def wants(k, i=i, j=j, holds=holds):
                return ((k * i + j) % 8 == 0) == holds

            case = signed(f"torsion {i} in A, {j} in R", key, secret, commitment, nonce, wants)
            assert case.is_valid == holds, case
            yield case


def small_orders(secret, nonce):
    key, r = encode(add(multiply(secret, BASE), TORSION[1])), encode(multiply(nonce, BASE))
    for n, point in enumerate(TORSION):
        for small in encodings(point):
            yield signed("A has small order", small, 0, r, nonce, lambda k: k % 8 == 0)
            yield signed("R has small order", key, secret, small, 0, lambda k, n=n: -k % 8 == n)


def large_s(secret, nonce):
    key, r = encode(multiply(secret, BASE)), encode(multiply(nonce, BASE))
    for multiple in range(15):
        case = signed(f"S + {multiple}·L", key, secret, r, nonce)
        case.s += multiple * L
        yield case


def edge_coordinates(secret, nonce):
    """Each y near 0 or p, as A and as R. No hash would give the k that these need."""
    r = multiply(nonce, BASE)
    for y, sign in product([*range(19), *range(P - 19, SIGN)], (0, SIGN)):
        # With k = 0, only decoding can reject A, which may be off the curve.
        yield Case("an edge y in A, with k = 0", y + sign, encode(r), nonce, 0)
        if point := decode(y % P + sign):
            yield Case("an edge y in A", y + sign, expected_r(nonce, 3, point), nonce, 3)
            yield Case("an edge y in R", encode(add(r, rule.negate(point))), y + sign, nonce, 1)


def edge_scalars(secret, nonce):
    """The borders of L in each word, and runs of each digit."""
    a = add(multiply(secret, BASE), TORSION[3])
    steps = [sign * 2**bit for sign in (1, -1) for bit in (0, 64, 128, 192)]
    scalars = [0, 1, 2**252 - 1, 2**252, L, 2**253, 2**255 - 1, 2**256 - 1]
    scalars += [L + step for step in steps] + [(L >> bit) + 1 << bit for bit in (64, 128, 192)]
    scalars += [int(f"{digit:x}" * 63, 16) for digit in range(1, 15)] + [int("78" * 31, 16)]
    for scalar in scalars:
        yield Case("an edge S", encode(a), expected_r(scalar, nonce, a), scalar, nonce)
        yield Case("an edge k", encode(a), expected_r(nonce, scalar, a), nonce, scalar)


def wrong_bits(secret, nonce):
    """R differs in the first or last bit of a limb or word. A hash would change k as well."""
    a = multiply(secret, BASE)
    r = expected_r(nonce, secret, a)
    borders = [*range(0, 256, 51), *range(64, 256, 64)]
    for bit in {(border - below) % 256 for border in borders for below in (0, 1)}:
        yield Case(f"bit {bit} of R is wrong", encode(a), r ^ 1 << bit, nonce, secret)


def crafted(random):
    for family in (torsion, small_orders, large_s, edge_coordinates, edge_scalars, wrong_bits):
        yield from family(random.randrange(L), random.randrange(L))
