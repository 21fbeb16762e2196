// The verifier on any CPU. Only the two IFMA instructions are replaced; the compiler lowers the
// other vector operations to whatever the CPU has.
#include "Lanes.h"

#define LOW_52 ((UINT64_C(1) << 52) - 1)

static Vector add_low_product(Vector sum, Vector a, Vector b) {
    for (int lane = 0; lane < ED25519_LANE_COUNT; lane++) {
        sum[lane] += (a[lane] & LOW_52) * (b[lane] & LOW_52) & LOW_52;
    }
    return sum;
}

static Vector add_high_product(Vector sum, Vector a, Vector b) {
    for (int lane = 0; lane < ED25519_LANE_COUNT; lane++) {
        sum[lane] += (uint64_t)((unsigned __int128)(a[lane] & LOW_52) * (b[lane] & LOW_52) >> 52);
    }
    return sum;
}

bool ed25519_lanes_are_supported(void) { return true; }

uint8_t ed25519_lanes_verify(const Ed25519Lane *lanes) { return verify_lanes(lanes); }

/// Applies each field operation to limbs of the test's choice, which signatures would never reach.
void field_operations(const uint64_t operands[2][5], uint64_t results[6][5]) {
    Field a, b;
    for (int i = 0; i < 5; i++) {
        a.limb[i] = splat(operands[0][i]);
        b.limb[i] = splat(operands[1][i]);
    }
    const Field all[6] = {
        field_canonical(a), field_add(a, b), field_subtract(a, b),
        field_multiply(a, b), field_square(a), field_negate(a),
    };
    for (int n = 0; n < 6; n++) {
        for (int i = 0; i < 5; i++) results[n][i] = all[n].limb[i][0];
    }
}
