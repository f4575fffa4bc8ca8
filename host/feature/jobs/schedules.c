#include "feature/jobs/schedules.h"

#include "app/command/emit.h"
#include "app/typed_events.h"
#include "base/backoff.h"
#include "base/sizes.h"
#include "engine/rows/failure.h"
#include "feature/jobs/emit_attempts.h"
#include "feature/jobs/schedule_event.h"
#include "model/typed/job_store.h"
#include "sql_statements.h"

#define LATE_US (60 * CLOCK_SECOND)

const struct schedule_declaration *schedules_find(const struct script *script,
                                                  const char *name)
{
    for (size_t i = 0; script != NULL && i < script_schedules(script)->count;
         i++)
        if (strcmp(script_schedules(script)->items[i].name, name) == 0)
            return &script_schedules(script)->items[i];
    return NULL;
}

/* The work on one schedule in one transaction. */
struct change {
    struct application *app;
    const struct script *script;
    const struct schedule_declaration *schedule;
    bool claimed; /* this host has counted an attempt */
    struct arena arena;
    struct typed_env env;
    struct schedule_row *row;
    int64_t now;    /* includes clock_offset; for due times */
    int64_t db_now; /* the database's own time; for seen_at */
};

static enum status lock(struct change *c, const char *name, bool waits,
                        struct diag *diag)
{
    enum status status = schedule_store_lock(&c->env, name, waits, &c->row,
                                             diag);

    if (status == STATUS_OK)
        status = db_clock(c->env.db, &c->db_now, diag);
    c->now = clock_shift(c->env.clock, c->db_now);
    return status;
}

static enum status next_after(const struct change *c, int64_t after,
                              int64_t *next, struct diag *diag)
{
    return script_schedule_next(c->script, c->schedule, after, next, diag);
}

static bool is_defined_by(const struct schedule_row *row,
                          const struct schedule_declaration *s)
{
    return strcmp(row->definition, s->digest) == 0;
}

/* Moves *due to the last due time up to `limit`. It bisects, because an
 * outage may have missed millions of them. */
static enum status find_latest(const struct change *c, int64_t limit,
                               int64_t *due, struct diag *diag)
{
    int64_t high = limit, probe = *due, next;

    while (*due < high) {
        enum status status = next_after(c, probe, &next, diag);

        if (status != STATUS_OK)
            return status;
        if (next <= limit)
            *due = next;
        else
            high = probe;
        probe = *due + (high - *due) / 2;
    }
    return STATUS_OK;
}

/* An update of tzdata can move due times. The stored one then gives way to the
 * nearest one under the current rules, so that it fires once. */
static enum status align(struct change *c, struct diag *diag)
{
    struct schedule_row *row = c->row;
    const int64_t stored = row->next_at;
    int64_t later, after;
    enum status status;

    if (stored == CLOCK_MAX)
        return STATUS_OK;
    status = next_after(c, stored - 1, &later, diag);
    if (status != STATUS_OK || later == stored)
        return status;
    after = stored - (later - stored);
    status = next_after(c, after > row->last_at ? after : row->last_at,
                        &row->next_at, diag);
    if (status != STATUS_OK)
        return status;
    /* With uneven intervals, several earlier times can be nearer than `later`.
     */
    return find_latest(c, stored, &row->next_at, diag);
}

/* --- deploying ------------------------------------------------------------ */

/* An overdue schedule stays overdue, so a deployment after an outage does not
 * hide the missed times. */
static enum status define(struct change *c, struct diag *diag)
{
    struct schedule_row *row = c->row;
    const int64_t after = row->next_at <= c->now ? row->next_at - 1 : c->now;

    if (strcmp(row->name, c->schedule->name) != 0)
        row->former_name = row->name;
    row->name = c->schedule->name;
    row->definition = c->schedule->digest;
    row->timing = c->schedule->timing;
    row->type = c->schedule->type;
    row->error = NULL;
    row->attempts = 0;
    return next_after(c, after > row->last_at ? after : row->last_at,
                      &row->next_at, diag);
}

bool schedules_is_own(const struct application *app,
                      const struct schedule_row *row)
{
    return row->application != NULL &&
           strcmp(row->application, app->settings->application) == 0;
}

