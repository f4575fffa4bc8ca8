/*
 * Archive -- moves closed streams to a file and back; see
 * docs/reference/rules/data.md. Every step can be repeated after a crash, and
 * an event is deleted only after its file is durable, verified and recorded.
 */
#ifndef HOST_FEATURE_ARCHIVE_ARCHIVE_H
#define HOST_FEATURE_ARCHIVE_ARCHIVE_H

#include "app/application.h"

#include <signal.h>

struct archive_order {
    const char *path;
    int64_t age_us;        /* archive the streams that were closed earlier */
    const char *aggregate; /* only this type; may be NULL */
    bool dry_run;
    bool force; /* restore although a consumer is replaying */
    const volatile sig_atomic_t *stop; /* may be NULL */
    /* Counts events; `total` is 0 while it is unknown. May be NULL. */
    void (*progress)(void *arg, int64_t done, int64_t total);
    void *arg;
};

/** The events of one type in a file. */
struct archive_type {
    struct text aggregate_type, event_type;
    int64_t events, deleted;
    bool tagged; /* its tags keep it in the store */
};

/** The closed streams that are left out, by their first reason. */
struct archive_waiting {
    int64_t recent, unread, undelivered, commands;
    int64_t continued; /* the stream has events after its closing */
    int64_t name; /* they qualify, but the file is that of an earlier run */
    const char *slowest; /* the subscriber that causes `unread`, or NULL */
};

/** Set `arena`, which holds the report's data, and zero the rest. */
struct archive_report {
    struct arena *arena;
    const char *path; /* absolute */
    bool changed;
    int64_t streams, events, deleted;
    int64_t first_position, last_position;
    struct archive_type *types;
    size_t ntypes;
    struct archive_waiting waiting;
    const char *finished; /* the file of an interrupted run, or NULL */
    int64_t erased;       /* restored events that an erasure has changed */
    int64_t altered;      /* restored events that only the file had erased */
    int64_t skipped;      /* streams of the file that are not archived here */
    struct text *incomplete; /* the consumers that `force` has marked */
    size_t nincomplete;
};

/** Needs the scripts. REFUSED leaves all events in place. After any other
 * failure, the same order continues the work. */
enum status archive_run(struct application *app,
                        const struct archive_order *order,
                        struct archive_report *report,
                        struct diag *diag) MUST_CHECK;

/** Like archive_run. The file may be any one of this store that has archived
 * streams. A dry run only verifies it. */
enum status archive_restore(struct application *app,
                            const struct archive_order *order,
                            struct archive_report *report,
                            struct diag *diag) MUST_CHECK;

#endif
