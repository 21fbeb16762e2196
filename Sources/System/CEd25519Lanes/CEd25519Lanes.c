// Binds the verifier to the CPU. Only the functions between the pragmas use AVX-512, so the binary
// runs on any x86-64 CPU.
#include "CEd25519Lanes.h"

#if defined(__x86_64__)

#include <cpuid.h>
#include <immintrin.h>

bool ed25519_lanes_are_supported(void) {
    unsigned a, b, c, d;
    // Without OSXSAVE, the instruction XGETBV would fault.
    if (!__get_cpuid(1, &a, &b, &c, &d) || !(c & bit_OSXSAVE)) return false;

    // XCR0 must show that the operating system saves XMM, YMM, the masks and both parts of ZMM.
    const unsigned registers = 1 << 1 | 1 << 2 | 1 << 5 | 1 << 6 | 1 << 7;
    __asm__ volatile("xgetbv" : "=a"(a), "=d"(d) : "c"(0));
    if ((a & registers) != registers) return false;

    return __get_cpuid_count(7, 0, &a, &b, &c, &d) && (b & bit_AVX512F) && (b & bit_AVX512IFMA);
}

#pragma clang attribute push(__attribute__((target("avx512f,avx512ifma"))), apply_to = function)

#include "Lanes.h"

static Vector add_low_product(Vector sum, Vector a, Vector b) {
    return (Vector)_mm512_madd52lo_epu64((__m512i)sum, (__m512i)a, (__m512i)b);
}

static Vector add_high_product(Vector sum, Vector a, Vector b) {
    return (Vector)_mm512_madd52hi_epu64((__m512i)sum, (__m512i)a, (__m512i)b);
}

uint8_t ed25519_lanes_verify(const Ed25519Lane *lanes) { return verify_lanes(lanes); }

#pragma clang attribute pop

#else

bool ed25519_lanes_are_supported(void) { return false; }

uint8_t ed25519_lanes_verify(const Ed25519Lane *lanes) {
    (void)lanes;
    return 0;
}

#endif
