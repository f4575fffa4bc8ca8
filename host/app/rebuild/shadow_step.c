#include "app/rebuild/shadow_step.h"

#include "model/projection/read_model_sync.h"
#include "sql_statements.h"
#include "store/schema/table_swap.h"
#include "store/topic/models/compaction.h"

struct shadow shadow_step_of(const struct application *app,
                             const char *projection)
{
    return (struct shadow){.db = app->db,
                           .names = &app->settings->names,
                           .projection = projection};
}

enum status shadow_step_read(struct shadow *s, struct diag *diag)
{
    enum status status = db_begin_read(s->db, diag);

    if (status == STATUS_OK)
        status = shadow_read(s, diag);
    db_rollback(s->db);
    return status;
}

enum status shadow_step_table_name(struct shadow *s, const char *stem,
                                   const char **name, struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    struct text base = text_of(stem != NULL ? stem : s->table);
    enum status status = STATUS_OK;
    bool taken = true;

    while (stem == NULL && base.len > 0 &&
           strncmp(base.data + base.len, "__", 2) != 0)
        base.len--;
    for (int64_t n = shadow_next_epoch(s); status == STATUS_OK && taken; n++) {
        buffer_clear(&text);
        buffer_printf(&text, TEXT_FORMAT "__%lld", TEXT_ARGS(base),
                      (long long)n);
        status = table_swap_has(s->db, text.data, &taken, diag);
    }
    *name = arena_string(&s->arena, buffer_text(&text));
    buffer_free(&text);
    return status;
}

static bool can_switch(const struct shadow *s)
{
    return shadow_is_replayed(s) && s->behind <= 0;
}

bool shadow_step_is_due(const struct application *app, const struct shadow *s)
{
    if (s->phase == SHADOW_BUILDING)
        return can_switch(s);
    if (s->phase == SHADOW_KEPT)
        return clock_now(&app->clock) - s->since_us >= s->keep_us;
    return s->phase != SHADOW_NONE;
}

static enum status enter(struct shadow *s, enum shadow_phase phase, int64_t now,
                         struct diag *diag)
{
    s->phase = phase;
    s->since_us = now;
    s->error = NULL;
    return shadow_write(s, diag);
}

static enum status rename_tables(struct shadow *s, int64_t now,
                                 struct diag *diag)
{
    const struct table_swap swap = {s->db, s->live_table, s->incoming,
                                    s->table};
    enum status status = table_swap_run(&swap, diag);

    s->incoming = NULL;
    if (status != STATUS_OK)
        return status;
    /* A SQL projection has no topic and no epoch rows to update. */
    return enter(
        s, table_swap_suffix(s->table) != NULL ? SHADOW_KEPT : SHADOW_SYNCING,
        now, diag);
}

/* The failed messages of a kept version would still be listed, and deleting one
 * would skip a message that the new version has applied. */
static enum status limit_keeping(struct shadow *s, struct diag *diag)
{
    int64_t failed = 0;
    bool found;
    const enum status status = db_query_int64(
        s->db, SQL(UNDELIVERED_FAILURES, db_string(s->live.id)), &failed,
        &found, diag);

    if (failed > 0)
        s->keep_us = 0;
    return status;
}

/* Indexes and grants may have changed since the rebuild started. Copying them
 * can commit and release the locks, so the conditions for the switch are
 * checked twice. */
static enum status switch_over(struct shadow *s, int64_t now, struct diag *diag)
{
    const struct table_swap swap = {s->db, s->live_table, s->table, NULL};
    bool exists;
    enum status status = table_swap_has(s->db, s->table, &exists, diag);

    if (status == STATUS_OK && !exists)
        return diag_set(diag, STATUS_REFUSED,
                        "table %s is missing; cancel the rebuild", s->table);
    if (status == STATUS_OK)
        status = table_swap_prepare(&swap, diag);
    if (status == STATUS_OK)
        status = shadow_lock(s, diag);
    if (status != STATUS_OK || !can_switch(s))
        return status;
    s->incoming = s->table;
    status = shadow_step_table_name(s, NULL, &s->table, diag);
    if (status == STATUS_OK)
        status = limit_keeping(s, diag);
    if (status == STATUS_OK)
        status = shadow_swap(s, now, diag);
    if (status == STATUS_OK)
        status = enter(s, SHADOW_SWITCHING, now, diag);
    return status == STATUS_OK ? rename_tables(s, now, diag) : status;
}

/* Switches after the transactions that were open during the replay have ended,
 * because their snapshots would show the new table partly filled. Later
 * transactions are not awaited, so readers cannot delay the switch forever. */
static enum status switch_after_snapshots(struct application *app,
                                          struct shadow *s, int64_t now,
                                          struct diag *diag)
{
    const struct table_swap swap = {.db = s->db};
    struct buffer held = BUFFER_EMPTY;
    enum status status = table_swap_snapshots(&swap, s->old_snapshots, &held,
                                              diag);

    s->old_snapshots = held.len > 0
                           ? arena_string(&s->arena, buffer_text(&held))
                           : "";
    buffer_free(&held);
    if (status == STATUS_REFUSED)
        log_write(
            &app->log, LOG_WARN, &(struct log_about){.consumer = s->projection},
            "the switch cannot wait for older transactions: %s", diag->message);
    else if (status != STATUS_OK)
        return status;
    status = enter(s, SHADOW_BUILDING, s->since_us, diag);
    if (status != STATUS_OK || shadow_awaits_snapshots(s))
        return status;
    return switch_over(s, now, diag);
}

