#include "engine/rows/shadow.h"

#include "engine/rows/hole.h"
#include "sql_statements.h"
#include "store/topic/models/read_model_switch.h"

static const char *const phase_words[] = {"NONE",    "BUILDING", "SWITCHING",
                                          "SYNCING", "KEPT",     "DROPPING"};

const char *shadow_phase_word(enum shadow_phase phase)
{
    return phase_words[phase];
}

size_t shadow_name_stem(const char *consumer)
{
    const char *at = strrchr(consumer, SHADOW_SUFFIX[0]);

    return at != NULL && strcmp(at, SHADOW_SUFFIX) == 0
               ? (size_t)(at - consumer)
               : 0;
}

static const char *string_at(struct shadow *s, struct db_rows *row, size_t i)
{
    return db_is_null(row, i) ? NULL
                              : arena_string(&s->arena, db_get_text(row, i));
}

static enum status take_record(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct shadow *s = arg;

    for (int i = SHADOW_BUILDING; i <= SHADOW_DROPPING; i++)
        if (text_equal(db_get_text(row, 0), text_of(phase_words[i])))
            s->phase = (enum shadow_phase)i;
    if (s->phase == SHADOW_NONE)
        return diag_set(
            diag, STATUS_PERMANENT,
            "the rebuild of '%s' has a phase that this version does not know",
            s->projection);
    s->live_table = string_at(s, row, 1);
    s->table = string_at(s, row, 2);
    s->incoming = string_at(s, row, 3);
    s->rollback = db_get_bool(row, 4);
    s->keep_us = db_get_int64(row, 5);
    s->since_us = db_get_timestamp(row, 6);
    s->synced_through = string_at(s, row, 7);
    s->error = string_at(s, row, 8);
    s->old_snapshots = string_at(s, row, 9);
    return STATUS_OK;
}

static enum status take_progress(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct shadow *s = arg;

    (void)diag;
    s->position = db_get_int64(row, 0);
    s->replay_through = db_get_int64(row, 1);
    s->behind = db_get_int64(row, 2);
    s->unapplied = db_get_int64(row, 3);
    return STATUS_OK;
}

static void clear(struct shadow *s)
{
    struct buffer name = BUFFER_EMPTY;

    arena_reset(&s->arena);
    *s = (struct shadow){.db = s->db,
                         .names = s->names,
                         .projection = s->projection,
                         .arena = s->arena};
    buffer_printf(&name, "%s" SHADOW_SUFFIX, s->projection);
    s->name = arena_string(&s->arena, buffer_text(&name));
    buffer_free(&name);
}

static enum status read_consumers(struct shadow *s, struct diag *diag)
{
    struct consumer_name name = {CONSUMER_TYPE_PROJECTION, s->projection};
    enum status status;

    clear(s);
    status = registry_read(s->db, &name, &s->live, diag);
    name.name = s->name;
    return status == STATUS_OK ? registry_read(s->db, &name, &s->row, diag)
                               : status;
}

static enum status read_rest(struct shadow *s, struct diag *diag)
{
    const struct db_value key = db_string(s->projection);
    const struct db_value ids[] = {db_string(s->row.id), db_string(s->live.id)};
    const struct db_value name[] = {db_string(CONSUMER_TYPE_PROJECTION),
                                    db_string(s->name)};
    bool found;
    enum status status = db_rows_each(s->db, SQL(SHADOW_READ, key), take_record,
                                      s, diag);

    if (status != STATUS_OK || !s->row.exists || !s->live.exists)
        return status;
    status = db_rows_each(s->db, DB_BIND_ALL(SQL_SHADOW_PROGRESS, ids),
                          take_progress, s, diag);
    if (status != STATUS_OK)
        return status;
    return db_query_int64(s->db, DB_BIND_ALL(SQL_CONSUMER_HOSTS, name),
                          &s->hosts, &found, diag);
}

enum status shadow_read(struct shadow *s, struct diag *diag)
{
    enum status status = read_consumers(s, diag);

    return status == STATUS_OK && s->row.exists ? read_rest(s, diag) : status;
}

enum status shadow_read_record(struct shadow *s, struct diag *diag)
{
    enum status status = read_consumers(s, diag);

    return status == STATUS_OK ? read_rest(s, diag) : status;
}

enum status shadow_lock(struct shadow *s, struct diag *diag)
{
    int64_t one;
    bool found;
    enum status status = db_query_int64(
        s->db, SQL(SHADOW_LOCK, db_string(s->projection)), &one, &found, diag);

    clear(s);
    if (status == STATUS_OK)
        status = read_model_switch_lock(s->db, s->projection, diag);
    if (status == STATUS_OK)
        status = read_model_switch_lock(s->db, s->name, diag);
    return status == STATUS_OK ? shadow_read_record(s, diag) : status;
}

void shadow_free(struct shadow *s)
{
    arena_free(&s->arena);
}

bool shadow_matches(const struct shadow *s, const struct fingerprint *declared)
{
    return registry_verdict(&s->row, declared) == FINGERPRINT_EQUAL;
}

