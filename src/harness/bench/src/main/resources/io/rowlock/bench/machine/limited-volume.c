// An LD_PRELOAD library that limits a process to the write throughput of a cloud volume. A write only adds to its file's unsynced bytes.
// A sync waits until the volume has had time for those bytes, and so does a writer once the page cache is full.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdatomic.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define NANOS_PER_BYTE 8 // 125 MB/s
#define PAGE_BYTES 4096
#define PAGE_CACHE_BYTES (512LL << 20)
// Syncs of several threads take turns with requests of this size.
#define REQUEST_BYTES (256LL << 10)
// The volume can make up for this much idle time, such as that of the real sync.
#define CREDIT_NANOS 10000000LL
#define FILE_SLOTS 1000003

static atomic_llong unsynced[FILE_SLOTS], total_unsynced, busy_until;

static atomic_llong *unsynced_of(int fd) {
    struct stat status;
    return fstat(fd, &status) == 0 && S_ISREG(status.st_mode) ? &unsynced[status.st_ino % FILE_SLOTS] : NULL;
}

static void wait_for_volume(long long bytes) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    long long earliest = time.tv_sec * 1000000000LL + time.tv_nsec - CREDIT_NANOS;
    long long before = busy_until, end;
    do {
        end = (before > earliest ? before : earliest) + bytes * NANOS_PER_BYTE;
    } while (!atomic_compare_exchange_weak(&busy_until, &before, end));
    time.tv_sec = end / 1000000000LL;
    time.tv_nsec = end % 1000000000LL;
    while (clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &time, NULL) == EINTR) {
    }
}

static void write_back(long long bytes) {
    for (long long left = (bytes + PAGE_BYTES - 1) & -PAGE_BYTES; left > 0; left -= REQUEST_BYTES) {
        wait_for_volume(left < REQUEST_BYTES ? left : REQUEST_BYTES);
    }
}

static void count_write(int fd, long long bytes) {
    atomic_llong *file = unsynced_of(fd);
    if (file && total_unsynced >= PAGE_CACHE_BYTES) {
        wait_for_volume(bytes);
    } else if (file) {
        *file += bytes;
        total_unsynced += bytes;
    }
}

#define WRITE(name, parameters, arguments)         \
    ssize_t name parameters {                      \
        static ssize_t(*real) parameters;          \
        if (!real) real = dlsym(RTLD_NEXT, #name); \
        ssize_t result = real arguments;           \
        if (result > 0) count_write(fd, result);   \
        return result;                             \
    }

WRITE(write, (int fd, const void *data, size_t n), (fd, data, n))
WRITE(pwrite64, (int fd, const void *data, size_t n, off64_t at), (fd, data, n, at))
WRITE(writev, (int fd, const struct iovec *parts, int n), (fd, parts, n))

#define SYNC(name)                                             \
    int name(int fd) {                                         \
        static int (*real)(int);                               \
        if (!real) real = dlsym(RTLD_NEXT, #name);             \
        atomic_llong *file = unsynced_of(fd);                  \
        long long bytes = file ? atomic_exchange(file, 0) : 0; \
        write_back(bytes);                                     \
        total_unsynced -= bytes;                               \
        return real(fd);                                       \
    }

SYNC(fsync)
SYNC(fdatasync)
