/*
 * Script store -- script versions in memory that the supervisor shares
 * read-only with its workers. Versions are appended and never changed, so a
 * worker may read one while the next is written.
 */
#ifndef HOST_APP_IPC_SCRIPT_STORE_H
#define HOST_APP_IPC_SCRIPT_STORE_H

#include "base/buffer.h"
#include "base/digest.h"
#include "base/status.h"

#include <stdint.h>

/** The location and hash of one version. */
struct script_place {
    int64_t offset, length;
    char hash[DIGEST_LEN + 1];
};

/* Size of a place's text form, "OFFSET LENGTH HASH". */
#define SCRIPT_PLACE_TEXT_SIZE (2 * 21 + DIGEST_LEN + 1)

struct script_store {
    int write_fd; /* -1: none */
    int read_fd;  /* for workers; CLOEXEC */
    int64_t size;
};

#define SCRIPT_STORE_NONE ((struct script_store){-1, -1, 0})

enum status script_store_open(struct script_store *store,
                              struct diag *diag) MUST_CHECK;
void script_store_close(struct script_store *store);

/** Appends a version's bytes. The caller sets place->hash. */
enum status script_store_add(struct script_store *store, struct text bytes,
                             struct script_place *place,
                             struct diag *diag) MUST_CHECK;
/** Frees the memory of a version that will not be read again. */
void script_store_drop(struct script_store *store,
                       const struct script_place *place);

/** For workers: appends a version's bytes. INVALID if they are missing. */
enum status script_store_read(int fd, const struct script_place *place,
                              struct buffer *out, struct diag *diag) MUST_CHECK;

/** These functions convert a place to text, for an argument or a message, and
 * back. Reading returns INVALID for malformed text. */
void script_place_write(const struct script_place *place,
                        char out[SCRIPT_PLACE_TEXT_SIZE]);
enum status script_place_read(const char *text, struct script_place *place,
                              struct diag *diag) MUST_CHECK;

#endif
