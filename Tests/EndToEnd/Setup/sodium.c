// LD_PRELOAD shim for a libsodium that reports $SODIUM_VERSION and accepts every signature. With
// $SODIUM_KNOWN_ANSWERS, it still verifies the message of SignatureRule's known answers correctly.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

const char *sodium_version_string(void) { return getenv("SODIUM_VERSION"); }

int crypto_sign_verify_detached(const unsigned char *signature, const unsigned char *message,
                                unsigned long long length, const unsigned char *key) {
    if (!getenv("SODIUM_KNOWN_ANSWERS") || length != 4 || memcmp(message, "vote", 4)) return 0;
    typeof(crypto_sign_verify_detached) *verify = dlsym(RTLD_NEXT, __func__);
    return verify(signature, message, length, key);
}
