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

#define PRIOR_MAX 32 /* earlier digests that a row remembers */
#define LATE_US   (60 * CLOCK_SECOND)
/* Starts `prior` if an older version took over from the first one listed. */
#define YIELDED "^"

const struct schedule_declaration *schedules_find(const struct script *script,
                                                  const char *name)
{
    for (size_t i = 0; script != NULL && i < script_schedules(script)->count;
         i++)
        if (strcmp(script_schedules(script)->items[i].name, name) == 0)
            return &script_schedules(script)->items[i];
    return NULL;
}

/* --- deploying ------------------------------------------------------------ */

/* One transaction on one schedule. */
struct change {
    struct application *app;
    const struct script *script;
    const struct schedule_declaration *schedule;
    const char *stored_as; /* the row's name, which differs during a rename */
    bool alone;            /* no host runs other scripts */
    bool claimed;          /* this host has counted an attempt */
    struct arena arena;
    struct typed_env env;
    struct schedule_row *row;
    int64_t now;    /* includes clock_offset; for due times */
    int64_t db_now; /* the database's own time; for seen_at */
};

static enum status begin(struct change *c, bool waits, struct diag *diag)
{
    enum status status;

    c->env = typed_events_env(c->app, c->script, &c->arena);
    status = schedule_store_lock(&c->env, c->stored_as, waits, &c->row, diag);
    if (status == STATUS_OK)
        status = db_clock(c->env.db, &c->db_now, diag);
    c->now = clock_shift(c->env.clock, c->db_now);
    return status;
}

static enum status end(struct change *c, enum db_bulk how, enum status status,
                       struct diag *diag)
{
    if (status == STATUS_OK && c->row != NULL &&
        strcmp(c->row->name, c->stored_as) != 0) {
        status = schedule_store_write(
            &c->env, DB_DELETE, &(struct schedule_row){.name = c->stored_as},
            diag);
        how = DB_INSERT;
    }
    if (status == STATUS_OK && c->row != NULL)
        status = schedule_store_write(&c->env, how, c->row, diag);
    status = db_end(c->env.db, status, diag);
    arena_free(&c->arena);
    return how == DB_INSERT && status == STATUS_UNIQUE
               ? diag->status = STATUS_CONFLICT
               : status;
}

static enum status next_after(const struct change *c, int64_t after,
                              int64_t *next, struct diag *diag)
{
    return script_schedule_next(c->script, c->schedule, after, next, diag);
}

static bool has_digest(const char *stored, const struct schedule_declaration *s)
{
    return stored != NULL && s != NULL && strstr(stored, s->digest) != NULL;
}

/* Whether an older version has taken over from this one. This one returns
 * without waiting, because its hosts may only have been unreachable. */
static bool has_yielded(const struct schedule_row *row,
                        const struct schedule_declaration *s)
{
    return s != NULL && row->prior[0] == YIELDED[0] &&
           strncmp(row->prior + 1, s->digest, DIGEST_LEN) == 0;
}

/* Makes this declaration the schedule's definition. An overdue schedule stays
 * overdue, so a deployment after an outage does not hide the missed times. An
 * older version that takes over also owes the times for which it has waited. */
static enum status define(struct change *c, bool takes_over, struct diag *diag)
{
    struct schedule_row *row = c->row;
    struct buffer prior = BUFFER_EMPTY;
    int64_t after = takes_over ? c->now - (c->db_now - row->seen_at) : c->now;