const struct schedule_row *
schedules_row(const struct script *script,
              const struct schedule_declaration *schedule,
              const struct schedule_rows *rows)
{
    const char *name = schedule->name;
    const char *prior = schedule->renamed_from;
    const struct schedule_row *row = schedule_store_find(rows, name);

    if (row == NULL && prior != NULL)
        row = schedule_store_find(rows, prior);
    /* Scripts can give a former name to another schedule. */
    if (row != NULL && strcmp(row->name, name) != 0 &&
        schedules_find(script, row->name) != NULL)
        return NULL;
    return row;
}

static enum status deploy_one(struct change *c,
                              const struct schedule_rows *rows,
                              struct diag *diag)
{
    const struct schedule_declaration *s = c->schedule;
    const struct schedule_row *listed = schedules_row(c->script, s, rows);
    enum db_bulk how = DB_INSERT;
    enum status status;

    /* The lock would wait for a firing, so an unchanged row is left alone. */
    if (listed != NULL && is_defined_by(listed, s) &&
        schedules_is_own(c->app, listed))
        return STATUS_OK;
    status = lock(c, listed != NULL ? listed->name : s->name, true, diag);
    if (status != STATUS_OK)
        return status;
    if (c->row == NULL) {
        c->row = arena_alloc(&c->arena, sizeof(*c->row));
        *c->row = (struct schedule_row){.name = s->name,
                                        .definition = "",
                                        .next_at = CLOCK_MAX,
                                        .seen_at = c->db_now};
    } else if (strcmp(c->row->name, s->name) != 0) {
        status = schedule_store_write(&c->env, DB_DELETE, c->row, diag);
    } else {
        how = DB_UPDATE;
    }
    c->row->application = c->app->settings->application;
    if (status == STATUS_OK && !is_defined_by(c->row, s))
        status = define(c, diag);
    return status == STATUS_OK
               ? schedule_store_write(&c->env, how, c->row, diag)
               : status;
}

/* A paused schedule keeps its row, so that it is still paused if it returns. */
static bool is_removed(const struct change *c, const struct schedule_rows *rows,
                       const struct schedule_row *row)
{
    const struct schedule_declarations *list = script_schedules(c->script);

    for (size_t i = 0; i < list->count; i++)
        if (schedules_row(c->script, &list->items[i], rows) == row)
            return false;
    return schedules_is_own(c->app, row) && row->paused_at == 0;
}

/* Stores all schedules of the script, or `only` one. */
static enum status deploy(struct application *app, const struct script *script,
                          const struct schedule_declaration *only,
                          struct diag *diag)
{
    const struct schedule_declarations *list = script_schedules(script);
    struct change c = {.app = app, .script = script};
    struct schedule_rows rows;
    enum status status;

    c.env = typed_events_env(app, script, &c.arena);
    status = schedule_store_list(&c.env, &rows, diag);
    for (size_t i = 0; status == STATUS_OK && i < rows.count; i++)
        if (only == NULL && is_removed(&c, &rows, &rows.items[i]))
            status = schedule_store_write(&c.env, DB_DELETE, &rows.items[i],
                                          diag);
    for (size_t i = 0; status == STATUS_OK && i < list->count; i++) {
        c.schedule = &list->items[i];
        if (only == NULL || only == c.schedule)
            status = deploy_one(&c, &rows, diag);
    }
    /* The queued rows live in the arena. */
    if (status == STATUS_OK)
        status = db_flush(app->db, NULL, diag);
    if (status != STATUS_OK)
        db_rollback(app->db);
    arena_free(&c.arena);
    return status == STATUS_UNIQUE ? diag->status = STATUS_CONFLICT : status;
}

enum status schedules_deploy(struct application *app,
                             const struct script *script, struct diag *diag)
{
    return deploy(app, script, NULL, diag);
}

enum status schedules_register(struct application *app,
                               const struct schedule_declaration *schedule,
                               struct diag *diag)
{
    const enum status status = schedule_event_check(app, app->script, diag);

    return status == STATUS_OK ? deploy(app, app->script, schedule, diag)
                               : status;
}

