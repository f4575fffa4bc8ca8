#include "engine/rows/code_note.h"

#include "sql_statements.h"

static enum status store(struct db *db, struct consumer_row *row, bool has_note,
                         int64_t sum, struct diag *diag)
{
    struct stored_fingerprint next = row->fingerprint;

    next.has_note = has_note;
    next.note = sum;
    return registry_fingerprint_set(db, row, &next, diag);
}

enum status code_note_clear(struct db *db, struct consumer_row *row,
                            struct diag *diag)
{
    return store(db, row, false, 0, diag);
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
    return store(db, row, true, 0, diag);
}

bool code_note_is_same(const struct consumer_row *before,
                       const struct consumer_row *now)
{
    return fingerprint_same_digests(&before->fingerprint, &now->fingerprint) &&
           (now->fingerprint.has_note || !before->fingerprint.has_note);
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

    if (row->fingerprint.has_note ||
        !is_other_code(registry_verdict(row, declared)))
        return STATUS_OK;
    status = read_sum(db, row, &sum, diag);
    return status == STATUS_OK ? store(db, row, true, sum, diag) : status;
}

enum status code_note_is_unused(struct db *db, const struct consumer_row *row,
                                const struct fingerprint *declared,
                                bool *unused, struct diag *diag)
{
    int64_t sum;
    enum status status;

    *unused = false;
    if (!row->fingerprint.has_note ||
        registry_verdict(row, declared) != FINGERPRINT_EQUAL)
        return STATUS_OK;
    status = read_sum(db, row, &sum, diag);
    *unused = status == STATUS_OK && row->fingerprint.note == sum;
    return status;
}
