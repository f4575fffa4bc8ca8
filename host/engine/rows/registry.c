#include "engine/rows/registry.h"

#include "sql_statements.h"

#include <assert.h>

/* The columns of a stored fingerprint, in the order of the statements. */
enum {
    COLUMN_OLD = FINGERPRINT_PARTS,
    COLUMN_FORMER,
    COLUMN_NOTE = COLUMN_FORMER + FINGERPRINT_PARTS,
    COLUMNS,
};

static const char *const state_words[] = {
    [CONSUMER_RUNNING] = "RUNNING",
    [CONSUMER_PAUSED] = "PAUSED",
    [CONSUMER_HALTED] = "HALTED",
    [CONSUMER_REBUILDING] = "REBUILDING",
};

static const char *const reason_words[] = {
    [HALT_NONE] = "",
    [HALT_MISSING_HISTORY] = "MISSING_HISTORY",
    [HALT_APPLY_ERROR] = "APPLY_ERROR",
    [HALT_DECLARATION_CHANGED] = "DECLARATION_CHANGED",
};

const char *consumer_state_word(enum consumer_state state)
{
    return state_words[state];
}

const char *halt_reason_word(enum halt_reason reason)
{
    return reason_words[reason];
}

/* Returns the index of `word` in `words`, or -1. */
static int word_index(struct text word, const char *const *words, int count)
{
    for (int i = 0; i < count; i++)
        if (text_equal(word, text_of(words[i])))
            return i;
    return -1;
}

enum status consumer_state_parse(struct text state, struct text reason,
                                 enum consumer_state *state_out,
                                 enum halt_reason *reason_out,
                                 struct diag *diag)
{
    int s = state.data == NULL ? CONSUMER_RUNNING
                               : word_index(state, state_words, 4);
    int r = reason.data == NULL ? HALT_NONE
                                : word_index(reason, reason_words, 4);

    if (s < 0 || r < 0)
        return diag_set(diag, STATUS_PERMANENT,
                        "its row holds state '" TEXT_FORMAT
                        "' and halt reason '" TEXT_FORMAT
                        "', which this version does not know",
                        TEXT_ARGS(state), TEXT_ARGS(reason));
    *state_out = (enum consumer_state)s;
    *reason_out = (enum halt_reason)r;
    return STATUS_OK;
}

/* Columns: id, state, halt_reason, epoch, state_since. */
static enum status row_take(struct db_rows *rows, struct consumer_row *row,
                            struct diag *diag)
{
    struct text id = db_get_text(rows, 0);

    if (id.len != UUID_TEXT_LEN)
        return diag_set(diag, STATUS_PERMANENT,
                        "a consumer's id '" TEXT_FORMAT "' is not a UUID",
                        TEXT_ARGS(id));
    row->exists = true;
    memcpy(row->id, id.data, UUID_TEXT_LEN);
    row->id[UUID_TEXT_LEN] = '\0';
    row->epoch = db_is_null(rows, 3) ? 0 : db_get_int64(rows, 3);
    row->state_since = db_get_timestamp(rows, 4);
    return consumer_state_parse(
        db_is_null(rows, 1) ? TEXT_NONE : db_get_text(rows, 1),
        db_is_null(rows, 2) ? TEXT_NONE : db_get_text(rows, 2), &row->state,
        &row->halt_reason, diag);
}

/* A value that is too long was edited by hand, and must match nothing. */
static void word_take(struct db_rows *rows, size_t column, char *out,
                      size_t size)
{
    const struct text word = db_is_null(rows, column)
                                 ? TEXT_LITERAL("")
                                 : db_get_text(rows, column);

    text_clean(word.len < size ? word : TEXT_LITERAL("?"), out, size);
}

struct stored_fingerprint registry_take_digests(struct db_rows *row,
                                                size_t column)
{
    struct stored_fingerprint f = {
        .old_digests = db_get_bool(row, column + COLUMN_OLD)};

    for (size_t p = 0; p < FINGERPRINT_PARTS; p++)
        word_take(row, column + p, f.part[p], sizeof(f.part[p]));
    return f;
}

struct stored_fingerprint registry_take_fingerprint(struct db_rows *row,
                                                    size_t column)
{
    struct stored_fingerprint f = registry_take_digests(row, column);

    for (size_t p = 0; p < FINGERPRINT_PARTS; p++)
        word_take(row, column + COLUMN_FORMER + p, f.former[p],
                  sizeof(f.former[p]));
    f.has_note = !db_is_null(row, column + COLUMN_NOTE);
    f.note = f.has_note ? db_get_int64(row, column + COLUMN_NOTE) : 0;
    return f;
}

enum status registry_read(struct db *db, const struct consumer_name *name,
                          struct consumer_row *row, struct diag *diag)
{
    const struct db_value params[] = {db_string(name->type),
                                      db_string(name->name)};
    struct db_rows *rows;
    bool more = false;
    enum status status;

    *row = (struct consumer_row){.exists = false};
    status = db_query(db, DB_BIND_ALL(SQL_CONSUMER_READ, params), &rows, diag);
    if (status != STATUS_OK)
        return status;
    status = db_next(rows, &more, diag);
    if (status == STATUS_OK && more) {
        status = row_take(rows, row, diag);
        word_take(rows, 5, row->saga_table, sizeof(row->saga_table));
        row->fingerprint = registry_take_fingerprint(rows, 6);
        if (status == STATUS_OK)
            status = db_next(rows, &more, diag); /* surfaces late errors */
        if (status ==
            STATUS_PERMANENT) /* the row may have been edited by hand */
            status = diag_wrap(diag, "%s '%s'", name->type, name->name);
    }
    db_rows_close(rows);
    return status;
}

