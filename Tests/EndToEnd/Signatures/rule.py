"""The signature rule on Python's integers. It shares no constant and no formula with the lanes.

Points are projective (X, Y, Z). An encoding is a number of 256 bits.
"""

import hashlib
from functools import cache

P = 2**255 - 19
L = 2**252 + 27742317777372353535851937790883648493
D = -121665 * pow(121666, -1, P) % P
SIGN = 2**255
NEUTRAL = (0, 1, 1)


def add(first, second):
    """Bernstein, Birkner, Joye, Lange and Peters, "Twisted Edwards Curves" (2008), section 6."""
    (x1, y1, z1), (x2, y2, z2) = first, second
    a, c, d = z1 * z2 % P, x1 * x2 % P, y1 * y2 % P
    b, e = a * a % P, D * c * d % P
    f, g = b - e, b + e
    return a * f * (x1 * y2 + y1 * x2) % P, a * g * (d + c) % P, f * g % P


def negate(point):
    return -point[0] % P, point[1], point[2]


@cache
def multiply(scalar, point):
    result = NEUTRAL
    for bit in f"{scalar:b}":
        result = add(result, result)
        if bit == "1":
            result = add(result, point)
    return result


def encode(point):
    inverse = pow(point[2], -1, P)
    return point[1] * inverse % P + point[0] * inverse % P % 2 * SIGN


@cache
def decode(encoding):
    """None unless this is the canonical encoding of a point."""
    y = encoding % SIGN
    square = (y * y - 1) * pow(D * y * y + 1, -1, P) % P
    root = pow(square, (P + 3) // 8, P)
    other = root * pow(2, (P - 1) // 4, P) % P
    points = [(x % P, y % P, 1) for x in (root, -root, other, -other) if x * x % P == square]
    return next((point for point in points if encode(point) == encoding), None)


BASE = decode(4 * pow(5, -1, P) % P)
# The curve has 8·L points, so L times any point has small order. This one has order 8.
TORSION = [multiply(n, multiply(L, decode(3))) for n in range(8)]
SMALL_ORDER = {encode(point) for point in TORSION}
assert len(SMALL_ORDER) == 8


def to_bytes(number):
    return number.to_bytes(32, "little")


def from_bytes(data):
    return int.from_bytes(data, "little")


def challenge(r, key, message):
    return from_bytes(hashlib.sha512(to_bytes(r) + to_bytes(key) + message).digest()) % L


def expected_r(s, k, point):
    return encode(add(multiply(s, BASE), negate(multiply(k, point))))


def is_valid(key, r, s, k):
    if s >= L or k >= L or not decode(key) or {key, r} & SMALL_ORDER:
        return False
    return expected_r(s, k, decode(key)) == r
