// SDK.swift takes from C what Swift cannot say.
#pragma once

/// Asks the chain for the host call of a number, and returns its answer.
static inline __attribute__((always_inline)) long hostCall(
    long number, long first, long second, long third, long fourth, long fifth) {
    register long a0 __asm__("a0") = first;
    register long a1 __asm__("a1") = second;
    register long a2 __asm__("a2") = third;
    register long a3 __asm__("a3") = fourth;
    register long a4 __asm__("a4") = fifth;
    register long a7 __asm__("a7") = number;
    __asm__ volatile("ecall" : "+r"(a0) : "r"(a1), "r"(a2), "r"(a3), "r"(a4), "r"(a7) : "memory");
    return a0;
}

// The machine zeroes its memory, so these buffers cost neither bytes of the image nor instructions.
extern long factsWords[19], inputWords[512], outputWords[512];
static inline void *_Nonnull factsBuffer(void) { return factsWords; }
static inline void *_Nonnull inputBuffer(void) { return inputWords; }
static inline void *_Nonnull outputBuffer(void) { return outputWords; }

/// Divides a number of two words. The caller makes sure that `high` is below the divisor.
unsigned long long divideWide(
    unsigned long long high, unsigned long long low, unsigned long long divisor);
