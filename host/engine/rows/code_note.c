#include "engine/rows/code_note.h"

#include "sql_statements.h"

#include <stdio.h>
#include <stdlib.h>

bool code_note_is_set(struct text stored)
{
    const char *comma = stored.data != NULL
                            ? memrchr(stored.data, ',', stored.len)
                            : NULL;

    return comma != NULL && comma + 1 < text_end(stored) && comma[1] == '+';
}

/* Queues `text` as the stored fingerprint, and frees the buffer. */
static enum status store(struct db *db, struct consumer_row *row,
                         struct buffer *text, struct diag *diag)
{
    enum status status = db_queue(
        db,
        SQL(CONSUMER_SET_FINGERPRINT, db_string(row->id),
            db_text_value(buffer_text(text)), db_string(row->fingerprint)),
        1, -1, diag);

    if (status == STATUS_OK)
        (void)snprintf(row->fingerprint, sizeof(row->fingerprint), TEXT_FORMAT,
                       TEXT_ARGS(buffer_text(text)));
    buffer_free(text);
    return status;
}

/* Placeholder for the fingerprint's second half, used when that half exists
 * only to hold the note. */
#define NO_HALF ";-,-,-"

enum status code_note_clear(struct db *db, struct consumer_row *row,
                            struct diag *diag)
{
    const char *stored = row->fingerprint, *half = strstr(stored, NO_HALF);
    struct buffer text = BUFFER_EMPTY;

    if (!code_note_is_set(registry_fingerprint(row)))
        return STATUS_OK;
    buffer_append(
        &text, stored,
        (size_t)((half != NULL ? half : strrchr(stored, ',')) - stored));
    buffer_append_string(&text, half != NULL ? "" : ",-");
    return store(db, row, &text, diag);
}

/* Appends the part of a stored fingerprint that precedes its note. */
static void append_stem(struct buffer *text, const char *stored)
{
    if (strchr(stored, ';') != NULL)
        buffer_append(text, stored, (size_t)(strrchr(stored, ',') - stored));
    else
        buffer_printf(text, "%s" NO_HALF, stored);
}

static enum status set(struct db *db, struct consumer_row *row, int64_t sum,
                       struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;

    append_stem(&text, row->fingerprint);
    buffer_printf(&text, ",+%lld", (long long)sum);
    return store(db, row, &text, diag);
}

static bool is_other_code(enum fingerprint_verdict verdict)
{
    return verdict == FINGERPRINT_OLDER_CODE ||
           verdict == FINGERPRINT_REBUILD_DUE;
}

/* A note with the checkpoint sum 0 is permanent, because it never matches the
 * checkpoints of a projection that has data. */
enum status code_note_keep(struct db *db, struct consumer_row *row,
                           const struct fingerprint *declared,
                           struct diag *diag)
{
    if (!is_other_code(registry_verdict(row, declared)))
        return STATUS_OK;
    return set(db, row, 0, diag);
}

bool code_note_is_same(const struct consumer_row *before,
                       const struct consumer_row *now)
{
    struct buffer a = BUFFER_EMPTY, b = BUFFER_EMPTY;
    bool same;

    if (!code_note_is_set(registry_fingerprint(now)))
        return strcmp(before->fingerprint, now->fingerprint) == 0;
    append_stem(&a, before->fingerprint);
    append_stem(&b, now->fingerprint);
    same = text_equal(buffer_text(&a), buffer_text(&b));
    buffer_free(&a);
    buffer_free(&b);
    return same;
}

static enum status read_sum(struct db *db, const struct consumer_row *row,
                            int64_t *sum, struct diag *diag)
{
    const struct text id = {row->id, strlen(row->id)};
    bool found;

    *sum = 0;
    return db_query_int64(db, SQL(CHECKPOINT_SUM, db_text_value(id)), sum,
                          &found, diag);
}

enum status code_note_deploy(struct db *db, struct consumer_row *row,
                             const struct fingerprint *declared,
                             struct diag *diag)
{
    int64_t sum;
    enum status status;

    if (code_note_is_set(registry_fingerprint(row)) ||
        !is_other_code(registry_verdict(row, declared)))
        return STATUS_OK;
    status = read_sum(db, row, &sum, diag);
    return status == STATUS_OK ? set(db, row, sum, diag) : status;
}

enum status code_note_is_unused(struct db *db, const struct consumer_row *row,
                                const struct fingerprint *declared,
                                bool *unused, struct diag *diag)
{
    int64_t sum;
    enum status status;

    *unused = false;
    if (!code_note_is_set(registry_fingerprint(row)) ||
        registry_verdict(row, declared) != FINGERPRINT_EQUAL)
        return STATUS_OK;
    status = read_sum(db, row, &sum, diag);
    *unused = status == STATUS_OK &&
              strtoll(strrchr(row->fingerprint, ',') + 1, NULL, 10) == sum;
    return status;
}
