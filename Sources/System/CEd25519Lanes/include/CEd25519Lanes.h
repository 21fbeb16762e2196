// Verifies eight Ed25519 signatures at once, one in each 64-bit lane of the AVX-512 registers.
//
// Each lane evaluates the rule of Cryptography/SignatureRule.swift on its own: no operation
// combines two lanes, and there is no batch equation. A false acceptance would fork the chain.
//
// Read Vector.h, Field.h, Point.h, Verify.h and Lanes.h, in this order. They keep no state, and no
// input decides a branch or an address. Tests/EndToEnd/Signatures relies on that: it runs `verify`
// once on intervals instead of numbers, which proves for all inputs that nothing overflows.
#pragma once

#include <stdbool.h>
#include <stdint.h>

enum { ED25519_LANE_COUNT = 8 };

/// A signature (R, S), its key A, and k = SHA-512(R ‖ A ‖ M) mod L, which the caller computes.
/// Each is 32 bytes in little-endian words, and may have any value.
typedef struct {
    uint64_t key[4], r[4], s[4], k[4];
} Ed25519Lane;

/// Whether both the CPU and the operating system support AVX-512 IFMA.
bool ed25519_lanes_are_supported(void);

/// Takes ED25519_LANE_COUNT signatures, and sets bit i of the result if signature i is valid.
/// Call it only if `ed25519_lanes_are_supported()`. An optimised build needs about 45 kB of stack.
uint8_t ed25519_lanes_verify(const Ed25519Lane *_Nonnull lanes);
