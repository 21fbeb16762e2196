// The Glibc module omits this header.
#include <malloc.h>
