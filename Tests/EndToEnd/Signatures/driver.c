// Compares a build of the lanes with libsodium on seeded signatures, and times both.
#define _POSIX_C_SOURCE 200809L

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "CEd25519Lanes.h"

typedef struct {
    uint8_t key[32], signature[64], message[32];
} Signed;

static uint64_t state;

/// SplitMix64.
static uint64_t next(void) {
    uint64_t z = state += 0x9E3779B97F4A7C15;
    z = (z ^ z >> 30) * 0xBF58476D1CE4E5B9;
    z = (z ^ z >> 27) * 0x94D049BB133111EB;
    return z ^ z >> 31;
}

static void fill(uint8_t *bytes, size_t count) {
    for (size_t i = 0; i < count; i++) bytes[i] = (uint8_t)next();
}

typedef struct {
    uint8_t scalar[32], point[32];
} KeyPair;

static KeyPair new_pair(void) {
    KeyPair pair;
    uint8_t wide[64];
    fill(wide, sizeof wide);
    crypto_core_ed25519_scalar_reduce(pair.scalar, wide);
    if (crypto_scalarmult_ed25519_base_noclamp(pair.point, pair.scalar)) abort();
    return pair;
}

static KeyPair signer;

static void start(uint64_t seed) {
    if (sodium_init() < 0) abort();
    state = seed;
    signer = new_pair();
}

/// k = SHA-512(R ‖ A ‖ M) mod L.
static void challenge(uint8_t k[32], const Signed *one) {
    uint8_t hashed[96], hash[64];
    memcpy(hashed, one->signature, 32);
    memcpy(hashed + 32, one->key, 32);
    memcpy(hashed + 64, one->message, 32);
    crypto_hash_sha512(hash, hashed, sizeof hashed);
    crypto_core_ed25519_scalar_reduce(k, hash);
}

/// A valid signature with a new key and a new R. Its nonce becomes the next signature's key, which
/// saves one of two base point multiplications.
static Signed fresh(void) {
    Signed made;
    KeyPair nonce = new_pair();
    fill(made.message, sizeof made.message);
    memcpy(made.key, signer.point, 32);
    memcpy(made.signature, nonce.point, 32);
    uint8_t k[32], product[32];
    challenge(k, &made);
    crypto_core_ed25519_scalar_mul(product, k, signer.scalar);
    crypto_core_ed25519_scalar_add(made.signature + 32, product, nonce.scalar);
    signer = nonce;
    return made;
}

static void mutate(Signed *target, const Signed *neighbour) {
    static const uint8_t order[32] = {
        0xED, 0xD3, 0xF5, 0x5C, 0x1A, 0x63, 0x12, 0x58, 0xD6, 0x9C, 0xF7, 0xA2, 0xDE, 0xF9, 0xDE,
        0x14, [31] = 0x10};
    uint8_t *bytes = (uint8_t *)target;
    // One of A, R, S and the message.
    size_t part = 32 * (next() % 4), index = next() % 32;
    switch (next() % 8) {
    case 0: fill(bytes + part, 32); break;
    case 1: memmove(bytes + part, (const uint8_t *)neighbour + part, 32); break;
    case 2: memset(bytes + part + index, next() % 2 ? 0xFF : 0, 32 - index); break;
    case 3: bytes[part + 31] ^= 0x80; break;
    case 4: sodium_add(target->signature + 32, order, 32); break;
    default: bytes[part + index] ^= 1 << next() % 8;
    }
}

static bool sodium_accepts(const Signed *one) {
    return !crypto_sign_verify_detached(one->signature, one->message, 32, one->key);
}

static uint8_t lanes_accept(const Signed *group) {
    Ed25519Lane lanes[ED25519_LANE_COUNT];
    for (int i = 0; i < ED25519_LANE_COUNT; i++) {
        challenge((uint8_t *)lanes[i].k, &group[i]);
        memcpy(lanes[i].key, group[i].key, 32);
        memcpy(lanes[i].r, group[i].signature, 32);
        memcpy(lanes[i].s, group[i].signature + 32, 32);
    }
    return ed25519_lanes_verify(lanes);
}

/// Mutates half of the signatures. Returns how many are valid, or -1 after printing a difference.
long compare(uint64_t seed, long count) {
    start(seed);
    long valid_count = 0;
    for (long done = 0; done < count; done += ED25519_LANE_COUNT) {
        Signed group[ED25519_LANE_COUNT];
        for (int i = 0; i < ED25519_LANE_COUNT; i++) group[i] = fresh();
        for (int i = 0; i < ED25519_LANE_COUNT; i++) {
            if (next() % 2) mutate(&group[i], &group[next() % ED25519_LANE_COUNT]);
        }
        uint8_t accepted = lanes_accept(group);
        for (int i = 0; i < ED25519_LANE_COUNT; i++) {
            bool is_valid = sodium_accepts(&group[i]);
            valid_count += is_valid;
            if (is_valid == (accepted >> i & 1)) continue;
            char hex[2 * sizeof(Signed) + 1];
            sodium_bin2hex(hex, sizeof hex, (uint8_t *)&group[i], sizeof(Signed));
            fprintf(stderr, "lane %d differs on this key, signature and message: %s\n", i, hex);
            return -1;
        }
    }
    return valid_count;
}

static double cpu_microseconds(void) {
    struct timespec now;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return now.tv_sec * 1e6 + now.tv_nsec / 1e3;
}

/// The CPU time per signature in microseconds, hashing included.
double measure(bool uses_lanes) {
    enum { COUNT = 256 };
    Signed all[COUNT];
    start(1);
    for (int i = 0; i < COUNT; i++) all[i] = fresh();
    double before = cpu_microseconds();
    for (int i = 0; i < COUNT; i += uses_lanes ? ED25519_LANE_COUNT : 1) {
        if (uses_lanes ? lanes_accept(all + i) != 0xFF : !sodium_accepts(all + i)) abort();
    }
    return (cpu_microseconds() - before) / COUNT;
}
