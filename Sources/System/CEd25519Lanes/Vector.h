// Eight unsigned 64-bit integers, and every operation that the verifier applies to them. Field.h,
// Point.h and Verify.h never look inside a Vector, so the overflow proof can replace this file.
#pragma once

#include "CEd25519Lanes.h"

typedef uint64_t Vector __attribute__((vector_size(8 * ED25519_LANE_COUNT)));
/// A truth value in each lane, as all ones or all zeros. Combine masks with &, |, ^ and ~.
typedef int64_t Mask __attribute__((vector_size(8 * ED25519_LANE_COUNT)));

/// The same value in every lane.
static Vector splat(uint64_t value) { return (Vector){0} + value; }

// These three must never wrap around.
static Vector add(Vector a, Vector b) { return a + b; }
static Vector subtract(Vector a, Vector b) { return a - b; }
static Vector shift_left(Vector a, int count) { return a << count; }

static Vector shift_right(Vector a, int count) { return a >> count; }
static Vector low_bits(Vector a, int count) { return a & ((UINT64_C(1) << count) - 1); }

// The two IFMA instructions, which the including file defines. They ignore all but the low 52 bits
// of a and b, so both must be below 2^52. The sum must never wrap around.

/// VPMADD52LUQ: sum + (a·b mod 2^52).
static Vector add_low_product(Vector sum, Vector a, Vector b);
/// VPMADD52HUQ: sum + ⌊a·b / 2^52⌋.
static Vector add_high_product(Vector sum, Vector a, Vector b);

static Mask is_equal(Vector a, Vector b) { return (Mask)(a == b); }
static Mask is_less(Vector a, Vector b) { return (Mask)(a < b); }

/// In each lane, `mask ? a : b`.
static Vector choose(Mask mask, Vector a, Vector b) {
    Vector bits = (Vector)(mask != 0);
    return (a & bits) | (b & ~bits);
}
