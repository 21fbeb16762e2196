// The compiler expects these functions of an operating system, and a contract has none. The linker
// drops each one that a contract does not use.

#include "Host.h"

typedef unsigned long Size;
typedef unsigned long long Word;
typedef Word __attribute__((aligned(1), may_alias)) UnalignedWord;
typedef unsigned __int128 Wide;

long factsWords[19], inputWords[512], outputWords[512];

int main(int count, char **arguments);

__attribute__((section(".start"))) void _start(void) {
    main(0, 0);
    __builtin_trap();
}

// MARK: Memory

// The machine charges as much for a byte as for a word, so the loops move words while they can.
void *memcpy(void *to, const void *from, Size count) {
    char *target = to;
    const char *source = from, *end = source + count, *wordsEnd = end - count % 8;
    for (; source != wordsEnd; source += 8, target += 8)
        *(UnalignedWord *)target = *(const UnalignedWord *)source;
    while (source != end) *target++ = *source++;
    return to;
}

void *memmove(void *to, const void *from, Size count) {
    if ((Size)to - (Size)from >= count) return memcpy(to, from, count);
    while (count--) ((char *)to)[count] = ((const char *)from)[count];
    return to;
}

void *memset(void *to, int byte, Size count) {
    char *target = to;
    for (; count >= 8; count -= 8, target += 8)
        *(UnalignedWord *)target = (unsigned char)byte * 0x0101010101010101ull;
    while (count--) *target++ = byte;
    return to;
}

int memcmp(const void *first, const void *second, Size count) {
    for (const unsigned char *a = first, *b = second; count--; a++, b++)
        if (*a != *b) return *a - *b;
    return 0;
}

// The machine forgets all memory when a call ends, so the allocator only grows.
extern char heapStart[];

int posix_memalign(void **result, Size alignment, Size count) {
    static Size next = (Size)heapStart;
    const Size end = 0x30000, start = (next + alignment - 1) & -alignment;
    if (start > end || count > end - start) {
        // A trap would look like an overflow. Host call 2 is `refuse`.
        static const char reason[] = "the heap is used up";
        hostCall(2, (long)reason, sizeof reason - 1, 0, 0, 0);
        __builtin_trap();
    }
    next = start + count;
    *result = (void *)start;
    return 0;
}

void free(void *pointer) {}

// MARK: Counts of references

// A contract has one thread, so plain accesses are atomic.
Word __atomic_load_8(Word *at, int order) { return *at; }
void __atomic_store_8(Word *at, Word value, int order) { *at = value; }
Word __atomic_fetch_add_8(Word *at, Word value, int order) { return (*at += value) - value; }
Word __atomic_fetch_sub_8(Word *at, Word value, int order) { return (*at -= value) + value; }

_Bool __atomic_compare_exchange_8(Word *at, Word *expected, Word value, int success, int failure) {
    const _Bool isExpected = *at == *expected;
    if (isExpected) *at = value; else *expected = *at;
    return isExpected;
}

// MARK: Numbers of 128 bits

// This is Knuth's algorithm D (TAOCP 4.3.1) for two digits of 32 bits.
Word divideWide(Word high, Word low, Word divisor) {
    if (high == 0) return low / divisor;
    for (int step = 32; step > 0; step /= 2) {
        if (divisor >> (64 - step)) continue;
        divisor <<= step;
        high = high << step | low >> (64 - step);
        low <<= step;
    }
    Word quotient = 0;
    for (int round = 0; round < 2; round++, low <<= 32) {
        const Wide part = (Wide)high << 32 | low >> 32;
        Word digit = high / (divisor >> 32);
        while ((Wide)digit * divisor > part) digit--;
        high = (Word)part - digit * divisor;
        quotient = quotient << 32 | digit;
    }
    return quotient;
}

Wide __udivti3(Wide dividend, Wide divisor) {
    const Word high = dividend >> 64, word = divisor;
    if (divisor == word) return (Wide)(high / word) << 64 | divideWide(high % word, dividend, word);
    Wide rest = high;
    Word quotient = 0;
    for (int bit = 63; bit >= 0; bit--) {
        rest = rest << 1 | ((Word)dividend >> bit & 1);
        quotient = quotient << 1 | (rest >= divisor);
        if (rest >= divisor) rest -= divisor;
    }
    return quotient;
}

__int128 __divti3(__int128 a, __int128 b) {
    const Wide quotient = __udivti3(a < 0 ? -(Wide)a : a, b < 0 ? -(Wide)b : b);
    return (a < 0) != (b < 0) ? -quotient : quotient;
}

Wide __umodti3(Wide a, Wide b) { return a - __udivti3(a, b) * b; }
__int128 __modti3(__int128 a, __int128 b) { return a - __divti3(a, b) * b; }

// Swift calls these to save room. Clang, which builds this file with -Os, writes the shifts out.
Wide __ashlti3(Wide value, int count) { return value << count; }
Wide __lshrti3(Wide value, int count) { return value >> count; }
__int128 __ashrti3(__int128 value, int count) { return value >> count; }