/* --- firing --------------------------------------------------------------- */

/* A worker on the former release finds no row, or another definition. */
static enum status begin(struct change *c, struct diag *diag)
{
    enum status status = db_begin(c->app->db, diag);

    c->env = typed_events_env(c->app, c->script, &c->arena);
    c->row = NULL;
    if (status == STATUS_OK)
        status = lock(c, c->schedule->name, c->claimed, diag);
    if (c->row != NULL && !is_defined_by(c->row, c->schedule))
        c->row = NULL;
    return status;
}

static enum status end(struct change *c, enum status status, struct diag *diag)
{
    if (status == STATUS_OK && c->row != NULL) {
        c->row->seen_at = c->db_now;
        status = schedule_store_write(&c->env, DB_UPDATE, c->row, diag);
    }
    status = db_end(c->env.db, status, diag);
    arena_free(&c->arena);
    return status;
}

enum status schedules_align(struct application *app,
                            const struct schedule_declaration *schedule,
                            const struct schedule_row *row, struct diag *diag)
{
    struct schedule_row aligned = *row;
    struct change c = {.app = app,
                       .script = app->script,
                       .schedule = schedule,
                       .row = &aligned};
    enum status status = is_defined_by(row, schedule) ? align(&c, diag)
                                                      : STATUS_OK;

    if (status != STATUS_OK || aligned.next_at == row->next_at)
        return status;
    status = begin(&c, diag);
    if (status == STATUS_OK && c.row != NULL)
        status = align(&c, diag);
    return end(&c, status, diag);
}

bool schedules_is_due(const struct application *app,
                      const struct schedule_declaration *schedule,
                      const struct schedule_row *row, int64_t now)
{
    int64_t db_now = row->seen_at;

    (void)db_clock_known(app->db, &db_now);
    return is_defined_by(row, schedule) && row->paused_at == 0 &&
           row->next_at <= now &&
           (row->attempts == 0 ||
            db_now - row->seen_at >= EMIT_ATTEMPTS_CLAIM_US);
}

static bool is_missed(const struct change *c, int64_t due)
{
    int64_t late = c->now - due;

    return late > LATE_US || late > (c->row->next_at - due) / 2;
}

/* Whether the event of the last run has a job that is neither done nor failed.
 * Its id derives from the name that the schedule had then. */
static enum status overlaps(struct change *c, bool *unfinished,
                            struct diag *diag)
{
    const char *names[] = {c->schedule->name, c->row->former_name};
    struct schedule_declaration named = *c->schedule;
    struct jobs jobs = {.count = 0};
    struct text ids[2] = {TEXT_NONE, TEXT_NONE};
    const size_t count = names[1] != NULL ? 2 : 1;
    struct db_value list = db_texts(ids, count);
    enum status status;

    for (size_t i = 0; i < count; i++) {
        struct uuid id;

        named.name = names[i];
        id = schedule_event_make(&named, c->row->last_at, false, &c->arena).id;
        ids[i] = typed_store_id(&c->arena, &id);
    }
    status = job_store_read(&c->env, SQL(JOB_BY_EVENTS, list), &jobs, diag);
    for (size_t i = 0; i < jobs.count; i++)
        *unfinished |= jobs.items[i].status != JOB_DONE &&
                       jobs.items[i].status != JOB_FAILED;
    if (*unfinished)
        log_write(&c->app->log, LOG_WARN,
                  &(struct log_about){.alike = names[0]},
                  "schedule '%s' skips a run, because the previous one has "
                  "unfinished jobs",
                  names[0]);
    return status;
}

static enum status fire(struct change *c, struct diag *diag)
{
    const struct schedule_declaration *s = c->schedule;
    const struct append_options options = {
        .ids = &c->app->ids,
        .now_us = c->now,
        .payload_limit = c->app->settings->limit_payload,
        .notify = c->app->settings->notify,
    };
    struct append_event *events = arena_alloc(&c->arena, SIZE(SCHEDULE_BATCH) *
                                                             sizeof(*events));
    struct append_result results[SIZE_DEFAULT(SCHEDULE_BATCH)];
    struct schedule_row *row = c->row;
    enum status status = STATUS_OK;
    size_t count = 0, bad;
    bool skips = false;

