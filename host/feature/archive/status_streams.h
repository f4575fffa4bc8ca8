/*
 * Status streams -- counts closed and archived streams.
 */
#ifndef HOST_FEATURE_ARCHIVE_STATUS_STREAMS_H
#define HOST_FEATURE_ARCHIVE_STATUS_STREAMS_H

#include "app/status/status_part.h"

/** The closed streams of an aggregate type. */
struct status_streams {
    const char *aggregate;
    int64_t closed; /* not archived */
    int64_t archived;
};

struct status_archive {
    const char *file, *state;
    int64_t streams;
};

struct status_closed {
    struct status_report *report;   /* only during the read */
    struct status_streams *streams; /* by aggregate type */
    size_t nstreams;
    struct status_archive *archives; /* oldest first */
    size_t narchives;
};

extern const struct status_part status_streams_part;

#endif
