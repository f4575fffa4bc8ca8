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

static enum status set(struct db *db, struct consumer_row *row, int64_t sum,
                       struct diag *diag)
{
    const char *stored = row->fingerprint;
    struct buffer text = BUFFER_EMPTY;

    if (strchr(stored, ';') != NULL)
        buffer_append(&text, stored, (size_t)(strrchr(stored, ',') - stored));
    else
        buffer_printf(&text, "%s" NO_HALF, stored);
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

static struct text without_positions(struct text stored)
{
    if (code_note_is_set(stored))
        while (stored.data[stored.len - 1] != '+')
            stored.len--;
    return stored;
}

bool code_note_is_same(struct text a, struct text b)
{
    return text_equal(without_positions(a), without_positions(b));
}

enum status code_note_deploy(struct db *db, struct consumer_row *row,
                             const struct fingerprint *declared,
                             struct diag *diag)
{
    const char *last = strrchr(row->fingerprint, ',');
    const struct db_value id = db_string(row->id);
    enum fingerprint_verdict verdict = registry_verdict(row, declared);
    bool marked = code_note_is_set(registry_fingerprint(row)), found;
    int64_t sum = 0;
    enum status status;

    if (marked ? verdict != FINGERPRINT_EQUAL : !is_other_code(verdict))
        return STATUS_OK;
    status = db_query_int64(db, SQL(CHECKPOINT_SUM, id), &sum, &found, diag);
    if (status != STATUS_OK || (marked && strtoll(last + 1, NULL, 10) != sum))
        return status;
    return marked ? code_note_clear(db, row, diag) : set(db, row, sum, diag);
}
