/*
 * Outbox list -- the operator's view of staged messages. This module never
 * begins or commits.
 */
#ifndef HOST_FEATURE_OUTBOX_OUTBOX_LIST_H
#define HOST_FEATURE_OUTBOX_OUTBOX_LIST_H

#include "base/arena.h"
#include "driver/db/db.h"
#include "driver/db/search.h"

/** A row must match every field that is set. */
struct outbox_filter {
    const char *route;  /* NULL: any */
    const char *status; /* pending, processing, published, parked; NULL: any */
    const char *type;
    const char *id;   /* row id or event id, in lower case */
    const char *from; /* list this foreign outbox instead of OUTBOX */
    const char *row;  /* the id of a row in the foreign outbox */
    const char *key;
    /* matches text in the key, type and error, and the staging time */
    struct search search;
    const char *after; /* a list starts after this id */
    /* a list of delayed messages starts after this due time */
    int64_t after_due;
};

#define OUTBOX_FILTER_PARAMS (5 + SEARCH_PARAMS)

/** Fills the leading parameters of the statements on OUTBOX; the last one is
 * the status. */
void outbox_filter_bind(const struct outbox_filter *filter,
                        struct db_value params[OUTBOX_FILTER_PARAMS]);

/** A string is NULL if its column is NULL. */
struct outbox_row {
    const char *id;
    const char *route;
    const char *event_id;
    const char *type;
    const char *tenant_id;
    const char *execution_id;
    const char *correlation_id;
    const char *causation_id;
    const char *ordering_key;
    const char *metadata; /* JSON */
    const char *payload;  /* JSON; NULL unless asked for */
    const char *status;
    int64_t attempts;
    const char *last_error;
    int64_t occurred_at;
    int64_t created_at;
    int64_t available_at;
    int64_t published_at; /* 0: not published */
};

struct outbox_rows {
    struct outbox_row *items;
    size_t count;
    bool more; /* more rows follow */
};

/** Copies a row with the columns of outbox_list.sql into `arena`. */
struct outbox_row outbox_list_row(struct db_rows *row, struct arena *arena);

/** Reads the first `limit` rows in the order of staging, into `arena`. */
enum status outbox_list(struct db *db, const struct outbox_filter *filter,
                        size_t limit, bool payloads, struct arena *arena,
                        struct outbox_rows *rows, struct diag *diag) MUST_CHECK;

/** Appends delayed messages (outbox_delay.h) by due time, until `rows` has
 * `limit` of them. Their status is "scheduled". */
enum status outbox_list_delayed(struct db *db,
                                const struct outbox_filter *filter,
                                size_t limit, bool payloads,
                                struct arena *arena, struct outbox_rows *rows,
                                struct diag *diag) MUST_CHECK;

/** Counts the matching rows, ignoring filter->after. `delayed` counts the
 * delayed messages instead. */
enum status outbox_list_total(struct db *db, const struct outbox_filter *filter,
                              bool delayed, int64_t *total,
                              struct diag *diag) MUST_CHECK;

/** The unsent messages of one publisher. */
struct outbox_pending {
    const char *route;
    int64_t count; /* number of pending messages */
    int64_t processing, parked, scheduled;
    /* When the oldest unsent message was staged; 0: unknown. */
    int64_t oldest_at;
    bool paused;
    const char *error; /* cause of an outage or an automatic pause, or NULL */
};

/** Reads the three message counts and `oldest_at` from the row, beginning at
 * `column`. */
struct outbox_pending outbox_list_counts(struct db_rows *row, size_t column);

/** Reads the publishers that have unsent messages, by name, into `arena`. */
enum status outbox_list_pending(struct db *db, struct arena *arena,
                                struct outbox_pending **items, size_t *count,
                                struct diag *diag) MUST_CHECK;

#endif
