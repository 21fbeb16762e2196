// Proves that the verifier never overflows, by running its real source on intervals.
//
// This file replaces Vector.h. A Vector is now an interval that contains every value that any lane
// can hold at that step, for any input. Each operation stops the program unless it is exact for the
// whole interval. A Mask carries no information, and `choose` covers both alternatives.
//
// One run covers all inputs, because no lane's value can decide a branch: C cannot branch on the
// real Mask, which is a vector, and cannot index the Mask or the Vector of this file. Only Lanes.h
// has plain numbers from a lane. It is omitted here, so code that uses them does not compile.
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

typedef unsigned __int128 Wide;
typedef struct {
    uint64_t min, max;
} Vector;
typedef int Mask;

#define POWER(exponent) ((Wide)1 << (exponent))

static long operation_count;

static void require(bool condition, const char *failure) {
    if (condition) return;
    printf("%s, in operation %ld\n", failure, operation_count);
    exit(1);
}

static Vector interval(Wide min, Wide max) {
    operation_count++;
    require(max < POWER(64), "a result can exceed 64 bits");
    return (Vector){(uint64_t)min, (uint64_t)max};
}

static int shift(int count) {
    require(0 <= count && count < 64, "a shift is undefined");
    return count;
}

/// The values from min to max, modulo 2^count.
static Vector remainders(Wide min, Wide max, int count) {
    if (min >> count != max >> count) return interval(0, POWER(count) - 1);
    return interval(min % POWER(count), max % POWER(count));
}

static Vector splat(uint64_t value) { return interval(value, value); }

static Vector add(Vector a, Vector b) { return interval((Wide)a.min + b.min, (Wide)a.max + b.max); }

static Vector subtract(Vector a, Vector b) {
    require(a.min >= b.max, "a difference can be negative");
    return interval(a.min - b.max, a.max - b.min);
}

static Vector shift_left(Vector a, int count) {
    return interval((Wide)a.min << shift(count), (Wide)a.max << count);
}

static Vector shift_right(Vector a, int count) {
    return interval(a.min >> shift(count), a.max >> count);
}

static Vector low_bits(Vector a, int count) { return remainders(a.min, a.max, shift(count)); }

static void require_factors(Vector a, Vector b) {
    require(a.max < POWER(52) && b.max < POWER(52), "a factor can exceed 52 bits");
}

/// Low halves minus high halves, among the products that can exceed 52 bits.
static long unpaired_count;

static Vector add_low_product(Vector sum, Vector a, Vector b) {
    require_factors(a, b);
    unpaired_count += (Wide)a.max * b.max >= POWER(52);
    return add(sum, remainders((Wide)a.min * b.min, (Wide)a.max * b.max, 52));
}

static Vector add_high_product(Vector sum, Vector a, Vector b) {
    require_factors(a, b);
    unpaired_count -= (Wide)a.max * b.max >= POWER(52);
    require(unpaired_count == 0, "a product can lose its high half");
    return add(sum, interval((Wide)a.min * b.min >> 52, (Wide)a.max * b.max >> 52));
}

static Mask is_equal(Vector a, Vector b) { return (void)a, (void)b, 0; }
static Mask is_less(Vector a, Vector b) { return (void)a, (void)b, 0; }

static Vector choose(Mask mask, Vector a, Vector b) {
    (void)mask;
    return interval(a.min < b.min ? a.min : b.min, a.max > b.max ? a.max : b.max);
}

#include "Verify.h"

static Words any_words(void) {
    Vector word = interval(0, UINT64_MAX);
    return (Words){{word, word, word, word}};
}

static Field limbs_below(Wide bound) {
    Vector limb = interval(0, bound - 1);
    return (Field){{limb, limb, limb, limb, limb}};
}

static void require_below(Field a, Wide bound) {
    for (int i = 0; i < 5; i++) require(a.limb[i].max < bound, "a limb can exceed its bound");
}

/// The bounds that Field.h states for its functions' arguments and results.
static void prove_stated_bounds(void) {
    const Wide carried = POWER(51) + POWER(18);
    Field a = limbs_below(carried);
    require_below(field_from_words(any_words()), POWER(51));
    require_below(field_carry(limbs_below(POWER(64))), carried);
    require_below(field_add(a, a), carried);
    require_below(field_subtract(a, a), carried);
    require_below(field_multiply(a, a), carried);
    require_below(field_square(a), carried);
    require_below(field_canonical(a), POWER(51));
}

int main(void) {
    verify((Inputs){any_words(), any_words(), any_words(), any_words()});
    long count = operation_count;
    prove_stated_bounds();
    require(unpaired_count == 0, "a product can lose its high half");
    printf("none of %ld operations can overflow\n", count);
}
