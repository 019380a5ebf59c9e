// Touches argv[1] MiB and frees all but one page of each MiB. Then prints a line and waits until its input closes.
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#define MIB (1024L * 1024)

int main(int argc, char **argv) {
    long bytes = atol(argv[1]) * MIB;
    long page = sysconf(_SC_PAGESIZE);
    char *memory = mmap(NULL, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (memory == MAP_FAILED) {
        perror("mmap");
        return 1;
    }
    // A kernel without huge pages rejects this call, and does not need it.
    madvise(memory, bytes, MADV_NOHUGEPAGE);
    for (long at = 0; at < bytes; at += page) {
        memory[at] = 1;
    }
    for (long at = 0; at < bytes; at += MIB) {
        if (madvise(memory + at + page, MIB - page, MADV_DONTNEED)) {
            perror("madvise");
            return 1;
        }
    }
    puts("ready");
    fflush(stdout);
    getchar();
    return 0;
}
