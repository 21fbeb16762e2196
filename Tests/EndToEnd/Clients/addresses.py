import functools
import hashlib


@functools.cache
def address(number):
    """A Bech32m address (BIP 350) that nobody has used."""
    bits = int.from_bytes(hashlib.sha256(b"%d" % number).digest(), "big") << 4
    data = [bits >> shift & 31 for shift in range(255, -1, -5)]
    check = 1
    for group in [3] * 4 + [0] + [ord(letter) & 31 for letter in "alth"] + data + [0] * 6:
        top, check = check >> 25, (check & 0x1FFFFFF) << 5 ^ group
        for bit, factor in enumerate([0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3]):
            check ^= factor * (top >> bit & 1)
    data += [(check ^ 0x2BC830A3) >> shift & 31 for shift in range(25, -1, -5)]
    return "alth1" + "".join("qpzry9x8gf2tvdw0s3jn54khce6mua7l"[group] for group in data)
