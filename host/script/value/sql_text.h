/*
 * SQL text -- caches the scripts' statements with `?` rewritten for the
 * dialect. A statement's address is stable until the batch ends.
 */
#ifndef HOST_SCRIPT_VALUE_SQL_TEXT_H
#define HOST_SCRIPT_VALUE_SQL_TEXT_H

#include "base/map.h"
#include "base/status.h"
#include "driver/db/db.h"

/** The declarations whose tables a statement names. */
struct sql_text_reads {
    bool known;
    size_t *indexes; /* from mem_grow */
    size_t count;
};

struct sql_text {
    struct db_sql sql;            /* its text ends with NUL */
    struct sql_text_reads *reads; /* mutable; it points to `own_reads` */
    struct sql_text_reads own_reads;
    size_t parameters;
    uint64_t call; /* the last call that used it */
};

struct sql_texts {
    struct sql_text **items;
    size_t count, capacity;
    struct map index; /* original text -> index in items */
    uint64_t call;    /* the number of the running handler call */
    size_t used; /* grows by a text's length at its first use in each call */
};

/**
 * Finds or creates the statement for a text. INVALID for an unterminated string
 * or comment.
 */
enum status sql_text_find(struct sql_texts *texts, struct text text,
                          const char *dialect, const struct sql_text **found,
                          struct diag *diag) MUST_CHECK;

/**
 * Empties the cache if it is large, since a script that pastes values into SQL
 * creates endless new texts. Call it between batches.
 */
void sql_text_trim(struct sql_texts *texts);
void sql_text_free(struct sql_texts *texts);

#endif
