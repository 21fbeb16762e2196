#include <rocksdb/c.h>

// rocksdb/version.h is C++, so test for the newest function that Storage calls. If it is missing,
// the compiler's error quotes this line. Tools/requirements runs the test before a build.
_Static_assert(sizeof &rocksdb_lru_cache_options_set_num_shard_bits, "needs RocksDB 7.5 or later");
