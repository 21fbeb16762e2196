// Preloaded into the binary, so that the product needs no test hook.
//   CLOCK_OFFSET: a symbolic link whose target is the wall clock's offset in seconds.
//   KILL_AT: the process gets SIGKILL just before its n-th call that changes a file.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define REAL(name) \
    static typeof(&name) _Atomic real; \
    if (!real) real = dlsym(RTLD_NEXT, #name)

int clock_gettime(clockid_t clock, struct timespec *time) {
    REAL(clock_gettime);
    int result = real(clock, time), saved = errno;
    char offset[16] = "", *link = clock == CLOCK_REALTIME ? getenv("CLOCK_OFFSET") : NULL;
    if (link && readlink(link, offset, sizeof offset - 1) > 0) time->tv_sec += atoi(offset);
    errno = saved;
    return result;
}

static void step(const char *call, const char *path) {
    static atomic_int count, tree_calls;
    const char *limit = getenv("KILL_AT");
    // Building a state tree repeats the same few steps a thousand times.
    if (!limit || (strstr(path, "/tree/") && tree_calls++ % 61) || ++count != atoi(limit)) return;
    fprintf(stderr, "killed before %s %s\n", call, path);
    raise(SIGKILL);
}

// Skips standard streams, sockets and event descriptors.
static void step_on(const char *call, int file) {
    if (file <= 2 || !getenv("KILL_AT")) return;
    char link[32], path[1024] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    if (readlink(link, path, sizeof path - 1) > 0 && *path == '/') step(call, path);
}

#define HOOK(type, name, parameters, arguments, step, subject) \
    type name parameters { \
        REAL(name); \
        step(#name, subject); \
        return real arguments; \
    }

// Creating a file is not a step of its own: a kill before its first write or sync leaves it empty.
HOOK(int, mkdir, (const char *path, mode_t mode), (path, mode), step, path)
HOOK(int, rmdir, (const char *path), (path), step, path)
HOOK(int, unlink, (const char *path), (path), step, path)
HOOK(int, remove, (const char *path), (path), step, path)
HOOK(int, rename, (const char *from, const char *to), (from, to), step, to)
HOOK(int, link, (const char *from, const char *to), (from, to), step, to)
HOOK(int, fsync, (int file), (file), step_on, file)
HOOK(int, fdatasync, (int file), (file), step_on, file)
HOOK(int, ftruncate, (int file, off_t size), (file, size), step_on, file)
HOOK(ssize_t, write, (int file, const void *data, size_t size), (file, data, size), step_on, file)
HOOK(ssize_t, pwrite, (int file, const void *data, size_t size, off_t at), (file, data, size, at),
     step_on, file)
HOOK(ssize_t, sendfile, (int to, int from, off_t *at, size_t size), (to, from, at, size),
     step_on, to)