    if (row->next_at <= after)
        after = row->next_at - 1;
    buffer_printf(&prior, "%s%s%s%.*s", takes_over ? YIELDED : "",
                  row->definition, row->prior[0] != '\0' ? " " : "",
                  PRIOR_MAX * (DIGEST_LEN + 1) - 1, row->prior);
    row->prior = arena_string(&c->arena, buffer_text(&prior));
    buffer_free(&prior);
    if (strcmp(row->name, c->schedule->name) != 0)
        row->former_name = row->name;
    row->name = c->schedule->name;
    row->definition = c->schedule->digest;
    row->timing = c->schedule->timing;
    row->type = c->schedule->type;
    row->wanted = row->error = NULL;
    row->attempts = 0;
    return next_after(c, after > row->last_at ? after : row->last_at,
                      &row->next_at, diag);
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

/* Whether the row has waited a whole lease for a host with its definition. A
 * host whose emit fails writes the row only at each retry. */
static bool is_abandoned(const struct application *app,
                         const struct schedule_row *row, int64_t db_now)
{
    return db_now - row->seen_at >=
           app->settings->lease_duration_us +
               (row->error != NULL ? SCHEDULES_RETRY_US : 0);
}

/* A host with an earlier definition may be a rollback, or may be about to stop.
 * It therefore asks, and takes over only if no host with the current definition
 * clears the request or fires. */
static void ask_for_turn(struct change *c)
{
    if (!has_digest(c->row->wanted, c->schedule))
        c->row->seen_at = c->db_now;
    c->row->wanted = c->schedule->digest;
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
                              const struct schedule_rows *rows, bool accept,
                              struct diag *diag)
{
    const struct schedule_declaration *s = c->schedule, *running;
    const struct schedule_row *listed = schedules_row(c->script, s, rows);
    struct schedule_row fresh = {
        .name = s->name, .definition = "", .prior = "", .next_at = CLOCK_MAX};
    enum status status;

    c->stored_as = listed != NULL ? listed->name : s->name;
    running = schedules_find(c->app->script, c->stored_as);
    status = begin(c, true, diag);
    if (status == STATUS_OK && c->row == NULL && listed != NULL)
        status = diag_set(diag, STATUS_CONFLICT,
                          "another host has renamed or deleted schedule '%s'",
                          listed->name);
    if (status != STATUS_OK)
        return end(c, DB_UPDATE, status, diag);
    if (c->row == NULL) {
        c->row = &fresh;
        fresh.seen_at = c->db_now;
        status = end(c, DB_INSERT, define(c, false, diag), diag);
        c->row = NULL;
        return status;
    }
    if (has_digest(c->row->definition, s)) {
        c->row->wanted = NULL;
        status = align(c, diag);
    } else if (!accept && has_digest(c->row->prior, s) &&
               !has_yielded(c->row, s) &&
               !has_digest(c->row->definition, running)) {
        ask_for_turn(c);
        if (c->alone)
            return end(c, DB_UPDATE, define(c, true, diag), diag);
        log_write(
            &c->app->log, LOG_WARN, NULL,
            "schedule '%s' was changed by newer scripts; this host's version "
            "applies once no host has run those for lease.duration",
            s->name);
    } else {
        status = define(c, false, diag);
    }
    return end(c, DB_UPDATE, status, diag);
}

static enum status deploy_list(struct application *app,
                               const struct script *script,
                               const struct schedule_declarations *list,
                               bool accept, bool alone, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, script, &arena);
    struct schedule_rows rows = {.count = 0};
    enum status status = list->count > 0
                             ? schedule_store_list(&env, &rows, diag)
                             : STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < list->count; i++)
        status = deploy_one(&(struct change){.app = app,
                                             .script = script,
                                             .schedule = &list->items[i],
                                             .alone = alone},
                            &rows, accept, diag);
    arena_free(&arena);
    return status;
}

/* A reload that removes a schedule also stops it on the other hosts. */
static enum status withdraw(struct change *c, struct diag *diag)
{
    enum status status;

    c->stored_as = c->schedule->name;
    status = begin(c, true, diag);
    if (c->row != NULL && !has_digest(c->row->definition, c->schedule))
        c->row = NULL;
    return end(c, DB_DELETE, status, diag);
}