static enum status sync_batch(struct application *app, struct shadow *s,
                              int64_t now, struct diag *diag)
{
    struct read_model_sync sync = {.db = s->db,
                                   .names = s->names,
                                   .projection = s->projection,
                                   .table = s->live_table,
                                   .arena = &s->arena,
                                   .replaced = true,
                                   .restored = s->rollback,
                                   .through = s->synced_through};
    struct read_model_writer writer;
    enum status status;

    read_model_writer_init(&writer, s->projection, s->names,
                           app->settings->partitions, app->settings->notify);
    status = read_model_sync(&sync, &writer, &app->ids, now, diag);
    s->synced_through = sync.through;
    if (status == STATUS_OK && s->synced_through == NULL &&
        (s->live.fingerprint.has_note || s->row.fingerprint.has_note ||
         !fingerprint_same_digests(&s->live.fingerprint, &s->row.fingerprint)))
        status = compaction_expire_tombstones(s->db, s->names, s->projection,
                                              diag);
    if (status != STATUS_OK)
        return status;
    return enter(s, s->synced_through != NULL ? SHADOW_SYNCING : SHADOW_KEPT,
                 s->since_us, diag);
}

enum status shadow_step_drop(struct shadow *s, struct diag *diag)
{
    enum shadow_phase seen = s->phase;
    enum status status = shadow_lock(s, diag);

    if (status == STATUS_OK && s->phase != seen)
        return diag_set(diag, STATUS_CONFLICT,
                        "the rebuild of '%s' was changed concurrently",
                        s->projection);
    if (status != STATUS_OK || s->phase == SHADOW_NONE)
        return status;
    if (s->row.exists)
        status = registry_set_state(s->db, &s->row, CONSUMER_PAUSED, HALT_NONE,
                                    s->since_us, diag);
    if (status == STATUS_OK)
        status = enter(s, SHADOW_DROPPING, s->since_us, diag);
    if (status == STATUS_OK)
        status = table_swap_discard(s->db, s->table, diag);
    if (status == STATUS_OK)
        status = shadow_delete(s, diag);
    return status == STATUS_OK ? shadow_read_record(s, diag) : status;
}

static enum status advance(struct application *app, struct shadow *s,
                           struct diag *diag)
{
    int64_t now = clock_now(&app->clock);

    if (s->phase == SHADOW_BUILDING)
        return switch_after_snapshots(app, s, now, diag);
    if (s->phase == SHADOW_SWITCHING)
        return rename_tables(s, now, diag);
    if (s->phase == SHADOW_SYNCING)
        return sync_batch(app, s, now, diag);
    return shadow_step_drop(s, diag);
}

/* Best effort: the caller also reports the error. */
static void store_error(const struct shadow *s, const char *error)
{
    const struct db_value params[] = {db_string(s->projection),
                                      db_string(error)};
    struct diag ignored;

    if (db_begin(s->db, &ignored) == STATUS_OK &&
        db_execute(s->db, DB_BIND_ALL(SQL_SHADOW_FAILED, params), NULL,
                   &ignored) == STATUS_OK)
        (void)!db_commit(s->db, NULL, &ignored);
    db_rollback(s->db);
}

enum status shadow_step(struct application *app, struct shadow *s,
                        struct diag *diag)
{
    enum shadow_phase seen = s->phase;
    enum status status = seen == SHADOW_SYNCING ? db_begin(s->db, diag)
                                                : db_begin_schema(s->db, diag);

    if (status != STATUS_OK)
        return status;
    status = shadow_lock(s, diag);
    if (status != STATUS_OK || s->phase != seen ||
        !shadow_step_is_due(app, s)) {
        db_rollback(s->db);
        return status;
    }
    status = advance(app, s, diag);
    status = db_end(s->db, status, diag);
    if (status != STATUS_OK)
        store_error(s, diag->message);
    else if (seen < SHADOW_SYNCING && s->phase >= SHADOW_SYNCING)
        log_write(&app->log, LOG_INFO,
                  &(struct log_about){.consumer = s->projection},
                  "switched to the rebuilt table; the previous table is now %s",
                  s->table);
    return status;
}

enum status shadow_step_finish_switch(struct application *app, struct shadow *s,
                                      struct diag *diag)
{
    enum status status = shadow_step_read(s, diag);

    while (status == STATUS_OK &&
           (s->phase == SHADOW_SWITCHING || s->phase == SHADOW_SYNCING)) {
        status = shadow_step(app, s, diag);
        if (status == STATUS_OK)
            status = shadow_step_read(s, diag);
    }
    return status;
}

bool shadow_step_obstacle(const struct shadow *s, struct buffer *out)
{
    if (s->phase == SHADOW_BUILDING && s->replay_through == 0 &&
        s->unapplied > 0)
        buffer_printf(out,
                      "projection '%s' cannot switch tables: its new version "
                      "has undelivered messages; see `moontide status %s`",
                      s->projection, s->name);
    else if (s->error != NULL)
        buffer_printf(out,
                      "the side-by-side rebuild of projection '%s' is retrying "
                      "a step: %s",
                      s->projection, s->error);
    else
        return false;
    return true;
}
