// Moves signatures into the lanes, and results out of them. Only this file sees a lane's value as a
// plain number, on which C could branch. The overflow proof omits it, so it must not calculate.
#pragma once

#include "Vector.h"
#include "Verify.h"

static Vector load(const uint64_t values[ED25519_LANE_COUNT]) {
    Vector result = {0};
    for (int lane = 0; lane < ED25519_LANE_COUNT; lane++) result[lane] = values[lane];
    return result;
}

/// Puts signature i into lane i.
static Inputs load_inputs(const Ed25519Lane *lanes) {
    Inputs inputs;
    for (int i = 0; i < 4; i++) {
        uint64_t key[ED25519_LANE_COUNT], r[ED25519_LANE_COUNT];
        uint64_t s[ED25519_LANE_COUNT], k[ED25519_LANE_COUNT];
        for (int lane = 0; lane < ED25519_LANE_COUNT; lane++) {
            key[lane] = lanes[lane].key[i];
            r[lane] = lanes[lane].r[i];
            s[lane] = lanes[lane].s[i];
            k[lane] = lanes[lane].k[i];
        }
        inputs.key.word[i] = load(key);
        inputs.r.word[i] = load(r);
        inputs.s.word[i] = load(s);
        inputs.k.word[i] = load(k);
    }
    return inputs;
}

/// Bit i is the truth value of lane i.
static uint8_t lane_bits(Mask mask) {
    uint8_t bits = 0;
    for (int lane = 0; lane < ED25519_LANE_COUNT; lane++) bits |= (mask[lane] != 0) << lane;
    return bits;
}

static uint8_t verify_lanes(const Ed25519Lane *lanes) {
    return lane_bits(verify(load_inputs(lanes)));
}
