// The curve −x² + y² = 1 + d·x²·y², in each lane. Formulas and names follow RFC 8032, 5.1.
//
// The formulas are complete: they hold for all points of the curve, including those of small
// order, and never make Z zero. A lane whose key is not on the curve computes a meaningless value
// within the same limb bounds, and Verify.h rejects that lane.
#pragma once

#include "Field.h"

/// d = −121665/121666.
#define CURVE_D \
    FIELD(0x52036CEE2B6FFE73, 0x8CC740797779E898, 0x00700A4D4141D8AB, 0x75EB4DCA135978A3)
/// 2^((p − 1)/4).
#define ROOT_OF_MINUS_ONE \
    FIELD(0x2B8324804FC1DF0B, 0x2B4D00993DFBD7A7, 0x2F431806AD2FE478, 0xC4EE1B274A0EA0B0)
/// The base point B.
#define BASE_X FIELD(0x216936D3CD6E53FE, 0xC0A4E231FDD6DC5C, 0x692CC7609525A7B2, 0xC9562D608F25D51A)
#define BASE_Y FIELD(0x6666666666666666, 0x6666666666666666, 0x6666666666666666, 0x6666666666666658)

/// x = X/Z, y = Y/Z and x·y = T/Z. T is kept as its factors E·H, because a doubling ignores it.
typedef struct {
    Field x, y, z, e, h;
} Point;

/// The second operand of an addition: Y − X, Y + X, 2·d·T and 2·Z.
typedef struct {
    Field difference, sum, t2d, z2;
} Addend;

/// The 32 bytes of a point: y in bits 0 to 254, not reduced, and the parity of x in bit 255.
typedef struct {
    Field y;
    Mask is_x_odd;
} Encoding;

static Point point_from_affine(Field x, Field y) { return (Point){x, y, ONE, x, y}; }

static Point point_neutral(void) { return point_from_affine(ZERO, ONE); }

static Addend addend_from_point(const Point *p) {
    return (Addend){
        .difference = field_subtract(p->y, p->x),
        .sum = field_add(p->y, p->x),
        .t2d = field_multiply(field_multiply(p->e, p->h), field_add(CURVE_D, CURVE_D)),
        .z2 = field_add(p->z, p->z),
    };
}

/// −(x, y) = (−x, y).
INLINE Addend addend_negate(Addend q) {
    return (Addend){
        .difference = q.sum, .sum = q.difference, .t2d = field_negate(q.t2d), .z2 = q.z2};
}

/// In each lane, `mask ? a : b`.
INLINE Addend addend_choose(Mask mask, Addend a, Addend b) {
    return (Addend){
        .difference = field_choose(mask, a.difference, b.difference),
        .sum = field_choose(mask, a.sum, b.sum),
        .t2d = field_choose(mask, a.t2d, b.t2d),
        .z2 = field_choose(mask, a.z2, b.z2),
    };
}

/// The last step of both an addition and a doubling.
INLINE Point point_from_factors(Field e, Field f, Field g, Field h) {
    return (Point){field_multiply(e, f), field_multiply(g, h), field_multiply(f, g), e, h};
}

/// Replaces p with p + q (5.1.4).
static void point_add(Point *p, const Addend *q) {
    Field a = field_multiply(field_subtract(p->y, p->x), q->difference);
    Field b = field_multiply(field_add(p->y, p->x), q->sum);
    Field c = field_multiply(field_multiply(p->e, p->h), q->t2d);
    Field d = field_multiply(p->z, q->z2);
    Field e = field_subtract(b, a);
    Field f = field_subtract(d, c);
    Field g = field_add(d, c);
    Field h = field_add(b, a);
    *p = point_from_factors(e, f, g, h);
}

/// Replaces p with 2·p (5.1.4).
static void point_double(Point *p) {
    Field a = field_square(p->x);
    Field b = field_square(p->y);
    Field zz = field_square(p->z);
    Field c = field_add(zz, zz);
    Field h = field_add(a, b);
    Field e = field_subtract(h, field_square(field_add(p->x, p->y)));
    Field g = field_subtract(a, b);
    Field f = field_add(c, g);
    *p = point_from_factors(e, f, g, h);
}

static Encoding encoding_from_words(Words words) {
    return (Encoding){field_from_words(words), is_equal(shift_right(words.word[3], 63), splat(1))};
}

/// Whether all 32 bytes are the same.
static Mask encoding_is_identical(Encoding a, Encoding b) {
    return field_is_identical(a.y, b.y) & ~(a.is_x_odd ^ b.is_x_odd);
}

/// The canonical encoding (5.1.2).
static Encoding point_encode(const Point *p) {
    Field inverse = field_invert(p->z);
    Field x = field_multiply(p->x, inverse);
    Field y = field_multiply(p->y, inverse);
    return (Encoding){field_canonical(y), field_is_odd(x)};
}

/// Returns whether this is the canonical encoding of a curve point, and if so sets p (5.1.3).
static Mask point_decode(Point *p, Encoding encoding) {
    Field y = encoding.y;
    Mask is_y_canonical = field_is_identical(y, field_canonical(y));

    // x² = u/v, and the candidate root is u·v³·(u·v⁷)^((p − 5)/8).
    Field yy = field_square(y);
    Field u = field_subtract(yy, ONE);
    Field v = field_add(field_multiply(CURVE_D, yy), ONE);
    Field v3 = field_append(v, 1, v);
    Field v7 = field_append(v3, 1, v);
    Field x = field_multiply(field_multiply(u, v3), field_root_power(field_multiply(u, v7)));

    // If v·x² = −u, the root is x·√−1. If that is no root either, there is none.
    Mask is_root = field_is_equal(field_append(x, 1, v), u);
    x = field_choose(is_root, x, field_multiply(x, ROOT_OF_MINUS_ONE));
    Mask is_on_curve = field_is_equal(field_append(x, 1, v), u);

    // Negation changes the parity of every x but 0, which has no odd encoding.
    x = field_choose(field_is_odd(x) ^ encoding.is_x_odd, field_negate(x), x);
    Mask has_parity = ~(field_is_odd(x) ^ encoding.is_x_odd);

    *p = point_from_affine(x, y);
    return is_y_canonical & is_on_curve & has_parity;
}

/// Whether y is that of a point of order 1, 2, 4 or 8. It misses y ≥ p, which `point_decode`
/// rejects and `point_encode` never returns.
static Mask has_small_order(Encoding encoding) {
    const Field ys[5] = {
        ONE,
        FIELD(0x7FFFFFFFFFFFFFFF, 0xFFFFFFFFFFFFFFFF, 0xFFFFFFFFFFFFFFFF, 0xFFFFFFFFFFFFFFEC),
        ZERO,
        FIELD(0x05FC536D880238B1, 0x3933C6D305ACDFD5, 0xF098EFF289F4C345, 0xB027B2C28F95E826),
        FIELD(0x7A03AC9277FDC74E, 0xC6CC392CFA53202A, 0x0F67100D760B3CBA, 0x4FD84D3D706A17C7),
    };
    Mask result = field_is_identical(encoding.y, ys[0]);
    for (int i = 1; i < 5; i++) result |= field_is_identical(encoding.y, ys[i]);
    return result;
}
