"""Builds the verifier's source in three ways, and checks each build."""

import ctypes
import ctypes.util
import json
import os
import shutil
import statistics
import subprocess
from functools import cache
from itertools import product
from pathlib import Path

from harness.binary import REPOSITORY
from harness.expect import equal
from rule import P, to_bytes

HERE = Path(__file__).resolve().parent
SOURCE = REPOSITORY / "Sources/System/CEd25519Lanes"
WIDTH = 8
CARRIED = 2**51 + 2**18  # Field.h's bound on limbs.

sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
sodium.sodium_init()


@cache
def compiler():
    """The clang of the Swift toolchain, which SwiftPM uses."""
    paths = json.loads(subprocess.check_output(["swiftc", "-print-target-info"]))["paths"]
    return Path(paths["runtimeResourcePath"]).parents[1] / "bin/clang"


def has_ifma():
    """The kernel's opinion, to compare with the verifier's own."""
    return "avx512ifma" in Path("/proc/cpuinfo").read_text().split()


class Build:
    """Works on a copy of the source, in which a test can plant a bug."""

    def __init__(self, directory):
        self.source = Path(shutil.copytree(SOURCE, directory))

    def compile(self, output, *arguments):
        command = [compiler(), "-std=c2x", "-Wall", "-Wextra", "-Werror", "-Wno-psabi"]
        command += ["-flax-vector-conversions=none"]
        command += ["-I", self.source, "-I", self.source / "include", *arguments]
        subprocess.run([*command, "-o", self.source / output], check=True)
        return self.source / output

    def load(self, name, *arguments):
        flags = ["-O2", "-fPIC", "-shared", HERE / "driver.c", *arguments, "-lsodium"]
        return Lanes(ctypes.CDLL(os.fspath(self.compile(name, *flags))))

    def native(self, *flags):
        return self.load("native.so", self.source / "CEd25519Lanes.c", *flags)

    def emulated(self, *flags):
        # Without the macro, Field.h forces no inlining, which would take much longer to compile.
        return self.load("emulated.so", HERE / "emulation.c", "-U__OPTIMIZE__", *flags)

    def prove_bounds(self):
        program = self.compile("bounds", HERE / "bounds.c")
        result = subprocess.run([program], capture_output=True, text=True)
        assert result.returncode == 0, result.stdout
        return result.stdout.strip()

    def check_branches(self):
        """Only code that cannot branch on a lane compiles on both vectors and intervals."""
        for file in ("bounds.c", "emulation.c"):
            command = [compiler(), "-std=c2x", "-fsyntax-only", HERE / file]
            command += ["-I", self.source, "-I", self.source / "include"]
            result = subprocess.run(command, capture_output=True, text=True)
            assert result.returncode == 0, result.stderr

    def compile_for_arm(self):
        flags = ["--target=aarch64-linux-gnu", "-ffreestanding", "-c"]
        self.compile("arm.o", *flags, self.source / "CEd25519Lanes.c")


def sodium_accepts(case):
    signature, size = to_bytes(case.r) + to_bytes(case.s), ctypes.c_ulonglong(len(case.message))
    return not sodium.crypto_sign_verify_detached(signature, case.message, size, to_bytes(case.key))


def value(limbs):
    return sum(limb << 51 * i for i, limb in enumerate(limbs))


class Lanes:
    def __init__(self, library):
        self.library = library
        library.ed25519_lanes_are_supported.restype = ctypes.c_bool
        library.ed25519_lanes_verify.restype = ctypes.c_uint8
        library.compare.argtypes = [ctypes.c_uint64, ctypes.c_long]
        library.compare.restype = ctypes.c_long
        library.measure.restype = ctypes.c_double
        self.is_supported = library.ed25519_lanes_are_supported()

    def check_cases(self, cases):
        """Slides a window over the cases, so that each visits every lane."""
        for first in range(len(cases)):
            group = [cases[(first + lane) % len(cases)] for lane in range(WIDTH)]
            data = b"".join(to_bytes(part) for c in group for part in (c.key, c.r, c.s, c.k))
            words = (ctypes.c_uint64 * (len(data) // 8)).from_buffer_copy(data)
            bits = self.library.ed25519_lanes_verify(words)
            for lane, case in enumerate(group):
                assert bits >> lane & 1 == case.is_valid, f"lane {lane} is wrong on {case}"

    def check_random(self, seed, count):
        valid = self.library.compare(seed, count)
        assert valid >= 0, f"the lanes and libsodium differ, with seed {seed}"
        assert 0.4 < valid / count < 0.6, f"{valid} of {count} signatures are valid"

    def check_field(self, random):
        """Compares the field operations with Python's on extreme limbs. Emulated builds only."""
        top = 2**51 - 1
        operands = list(product((0, top, top + 1, CARRIED - 1), repeat=5))
        operands += [(top + offset, top, top, top, top) for offset in range(-40, 40)]
        operands += [[random.randrange(CARRIED) for _ in range(5)] for _ in range(500)]
        limbs, results = ctypes.c_uint64 * 5, (ctypes.c_uint64 * 5 * 6)()
        for first, second in zip(operands, random.sample(operands, len(operands)), strict=True):
            self.library.field_operations((limbs * 2)(limbs(*first), limbs(*second)), results)
            a, b = value(first), value(second)
            equal(value(results[0]), a % P)
            expected = [number % P for number in (a, a + b, a - b, a * b, a * a, -a)]
            equal([value(result) % P for result in results], expected)

    def times(self):
        """The median microseconds per signature of libsodium and the lanes, in alternating runs."""
        runs = [[self.library.measure(uses_lanes) for uses_lanes in (0, 1)] for _ in range(9)]
        return map(statistics.median, zip(*runs, strict=True))