bool shadow_awaits_snapshots(const struct shadow *s)
{
    return s->phase == SHADOW_BUILDING && s->old_snapshots != NULL &&
           s->old_snapshots[0] != '\0';
}

bool shadow_is_replayed(const struct shadow *s)
{
    return s->phase == SHADOW_BUILDING && s->live.exists && s->row.exists &&
           s->row.state == CONSUMER_RUNNING && s->replay_through == 0 &&
           s->unapplied == 0 && s->hosts > 0;
}

int64_t shadow_next_epoch(const struct shadow *s)
{
    return 1 + (s->live.epoch > s->row.epoch ? s->live.epoch : s->row.epoch);
}

enum status shadow_write(const struct shadow *s, struct diag *diag)
{
    static const struct db_column columns[] = {
        {"projection", DB_TEXT, DB_KEY},
        {"phase", DB_TEXT, DB_SET},
        {"live_table", DB_TEXT, DB_SET},
        {"shadow_table", DB_TEXT, DB_SET},
        {"incoming_table", DB_TEXT, DB_SET},
        {"is_rollback", DB_BOOL, DB_SET},
        {"keep_us", DB_INT64, DB_SET},
        {"phase_since", DB_TIMESTAMP, DB_SET},
        {"synced_through", DB_TEXT, DB_SET},
        {"last_error", DB_TEXT, DB_SET},
        {"old_snapshots", DB_TEXT, DB_SET},
    };
    const struct db_table table = {s->names->table[TABLE_REBUILDS], columns,
                                   sizeof(columns) / sizeof(*columns), DB_HOST};
    const struct db_value values[] = {
        db_string(s->projection),     db_string(phase_words[s->phase]),
        db_string(s->live_table),     db_string(s->table),
        db_string(s->incoming),       db_boolean(s->rollback),
        db_integer(s->keep_us),       db_timestamp(s->since_us),
        db_string(s->synced_through), db_string(s->error),
        db_string(s->old_snapshots),
    };
    enum status status = db_queue_bulk(s->db, DB_UPSERT, &table, values, 1, -1,
                                       diag);

    return status == STATUS_OK ? db_flush(s->db, NULL, diag) : status;
}

struct change {
    enum sql_statement statement;
    size_t nparams;
    const char *first, *second;
};

static enum status run_changes(const struct shadow *s,
                               const struct change *list, size_t count,
                               struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct db_value params[] = {db_string(list[i].first),
                                          db_string(list[i].second)};

        status = db_execute(
            s->db, DB_BIND_N(list[i].statement, params, list[i].nparams), NULL,
            diag);
    }
    return status;
}

enum status shadow_swap(const struct shadow *s, int64_t now_us,
                        struct diag *diag)
{
    const struct change renames[] = {
        /* Names must be unique, so use the id as a temporary name. */
        {SQL_CONSUMER_RENAME, 2, s->live.id, s->live.id},
        {SQL_CONSUMER_RENAME, 2, s->row.id, s->projection},
        {SQL_CONSUMER_RENAME, 2, s->live.id, s->name},
    };
    const struct consumer_row *rows[] = {&s->live, &s->row};
    enum status status = run_changes(s, renames, 3, diag);

    for (int i = 0; status == STATUS_OK && i < 2; i++) {
        status = registry_rebuilt(s->db, rows[i], shadow_next_epoch(s), now_us,
                                  diag);
        /* Only this halt shows a rollback that the source was restored. */
        if (status == STATUS_OK && rows[i]->halt_reason == HALT_MISSING_HISTORY)
            status = registry_set_state(s->db, rows[i], CONSUMER_HALTED,
                                        HALT_MISSING_HISTORY, now_us, diag);
        /* An operator's pause also applies to the new version. */
        else if (status == STATUS_OK &&
                 (rows[i] == &s->live || s->live.state == CONSUMER_PAUSED))
            status = registry_set_state(s->db, rows[i], CONSUMER_PAUSED,
                                        HALT_NONE, now_us, diag);
    }
    return status;
}

enum status shadow_delete(const struct shadow *s, struct diag *diag)
{
    const struct change deletes[] = {
        {SQL_SHADOW_DELETE, 1, s->projection, NULL},
        {SQL_UNSUBSCRIBE_SKIPPED, 2, s->row.id, NULL},
        {SQL_UNSUBSCRIBE_UNDELIVERED, 2, s->row.id, NULL},
        {SQL_UNSUBSCRIBE_CHECKPOINTS, 2, s->row.id, NULL},
        {SQL_UNSUBSCRIBE_CONSUMER, 1, s->row.id, NULL},
        {SQL_UNSUBSCRIBE_LEASES, 2, CONSUMER_TYPE_PROJECTION, s->name},
    };
    enum status status = s->row.exists
                             ? holes_move(s->db, s->row.id, NULL, diag)
                             : STATUS_OK;

    if (status != STATUS_OK)
        return status;
    return run_changes(s, deletes,
                       s->row.exists ? sizeof(deletes) / sizeof(*deletes) : 1,
                       diag);
}
