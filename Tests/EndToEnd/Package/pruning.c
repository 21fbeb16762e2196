// pruning DIRECTORY: verifies a database's rows, then appends blocks and prunes old ones as a node
// does. Tiny tables make range deletions span several files, which otherwise takes gigabytes.
#include <assert.h>
#include <rocksdb/c.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { KEY_BYTES = 8, BLOCK_ROWS = 125, ERA_ROWS = 500, RETAINED_ROWS = 2000, BLOCKS = 40 };
static char *error;

static void check(void) {
    if (!error) return;
    fprintf(stderr, "%s\n", error);
    exit(1);
}

// Returns the number of the next row.
static int verify(rocksdb_t *db) {
    rocksdb_iterator_t *rows = rocksdb_create_iterator(db, rocksdb_readoptions_create());
    int next = 0, count = 0;
    for (rocksdb_iter_seek_to_first(rows); rocksdb_iter_valid(rows); rocksdb_iter_next(rows)) {
        size_t size;
        const char *value = rocksdb_iter_value(rows, &size);
        assert(memcmp(rocksdb_iter_key(rows, &size), value, KEY_BYTES) == 0);
        assert(count == 0 || atoi(value) == next);
        next = atoi(value) + 1;
        count++;
    }
    rocksdb_iter_get_error(rows, &error);
    check();
    rocksdb_iter_destroy(rows);
    assert(count == 0 || count == RETAINED_ROWS);
    return next;
}

int main(int count, char **arguments) {
    assert(count == 2);
    rocksdb_options_t *options = rocksdb_options_create();
    rocksdb_get_options_from_string(
        rocksdb_options_create(),
        "create_if_missing=true;atomic_flush=true;compression=kLZ4Compression;"
        "write_buffer_size=65536;allow_fallocate=false;info_log_level=WARN_LEVEL;"
        "target_file_size_base=2048;max_bytes_for_level_base=8192;max_bytes_for_level_multiplier=2;"
        "block_based_table_factory={format_version=5;block_size=512}",
        options, &error);
    check();
    rocksdb_t *db = rocksdb_open(options, arguments[1], &error);
    check();
    int next = verify(db);
    for (int block = 0; block < BLOCKS; block++) {
        rocksdb_writebatch_t *batch = rocksdb_writebatch_create();
        char row[64] = "";
        for (int index = 0; index < BLOCK_ROWS; index++) {
            sprintf(row, "%08d %ld %ld", next++, random(), random());
            rocksdb_writebatch_put(batch, row, KEY_BYTES, row, sizeof row);
        }
        if (next > RETAINED_ROWS && next % ERA_ROWS == 0) {
            // Overlapping ranges would make the database unreadable for RocksDB 7.
            char first[16];
            sprintf(first, "%08d", next - RETAINED_ROWS - ERA_ROWS);
            sprintf(row, "%08d", next - RETAINED_ROWS);
            rocksdb_writebatch_delete_range(batch, first, KEY_BYTES, row, KEY_BYTES);
        }
        // Flushing first leaves the last block in the write-ahead log.
        rocksdb_flush(db, rocksdb_flushoptions_create(), &error);
        rocksdb_write(db, rocksdb_writeoptions_create(), batch, &error);
        check();
    }
    printf("%d\n", verify(db));
    rocksdb_close(db);
}
