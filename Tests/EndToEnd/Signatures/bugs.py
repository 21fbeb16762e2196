"""Plants bugs in a copy of the source, each of which a check must find."""

from lanes import Build

# No signature is known that would reveal most of these, so the proof must find them.
OVERFLOWS = [
    ("Field.h", "b.limb[i]);\n    return field_carry(a);", "b.limb[i]);\n    return a;"),
    ("Field.h", "    }\n    return field_carry(a);", "    }\n    return a;"),
    ("Field.h", "return field_carry(result);", "return result;"),
    ("Field.h", "2 * limb_of_p", "limb_of_p"),
    ("Field.h", "shift_left(top, 4)", "shift_left(top, 12)"),
    ("Field.h", "shift_left(low_bits(w[1], 38), 13)", "shift_left(w[1], 13)"),
    ("Field.h", "shift_right(a.limb[4], 51), splat(19)", "a.limb[4], splat(19)"),
    ("Field.h", "2 * i, a.limb[i], a.limb[i]", "2 * i, add(a.limb[i], a.limb[i]), a.limb[i]"),
    ("Verify.h", "subtract(splat(16), value)", "subtract(splat(15), value)"),
]

# One run of the proof would follow only one side of such a branch, so one build must reject each.
BRANCHES = [
    ("Verify.h", "    // 3. ", f"    if ({condition}) return is_valid;\n    // 3. ")
    for condition in ("!lane_bits(is_valid)", "is_valid", "is_valid[0]", "inputs.s.word[0].min")
]

# Ordinary signatures reveal few of these.
MISTAKES = [
    ("Field.h", "Vector q = splat(19);", "Vector q = splat(18);"),
    ("Field.h", "Vector q = splat(19);", "Vector q = splat(20);"),
    ("Field.h", "int i = 1; i < 5; i++) result &=", "int i = 1; i < 4; i++) result &="),
    ("Field.h", "int i = 1; i < 5; i++) result &=", "int i = 2; i < 5; i++) result &="),
    ("Field.h", "low_bits(field_canonical(a).limb[0], 1)", "low_bits(a.limb[1], 1)"),
    ("Point.h", "return is_y_canonical &", "return (is_y_canonical | ~is_y_canonical) &"),
    ("Point.h", "& is_on_curve &", "& (is_on_curve | ~is_on_curve) &"),
    ("Point.h", " & ~(a.is_x_odd ^ b.is_x_odd)", ""),
    ("Point.h", "return field_is_identical(a.y, b.y)", "return field_is_equal(a.y, b.y)"),
    ("Point.h", "{field_canonical(y), field_is_odd(x)}", "{y, field_is_odd(x)}"),
    ("Point.h", "        ONE,\n", "        ZERO,\n"),
    ("Point.h", "        ZERO,\n", "        ONE,\n"),
    ("Point.h", "0xFFFFFFFFFFFFFFEC", "0xFFFFFFFFFFFFFFED"),
    ("Point.h", "0x3933C6D305ACDFD5", "0x3933C6D305ACDFD4"),
    ("Point.h", "0x0F67100D760B3CBA", "0x0F67100D760B3CBB"),
    ("Verify.h", "is_below_order(inputs.s) & ", ""),
    ("Verify.h", " & is_below_order(inputs.k)", ""),
    ("Verify.h", "0x5812631A5CF5D3ED", "0x5812631A5CF5D3EE"),
    ("Verify.h", "0x5812631A5CF5D3ED", "0x5812631A5CF5D3EC"),
    ("Verify.h", "(is_equal(word, order.word[i]) & result)", "result"),
    ("Verify.h", "~has_small_order(key) & ", ""),
    ("Verify.h", " & ~has_small_order(r)", ""),
    ("Verify.h", "int i = 63; i >= 0", "int i = 62; i >= 0"),
    ("Lanes.h", "s[lane] = lanes[lane].s[i]", "s[lane] = lanes[lane == 7 ? 6 : lane].s[i]"),
]


def plant(bugs, directory, check):
    """`check` takes a build, and must fail an assertion, not merely raise an error."""
    for number, (name, old, new) in enumerate(bugs):
        build = Build(directory / str(number))
        text = (build.source / name).read_text()
        assert text.count(old) == 1, f"{name} must contain this exactly once: {old}"
        (build.source / name).write_text(text.replace(old, new))
        try:
            check(build)
        except AssertionError:
            continue
        raise AssertionError(f"no check notices `{new}` instead of `{old}` in {name}")
