// The signature rule, in each lane. `verify`, at the end, states it.
#pragma once

#include "Point.h"

/// Whether a number is below L = 2^252 + 27742317777372353535851937790883648493.
static Mask is_below_order(Words number) {
    Words order = words_constant(0x1000000000000000, 0, 0x14DEF9DEA2F79CD6, 0x5812631A5CF5D3ED);
    Mask result = is_less(number.word[0], order.word[0]);
    for (int i = 1; i < 4; i++) {
        Vector word = number.word[i];
        result = is_less(word, order.word[i]) | (is_equal(word, order.word[i]) & result);
    }
    return result;
}

/// `count` bits from bit `start` upwards, all in one word.
static Vector scalar_bits(const Words *scalar, int start, int count) {
    return low_bits(shift_right(scalar->word[start / 64], start % 64), count);
}

/// A digit from −8 to 8.
typedef struct {
    Vector magnitude;
    Mask is_negative;
} Digit;

/// Digit i in base 16 is (bits 4i to 4i + 3) + (bit 4i − 1) − 16·(bit 4i + 3). The next digit
/// adds that last term back, so the 64 digits represent any scalar below 2^255.
static Digit scalar_digit(const Words *scalar, int i) {
    Vector value = scalar_bits(scalar, 4 * i, 4);
    if (i > 0) value = add(value, scalar_bits(scalar, 4 * i - 1, 1));
    Mask is_negative = is_equal(scalar_bits(scalar, 4 * i + 3, 1), splat(1));
    return (Digit){choose(is_negative, subtract(splat(16), value), value), is_negative};
}

/// 0·P to 8·P.
typedef struct {
    Addend times[9];
} Multiples;

static void multiples_fill(Multiples *multiples, Point p) {
    Point sum = point_neutral();
    multiples->times[0] = addend_from_point(&sum);
    multiples->times[1] = addend_from_point(&p);
    sum = p;
    for (int n = 2; n <= 8; n++) {
        point_add(&sum, &multiples->times[1]);
        multiples->times[n] = addend_from_point(&sum);
    }
}

/// Replaces sum with sum + digit·P.
static void add_multiple(Point *sum, const Multiples *multiples, Digit digit) {
    Addend addend = multiples->times[0];
    for (int n = 1; n <= 8; n++) {
        addend = addend_choose(is_equal(digit.magnitude, splat(n)), multiples->times[n], addend);
    }
    addend = addend_choose(digit.is_negative, addend_negate(addend), addend);
    point_add(sum, &addend);
}

/// S·B − k·A, by Horner's rule on the digits of both scalars. The digits of k are negated, and k is
/// not replaced with L − k, because A may lie outside the subgroup of order L.
static Point expected_r(const Words *s, const Words *k, Point a) {
    Multiples of_b, of_a;
    multiples_fill(&of_b, point_from_affine(BASE_X, BASE_Y));
    multiples_fill(&of_a, a);
    Point sum = point_neutral();
    for (int i = 63; i >= 0; i--) {
        for (int bit = 0; bit < 4; bit++) point_double(&sum);
        Digit of_s = scalar_digit(s, i), of_k = scalar_digit(k, i);
        add_multiple(&sum, &of_b, of_s);
        add_multiple(&sum, &of_a, (Digit){of_k.magnitude, ~of_k.is_negative});
    }
    return sum;
}

typedef struct {
    Words key, r, s, k;
} Inputs;

static Mask verify(Inputs inputs) {
    Encoding key = encoding_from_words(inputs.key), r = encoding_from_words(inputs.r);

    // 1. S is below L. So is k, unless the caller is wrong.
    Mask is_valid = is_below_order(inputs.s) & is_below_order(inputs.k);

    // 2. A is the canonical encoding of a curve point, and neither A nor R has small order.
    Point a;
    is_valid &= point_decode(&a, key);
    is_valid &= ~has_small_order(key) & ~has_small_order(r);

    // 3. The encoding of S·B − k·A is R, byte for byte.
    Point expected = expected_r(&inputs.s, &inputs.k, a);
    is_valid &= encoding_is_identical(point_encode(&expected), r);

    return is_valid;
}
