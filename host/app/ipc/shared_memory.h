/*
 * Shared memory -- anonymous pages that the supervisor shares with its workers.
 * Their size is sealed, so a worker cannot truncate pages that the supervisor
 * uses.
 */
#ifndef HOST_APP_IPC_SHARED_MEMORY_H
#define HOST_APP_IPC_SHARED_MEMORY_H

#include "base/buffer.h"
#include "base/status.h"
#include "base/text.h"

#include <stdbool.h>
#include <stddef.h>

struct shared_memory {
    int fd; /* CLOEXEC; -1: none */
    void *at;
    size_t size;
};

#define SHARED_MEMORY_NONE ((struct shared_memory){.fd = -1})

/** Creates zeroed pages. With `writable`, other holders of `fd` may write
 * too. */
enum status shared_memory_make(const char *name, size_t size, bool writable,
                               struct shared_memory *memory,
                               struct diag *diag) MUST_CHECK;
/** Maps memory that another process created with shared_memory_make, and takes
 * ownership of `fd`. INVALID if `fd` is not such memory or has another size. */
enum status shared_memory_open(int fd, size_t size, bool writable,
                               struct shared_memory *memory,
                               struct diag *diag) MUST_CHECK;
/** Creates read-only pages that hold these bytes. */
enum status shared_memory_of(const char *name, struct text bytes,
                             struct shared_memory *memory,
                             struct diag *diag) MUST_CHECK;
/** Appends the bytes stored by shared_memory_of, and takes ownership of `fd`.
 * INVALID if it is not such memory or exceeds `limit`. */
enum status shared_memory_read(int fd, size_t limit, struct buffer *bytes,
                               struct diag *diag) MUST_CHECK;
void shared_memory_close(struct shared_memory *memory);

#endif
