// Arithmetic modulo p = 2^255 − 19, in each lane.
//
// A Field is the sum of limb[i]·2^(51·i). Every function takes and returns *carried* limbs, which
// are below 2^51 + 2^18, unless it says otherwise. So any result is a valid IFMA operand, and the
// curve's formulas need no reasoning about bounds.
#pragma once

// Limbs stay in registers only if these are inlined and their loops unrolled. An unoptimised build
// would gain nothing but huge stack frames.
#ifdef __OPTIMIZE__
#define INLINE static inline __attribute__((always_inline))
#else
#define INLINE static
#endif
#define UNROLLED _Pragma("clang loop unroll(full)")

/// A number of 256 bits, least significant word first.
typedef struct {
    Vector word[4];
} Words;

typedef struct {
    Vector limb[5];
} Field;

/// Takes the most significant word first, as numbers are written.
INLINE Words words_constant(uint64_t w3, uint64_t w2, uint64_t w1, uint64_t w0) {
    return (Words){{splat(w0), splat(w1), splat(w2), splat(w3)}};
}

/// Bits 0 to 254, not reduced modulo p. Limbs are below 2^51.
INLINE Field field_from_words(Words number) {
    const Vector *w = number.word;
    return (Field){{
        low_bits(w[0], 51),
        add(shift_right(w[0], 51), shift_left(low_bits(w[1], 38), 13)),
        add(shift_right(w[1], 38), shift_left(low_bits(w[2], 25), 26)),
        add(shift_right(w[2], 25), shift_left(low_bits(w[3], 12), 39)),
        low_bits(shift_right(w[3], 12), 51),
    }};
}

#define FIELD(w3, w2, w1, w0) field_from_words(words_constant(w3, w2, w1, w0))
#define ZERO FIELD(0, 0, 0, 0)
#define ONE FIELD(0, 0, 0, 1)

/// Takes any limbs. Each keeps 51 bits and passes less than 2^13 to the next. The last passes its
/// excess to the first, as 2^255 ≡ 19, and 19·2^13 < 2^18.
INLINE Field field_carry(Field a) {
    Field result;
    result.limb[0] =
        add_low_product(low_bits(a.limb[0], 51), shift_right(a.limb[4], 51), splat(19));
    UNROLLED for (int i = 1; i < 5; i++) {
        result.limb[i] = add(low_bits(a.limb[i], 51), shift_right(a.limb[i - 1], 51));
    }
    return result;
}

/// Limbs are below 2^53 before the carry.
INLINE Field field_add(Field a, Field b) {
    UNROLLED for (int i = 0; i < 5; i++) a.limb[i] = add(a.limb[i], b.limb[i]);
    return field_carry(a);
}

/// Computes a + (2p − b). The limbs of 2p are at least 2^52 − 38, which exceeds those of b.
/// Limbs are below 2^53 before the carry.
INLINE Field field_subtract(Field a, Field b) {
    UNROLLED for (int i = 0; i < 5; i++) {
        uint64_t limb_of_p = (UINT64_C(1) << 51) - (i == 0 ? 19 : 1);
        a.limb[i] = add(a.limb[i], subtract(splat(2 * limb_of_p), b.limb[i]));
    }
    return field_carry(a);
}

INLINE Field field_negate(Field a) { return field_subtract(ZERO, a); }

/// The sum of (low[n] + high[n]·2^52)·2^(51·n), where column n has the products of the limbs i and
/// j with i + j = n. A product is below 2^103, and a column has at most five, so low[n] < 5·2^52
/// and high[n] < 5·2^51.
typedef struct {
    Vector low[9], high[9];
} Product;

INLINE void product_add(Product *product, int column, Vector a, Vector b) {
    product->low[column] = add_low_product(product->low[column], a, b);
    product->high[column] = add_high_product(product->high[column], a, b);
}

INLINE Field product_reduce(const Product *product) {
    // As 2^52 = 2·2^51, a high half counts twice in the next limb. Limbs are below 10·2^52.
    Vector wide[10];
    UNROLLED for (int n = 0; n < 10; n++) {
        Vector low = n < 9 ? product->low[n] : splat(0);
        Vector high = n > 0 ? product->high[n - 1] : splat(0);
        wide[n] = add(low, shift_left(high, 1));
    }
    // As 2^255 ≡ 19, limb i + 5 counts 16 + 2 + 1 times in limb i. Limbs are below 200·2^52 < 2^60.
    Field result;
    UNROLLED for (int i = 0; i < 5; i++) {
        Vector top = wide[i + 5];
        result.limb[i] = add(wide[i], add(add(shift_left(top, 4), shift_left(top, 1)), top));
    }
    return field_carry(result);
}