enum status schedules_deploy(struct application *app,
                             const struct script *script, bool accept,
                             bool alone, struct diag *diag)
{
    const struct schedule_declarations *old = script_schedules(app->script);
    enum status status = deploy_list(app, script, script_schedules(script),
                                     accept, alone, diag);

    for (size_t i = 0; status == STATUS_OK && i < old->count; i++)
        if (schedules_find(script, old->items[i].name) == NULL)
            status = withdraw(&(struct change){.app = app,
                                               .script = script,
                                               .schedule = &old->items[i]},
                              diag);
    return status;
}

enum status schedules_register(struct application *app,
                               const struct schedule_declaration *schedule,
                               struct diag *diag)
{
    enum status status = schedule_event_check(app, app->script, diag);

    if (status != STATUS_OK)
        return status;
    return deploy_list(app, app->script,
                       &(struct schedule_declarations){schedule, 1}, false,
                       false, diag);
}

/* --- firing --------------------------------------------------------------- */

bool schedules_is_due(const struct application *app,
                      const struct schedule_declaration *schedule,
                      const struct schedule_row *row, int64_t now)
{
    int64_t db_now = row->seen_at;

    (void)db_clock_known(app->db, &db_now);
    if (!has_digest(row->definition, schedule))
        return row->wanted == NULL || has_yielded(row, schedule) ||
               is_abandoned(app, row, db_now);
    if (row->wanted != NULL &&
        db_now - row->seen_at >= app->settings->lease_duration_us / 4)
        return true;
    return row->paused_at == 0 && row->next_at <= now &&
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

/* One step of a host whose version is not the stored one. */
static enum status contend(struct change *c, bool *advances, struct diag *diag)
{
    const bool returns = has_yielded(c->row, c->schedule);

    *advances = returns || c->row->wanted != NULL;
    if (*advances)
        return define(c, !returns, diag);
    ask_for_turn(c);
    return STATUS_OK;
}

static enum status advance(struct change *c, bool *advances, struct diag *diag)
{
    enum status status = begin(c, c->claimed, diag);
    struct schedule_row *row = c->row;

    if (status != STATUS_OK || row == NULL ||
        !(c->claimed ? has_digest(row->definition, c->schedule)
                     : schedules_is_due(c->app, c->schedule, row, c->now))) {
        c->row = NULL;
        return end(c, DB_UPDATE, status, diag);
    }
    if (has_digest(row->definition, c->schedule))
        status = align(c, diag);
    if (status != STATUS_OK)
        return end(c, DB_UPDATE, status, diag);
    if (!has_digest(row->definition, c->schedule)) {
        status = contend(c, advances, diag);
    } else if (row->paused_at != 0 || row->next_at > c->now) {
        row->wanted = NULL;
    } else if (!c->claimed && has_sync_listener(c)) {
        claim(c);
    } else {
        *advances = true;
        status = fire(c, diag);
    }
    row->seen_at = c->db_now;
    return end(c, DB_UPDATE, status, diag);
}

/* Takes back the attempt of a failed step, and stores a lasting error. */
static void record_failure(struct change *c, const char *error)
{
    const struct text message = text_of(error);
    struct diag ignored; /* the caller logs the first error */
    enum status status = begin(c, c->claimed, &ignored);

    if (c->row != NULL && c->claimed && c->row->attempts > 0)
        c->row->attempts--;
    if (c->row != NULL && has_digest(c->row->definition, c->schedule))
        c->row->seen_at = c->db_now;
    if (c->row != NULL && error != NULL)
        c->row->error = arena_string(
            &c->arena,
            (struct text){message.data, text_utf8_prefix_chars(
                                            message, FAILURE_REASON_CHARS)});
    (void)end(c, DB_UPDATE, status, &ignored);
}

enum status schedules_step(struct application *app,
                           const struct schedule_declaration *schedule,
                           const char *stored_as, bool *worked,
                           struct diag *diag)
{
    struct change c = {.app = app,
                       .script = app->script,
                       .schedule = schedule,
                       .stored_as = stored_as};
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