enum status registry_states(struct db *db, const char *application,
                            registry_row_fn fn, void *arg, struct diag *diag)
{
    struct db_rows *rows;
    bool more = false;
    enum status status = application != NULL
                             ? db_query(
                                   db,
                                   SQL(CONSUMER_POLL, db_string(application)),
                                   &rows, diag)
                             : db_query(db, SQL(CONSUMER_STATES), &rows, diag);

    if (status != STATUS_OK)
        return status;
    while ((status = db_next(rows, &more, diag)) == STATUS_OK && more) {
        struct consumer_row row = {.exists = true};

        status = row_take(rows, &row, diag);
        if (status != STATUS_OK)
            break;
        fn(arg, &row);
    }
    db_rows_close(rows);
    return status;
}

enum status registry_subscribe(struct db *db, const struct consumer_name *name,
                               const char *source, int partitions,
                               struct uuid_source *ids, int64_t now_us,
                               struct consumer_row *row, struct diag *diag)
{
    enum status status = registry_read(db, name, row, diag);

    if (status != STATUS_OK)
        return status;
    if (!row->exists) {
        const struct db_value params[] = {
            db_uuid(uuid_v7(ids, now_us)), db_string(name->type),
            db_string(name->name), db_timestamp(now_us)};

        status = db_execute(db, DB_BIND_ALL(SQL_CONSUMER_INSERT, params), NULL,
                            diag);
        if (status == STATUS_OK)
            status = registry_read(db, name, row, diag);
        if (status != STATUS_OK)
            return status;
        if (!row->exists)
            return diag_set(diag, STATUS_REFUSED,
                            "the database cannot distinguish the %s '%s' from "
                            "another consumer's name: give it a name that "
                            "differs in more than case or accents",
                            name->type, name->name);
    }
    const struct db_value params[] = {db_string(row->id), db_string(source),
                                      db_integer(partitions)};

    return db_execute(db, DB_BIND_ALL(SQL_CHECKPOINT_INSERT, params), NULL,
                      diag);
}

enum status registry_set_state(struct db *db, const struct consumer_row *row,
                               enum consumer_state state,
                               enum halt_reason reason, int64_t now_us,
                               struct diag *diag)
{
    const struct db_value params[] = {
        db_string(row->id),
        state == CONSUMER_RUNNING ? db_null() : db_string(state_words[state]),
        reason == HALT_NONE ? db_null() : db_string(reason_words[reason]),
        db_timestamp(now_us)};

    assert((state == CONSUMER_HALTED) == (reason != HALT_NONE));
    return db_queue(db, DB_BIND_ALL(SQL_CONSUMER_SET_STATE, params), 1, -1,
                    diag);
}

enum fingerprint_verdict registry_verdict(const struct consumer_row *row,
                                          const struct fingerprint *declared)
{
    return fingerprint_compare(&row->fingerprint, declared).verdict;
}

static void bind(const struct stored_fingerprint *f, struct db_value *values)
{
    for (size_t p = 0; p < FINGERPRINT_PARTS; p++) {
        values[p] = db_string(f->part[p][0] != '\0' ? f->part[p] : NULL);
        values[COLUMN_FORMER + p] = db_string(
            f->former[p][0] != '\0' ? f->former[p] : NULL);
    }
    values[COLUMN_OLD] = db_boolean(f->old_digests);
    values[COLUMN_NOTE] = f->has_note ? db_integer(f->note) : db_null();
}

enum status registry_fingerprint_set(struct db *db, struct consumer_row *row,
                                     const struct stored_fingerprint *next,
                                     struct diag *diag)
{
    const struct stored_fingerprint *now = &row->fingerprint;
    struct db_value params[1 + 2 * COLUMNS] = {db_string(row->id)};
    enum status status;

    if (fingerprint_same_digests(now, next) &&
        now->old_digests == next->old_digests &&
        now->has_note == next->has_note && now->note == next->note)
        return STATUS_OK;
    bind(next, params + 1);
    bind(now, params + 1 + COLUMNS);
    status = db_queue(db, DB_BIND_ALL(SQL_CONSUMER_SET_FINGERPRINT, params), 1,
                      -1, diag);
    if (status == STATUS_OK)
        row->fingerprint = *next;
    return status;
}

enum status registry_fingerprint_accept(struct db *db, struct consumer_row *row,
                                        const struct fingerprint *declared,
                                        struct diag *diag)
{
    struct stored_fingerprint next = row->fingerprint;

    fingerprint_accept(&next, declared);
    return registry_fingerprint_set(db, row, &next, diag);
}

enum status registry_fingerprint_rebuild(struct db *db,
                                         struct consumer_row *row,
                                         const struct fingerprint *declared,
                                         struct diag *diag)
{
    struct stored_fingerprint next = row->fingerprint;

    fingerprint_rebuild(&next, declared);
    return registry_fingerprint_set(db, row, &next, diag);
}

enum status registry_rebuilt(struct db *db, const struct consumer_row *row,
                             int64_t epoch, int64_t now_us, struct diag *diag)
{
    return db_queue(db,
                    SQL(CONSUMER_REBUILT, db_string(row->id), db_integer(epoch),
                        db_timestamp(now_us)),
                    1, -1, diag);
}