INLINE Field field_multiply(Field a, Field b) {
    Product product = {0};
    UNROLLED for (int i = 0; i < 5; i++) {
        UNROLLED for (int j = 0; j < 5; j++) product_add(&product, i + j, a.limb[i], b.limb[j]);
    }
    return product_reduce(&product);
}

/// Builds the same columns as `field_multiply(a, a)`, but computes each mixed product only once.
/// It doubles the sums, because a doubled limb could exceed 52 bits.
INLINE Field field_square(Field a) {
    Product product = {0};
    UNROLLED for (int i = 0; i < 5; i++) {
        UNROLLED for (int j = 0; j < 5; j++) {
            if (i < j) product_add(&product, i + j, a.limb[i], a.limb[j]);
        }
    }
    UNROLLED for (int n = 0; n < 9; n++) {
        product.low[n] = shift_left(product.low[n], 1);
        product.high[n] = shift_left(product.high[n], 1);
    }
    UNROLLED for (int i = 0; i < 5; i++) product_add(&product, 2 * i, a.limb[i], a.limb[i]);
    return product_reduce(&product);
}

/// a^(2^count)·b, which appends b's exponent to a's in binary.
static Field field_append(Field a, int count, Field b) {
    for (int i = 0; i < count; i++) a = field_square(a);
    return field_multiply(a, b);
}

/// a^((p − 5)/8) = a^(2^252 − 3). In binary, the exponent is 250 ones, a zero and a one.
static Field field_root_power(Field a) {
    Field ones2 = field_append(a, 1, a);
    Field ones4 = field_append(ones2, 2, ones2);
    Field ones5 = field_append(ones4, 1, a);
    Field ones10 = field_append(ones5, 5, ones5);
    Field ones20 = field_append(ones10, 10, ones10);
    Field ones40 = field_append(ones20, 20, ones20);
    Field ones50 = field_append(ones40, 10, ones10);
    Field ones100 = field_append(ones50, 50, ones50);
    Field ones200 = field_append(ones100, 100, ones100);
    Field ones250 = field_append(ones200, 50, ones50);
    return field_append(ones250, 2, a);
}

/// 1/a = a^(p − 2), where p − 2 = 8·(2^252 − 3) + 3.
static Field field_invert(Field a) {
    return field_append(field_root_power(a), 3, field_append(a, 1, a));
}

/// The representative below p, with limbs below 2^51.
static Field field_canonical(Field a) {
    // Carried limbs make a < 2p. So q = ⌊(a + 19) / 2^255⌋ is 1 if a ≥ p, and otherwise 0.
    Vector q = splat(19);
    for (int i = 0; i < 5; i++) q = shift_right(add(a.limb[i], q), 51);
    // a − q·p = a + 19·q − q·2^255: add 19·q, and drop the last carry. Sums are below 2^52.
    Vector carry = add_low_product(splat(0), q, splat(19));
    for (int i = 0; i < 5; i++) {
        Vector sum = add(a.limb[i], carry);
        a.limb[i] = low_bits(sum, 51);
        carry = shift_right(sum, 51);
    }
    return a;
}

/// Whether the limbs are the same, which is stricter than equality modulo p.
static Mask field_is_identical(Field a, Field b) {
    Mask result = is_equal(a.limb[0], b.limb[0]);
    for (int i = 1; i < 5; i++) result &= is_equal(a.limb[i], b.limb[i]);
    return result;
}

static Mask field_is_equal(Field a, Field b) {
    return field_is_identical(field_canonical(a), field_canonical(b));
}

static Mask field_is_odd(Field a) {
    return is_equal(low_bits(field_canonical(a).limb[0], 1), splat(1));
}

/// In each lane, `mask ? a : b`.
INLINE Field field_choose(Mask mask, Field a, Field b) {
    UNROLLED for (int i = 0; i < 5; i++) a.limb[i] = choose(mask, a.limb[i], b.limb[i]);
    return a;
}
