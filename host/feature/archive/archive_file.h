/*
 * Archive file -- writes and reads the format of docs/reference/rules/data.md.
 * It knows no database, and holds one event at a time.
 */
#ifndef HOST_FEATURE_ARCHIVE_ARCHIVE_FILE_H
#define HOST_FEATURE_ARCHIVE_ARCHIVE_FILE_H

#include "base/buffer.h"
#include "store/topic/message.h"

#include <sodium.h>
#include <stdio.h>

#define ARCHIVE_FILE_DIGEST_LEN 64

struct archive_header {
    struct uuid id;
    int64_t store; /* when the store's schema was installed */
};

struct archive_trailer {
    int64_t events;
    char digest[ARCHIVE_FILE_DIGEST_LEN + 1]; /* SHA-256 of all earlier bytes */
};

/** Set `stream` and `path`, which are borrowed, and zero the rest. */
struct archive_file {
    FILE *stream;
    const char *path;
    struct archive_header header;
    /* `events` counts up. The digest is "" until the end. */
    struct archive_trailer trailer;
    crypto_hash_sha256_state hash;
    int64_t offset;
    struct buffer record;
};

void archive_file_free(struct archive_file *file);

/* The writing functions return FAILED with the system's reason. */
enum status archive_file_write_header(struct archive_file *file,
                                      struct diag *diag) MUST_CHECK;
/** An event that `stays` is not deleted from the store. */
enum status archive_file_write(struct archive_file *file,
                               const struct message *event, bool stays,
                               struct diag *diag) MUST_CHECK;
/** Also flushes the stream. */
enum status archive_file_write_trailer(struct archive_file *file,
                                       struct diag *diag) MUST_CHECK;

/* The reading functions return REFUSED for a damaged file, with the offset. */
/** Starts from the beginning of the stream. */
enum status archive_file_read_header(struct archive_file *file,
                                     struct diag *diag) MUST_CHECK;
/** *event is valid until the next call. *more is false after the trailer, which
 * has then been checked. */
enum status archive_file_read(struct archive_file *file, struct message *event,
                              bool *stays, bool *more,
                              struct diag *diag) MUST_CHECK;

#endif