    if (s->missed != SCHEDULE_ALL)
        status = find_latest(c, c->now, &row->next_at, diag);
    if (status == STATUS_OK && s->skips_overlap)
        status = overlaps(c, &skips, diag);
    while (status == STATUS_OK && row->next_at <= c->now &&
           count < SIZE(SCHEDULE_BATCH)) {
        int64_t due = row->next_at;

        status = next_after(c, due, &row->next_at, diag);
        if (skips || (s->missed == SCHEDULE_SKIP && is_missed(c, due)))
            continue;
        events[count++] = schedule_event_make(s, due, false, &c->arena);
        row->last_at = due;
    }
    row->error = NULL;
    row->attempts = 0;
    if (status == STATUS_OK && count > 0)
        status = emit_prepare(c->app, events, count, &bad, diag);
    if (status == STATUS_OK && count > 0)
        status = emit_write(c->app, &options, events, count, results, &bad,
                            diag);
    return status;
}

static bool has_sync_listener(const struct change *c)
{
    const struct event_type *type = typed_find(c->env.types,
                                               text_of(c->schedule->type));

    return type != NULL &&
           typed_has_listener(c->env.types, type, DELIVERY_SYNC);
}

/* Counts an attempt, or pauses a schedule that has used all of them. */
static void claim(struct change *c)
{
    if (c->row->attempts < EMIT_ATTEMPTS_MAX) {
        c->row->attempts++;
        c->claimed = true;
        return;
    }
    c->row->attempts = 0;
    c->row->paused_at = c->now;
    c->row->error = EMIT_ATTEMPTS_REASON;
    log_write(&c->app->log, LOG_ERROR, NULL, "schedule '%s' is paused: %s",
              c->row->name, c->row->error);
}

static enum status advance(struct change *c, bool *advances, struct diag *diag)
{
    enum status status = begin(c, diag);

    if (c->row != NULL && !c->claimed &&
        !schedules_is_due(c->app, c->schedule, c->row, c->now))
        c->row = NULL;
    if (status == STATUS_OK && c->row != NULL)
        status = align(c, diag);
    if (status != STATUS_OK || c->row == NULL || c->row->paused_at != 0 ||
        c->row->next_at > c->now)
        return end(c, status, diag);
    if (!c->claimed && has_sync_listener(c)) {
        claim(c);
    } else {
        *advances = true;
        status = fire(c, diag);
    }
    return end(c, status, diag);
}

/* Cancels the attempt of a failed step, and stores a lasting error. */
static void record_failure(struct change *c, const char *error)
{
    const struct text message = text_of(error);
    struct diag ignored; /* the caller logs the first error */
    enum status status = begin(c, &ignored);

    if (c->row != NULL && c->claimed && c->row->attempts > 0)
        c->row->attempts--;
    if (c->row != NULL && error != NULL)
        c->row->error = arena_string(
            &c->arena,
            (struct text){message.data, text_utf8_prefix_chars(
                                            message, FAILURE_REASON_CHARS)});
    (void)end(c, status, &ignored);
}

enum status schedules_step(struct application *app,
                           const struct schedule_declaration *schedule,
                           bool *worked, struct diag *diag)
{
    struct change c = {.app = app, .script = app->script, .schedule = schedule};
    const struct append_event sample = {.type = text_of(schedule->type)};
    bool advances = false;
    size_t bad;
    /* These checks cannot run inside the transaction. */
    enum status status = typed_events_prepare(app, app->script, diag);

    if (status == STATUS_OK)
        status = typed_names_check(app, &sample, 1, &bad, diag);
    if (status == STATUS_OK)
        status = advance(&c, &advances, diag);
    if (status == STATUS_OK && c.claimed)
        status = advance(&c, &advances, diag);
    if (status != STATUS_OK && !backoff_helps(status))
        record_failure(&c, diag->message);
    else if (status != STATUS_OK && status != STATUS_LOST && c.claimed)
        record_failure(&c, NULL);
    *worked |= status == STATUS_OK && advances;
    return status;
}
