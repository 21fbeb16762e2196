// The functions of OpenSSL 1.1 keep their state on the caller's stack. Their successors allocate it
// and look up a provider for each digest.
#define OPENSSL_API_COMPAT 10101
#include <openssl/sha.h>
#include <openssl/ec.h>
#include <openssl/ecdsa.h>
#include <openssl/err.h>
#include <openssl/obj_mac.h>
