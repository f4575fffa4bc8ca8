#include "app/schedules.h"

#include "app/append_batch.h"
#include "app/emit.h"
#include "app/optional_tables.h"
#include "app/typed_events.h"
#include "base/backoff.h"
#include "base/json_member.h"
#include "consumer/store/failure.h"
#include "input/event_record.h"
#include "model/typed/job_store.h"
#include "model/typed/typed_emit.h"

#define BATCH      100 /* events per transaction with missed = "all" */
#define FORMER_MAX 32  /* earlier digests that a row remembers */
#define LATE_US    (60 * CLOCK_SECOND)

const struct schedule_declaration *schedules_find(const struct script *script,
                                                  const char *name)
{
    for (size_t i = 0; script != NULL && i < script_schedules(script)->count;
         i++)
        if (strcmp(script_schedules(script)->items[i].name, name) == 0)
            return &script_schedules(script)->items[i];
    return NULL;
}

/* The id derives from the name and the time, so that a synchronous listener
 * sends the same idempotency keys when its transaction is repeated. */
static struct append_event make_event(const struct schedule_declaration *s,
                                      int64_t time, bool manual,
                                      struct arena *arena)
{
    struct append_event event = {
        .type = text_of(s->type),
        .key = text_of(s->key),
        .payload = s->payload,
        .has_id = true,
        .has_occurred_at = true,
        .occurred_at = time,
    };
    struct buffer metadata = BUFFER_EMPTY;
    char due[CLOCK_TEXT_SIZE];
    bool first = true;

    buffer_append_char(&metadata, '{');
    if (manual)
        json_member_bool(&metadata, &first, "manual", true);
    json_member_string(&metadata, &first, "schedule", s->name);
    buffer_append_char(&metadata, '}');
    event.metadata = arena_copy(arena, buffer_text(&metadata));
    buffer_free(&metadata);
    clock_format(time, due);
    event.id = event_record_id(event.metadata, text_of(due));
    return event;
}

/* --- checking and deploying ----------------------------------------------- */

enum status schedules_check(struct application *app,
                            const struct script *script, struct diag *diag)
{
    const struct schedule_declarations *list = script_schedules(script);
    const int64_t limit = app->settings->limit_payload;
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, script, &arena);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < list->count; i++) {
        const struct schedule_declaration *s = &list->items[i];
        struct append_event event = make_event(s, 0, false, &arena);
        const struct event_type *type = typed_find(env.types, event.type);
        struct typed_event typed;
        size_t bad;

        status = capture_check(&event, limit, diag);
        if (status == STATUS_OK && type != NULL)
            status = typed_emit_make(&env, type, &event, limit, &typed, diag);
        else if (status == STATUS_OK)
            status = script_check_events(script, &event, 1, &bad, diag);
        if (status == STATUS_OK)
            continue;
        diag_wrap(diag, "%s:%d: schedule \"%s\"", s->file, s->line, s->name);
        status = diag->status = STATUS_CONFIG;
    }
    arena_free(&arena);
    return status;
}

enum status schedules_prepare(struct application *app,
                              const struct script *script, struct diag *diag)
{
    enum status status = schedules_check(app, script, diag);

    if (status != STATUS_OK || script_schedules(script)->count == 0)
        return status;
    return optional_tables_require(app, TABLE_BIT(TABLE_SCHEDULES), diag);
}

/* One transaction on one schedule. */
struct change {
    struct application *app;
    const struct script *script;
    const struct schedule_declaration *schedule;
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
    status = schedule_store_lock(&c->env, c->schedule->name, waits, &c->row,
                                 diag);
    if (status == STATUS_OK)
        status = db_clock(c->env.db, &c->db_now, diag);
    c->now = clock_shift(c->env.clock, c->db_now);
    return status;
}

static enum status end(struct change *c, enum db_bulk how, enum status status,
                       struct diag *diag)
{
    if (status == STATUS_OK && c->row != NULL)
        status = schedule_store_write(&c->env, how, c->row, diag);
    status = job_store_end(&c->env, status, diag);
    arena_free(&c->arena);
    return status;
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

/* Makes this declaration the schedule's definition. An overdue schedule stays
 * overdue, so a deployment after an outage does not hide the missed times. */
static enum status define(struct change *c, struct diag *diag)
{
    struct schedule_row *row = c->row;
    struct buffer former = BUFFER_EMPTY;
    int64_t after = row->next_at <= c->now ? row->next_at - 1 : c->now;

    buffer_printf(&former, "%s%s%.*s", row->definition,
                  row->former[0] != '\0' ? " " : "",
                  FORMER_MAX * (DIGEST_LEN + 1) - 1, row->former);
    row->former = arena_string(&c->arena, buffer_text(&former));
    buffer_free(&former);
    row->definition = c->schedule->digest;
    row->timing = c->schedule->timing;
    row->type = c->schedule->type;
    row->wanted = row->error = NULL;
    return next_after(c, after > row->last_at ? after : row->last_at,
                      &row->next_at, diag);
}

/* Whether the row has waited a whole lease for a host with its definition. */
static bool is_abandoned(const struct application *app,
                         const struct schedule_row *row, int64_t db_now)
{
    return db_now - row->seen_at >= app->settings->lease_duration_us;
}

/* An earlier definition may be a rollback, or an old host that restarts during
 * a deployment. It therefore waits until no host has the current definition. */
static void wait_for_turn(struct change *c)
{
    if (!has_digest(c->row->wanted, c->schedule))
        c->row->seen_at = c->db_now;
    c->row->wanted = c->schedule->digest;
    log_write(&c->app->log, LOG_WARN, NULL,
              "schedule '%s' was changed by newer scripts; this host's version "
              "applies once no host has run those for lease.duration",
              c->schedule->name);
}

static enum status deploy_one(struct change *c, bool accept, struct diag *diag)
{
    const struct schedule_declaration *s = c->schedule;
    const struct schedule_declaration *running = schedules_find(c->app->script,
                                                                s->name);
    struct schedule_row fresh = {
        .name = s->name, .definition = "", .former = "", .next_at = CLOCK_MAX};
    enum status status = begin(c, true, diag);

    if (status != STATUS_OK)
        return end(c, DB_UPDATE, status, diag);
    if (c->row == NULL) {
        c->row = &fresh;
        fresh.seen_at = c->db_now;
        status = end(c, DB_INSERT, define(c, diag), diag);
        c->row = NULL;
        return status == STATUS_UNIQUE ? diag->status = STATUS_CONFLICT
                                       : status;
    }
    if (has_digest(c->row->definition, s))
        c->row->seen_at = c->db_now;
    else if (!accept && has_digest(c->row->former, s) &&
             !has_digest(c->row->definition, running))
        wait_for_turn(c);
    else
        status = define(c, diag);
    return end(c, DB_UPDATE, status, diag);
}

/* A reload that removes a schedule also stops it on the other hosts. */
static enum status withdraw(struct change *c, struct diag *diag)
{
    enum status status = begin(c, true, diag);

    if (c->row != NULL && !has_digest(c->row->definition, c->schedule))
        c->row = NULL;
    return end(c, DB_DELETE, status, diag);
}

enum status schedules_deploy(struct application *app,
                             const struct script *script, bool accept,
                             struct diag *diag)
{
    const struct schedule_declarations *list = script_schedules(script);
    const struct schedule_declarations *old = script_schedules(app->script);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < list->count; i++)
        status = deploy_one(&(struct change){.app = app,
                                             .script = script,
                                             .schedule = &list->items[i]},
                            accept, diag);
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
    enum status status = schedules_prepare(app, app->script, diag);

    if (status != STATUS_OK)
        return status;
    return deploy_one(&(struct change){.app = app,
                                       .script = app->script,
                                       .schedule = schedule},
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
        return has_digest(row->wanted, schedule) &&
               is_abandoned(app, row, db_now);
    if (row->wanted != NULL &&
        db_now - row->seen_at >= app->settings->lease_duration_us / 4)
        return true;
    return row->paused_at == 0 && row->next_at <= now;
}

/* Moves *due to the last due time that has passed. It bisects, because an
 * outage may have missed millions of them. */
static enum status find_latest(const struct change *c, int64_t *due,
                               struct diag *diag)
{
    int64_t high = c->now, probe = *due, next;

    while (*due < high) {
        enum status status = next_after(c, probe, &next, diag);

        if (status != STATUS_OK)
            return status;
        if (next <= c->now)
            *due = next;
        else
            high = probe;
        probe = *due + (high - *due) / 2;
    }
    return STATUS_OK;
}

static bool is_missed(const struct change *c, int64_t due)
{
    int64_t late = c->now - due;

    return late > LATE_US || late > (c->row->next_at - due) / 2;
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
    struct append_event *events = arena_alloc(&c->arena,
                                              BATCH * sizeof(*events));
    struct append_result results[BATCH];
    struct schedule_row *row = c->row;
    enum status status = STATUS_OK;
    size_t count = 0, bad;

    if (s->missed != SCHEDULE_ALL)
        status = find_latest(c, &row->next_at, diag);
    while (status == STATUS_OK && row->next_at <= c->now && count < BATCH) {
        int64_t due = row->next_at;

        status = next_after(c, due, &row->next_at, diag);
        if (s->missed == SCHEDULE_SKIP && is_missed(c, due))
            continue;
        events[count++] = make_event(s, due, false, &c->arena);
        row->last_at = due;
    }
    row->error = NULL;
    if (status == STATUS_OK && count > 0)
        status = emit_prepare(c->app, events, count, &bad, diag);
    if (status == STATUS_OK && count > 0)
        status = emit_write(c->app, &options, events, count, results, &bad,
                            diag);
    return status;
}

static enum status advance(struct change *c, bool *advances, struct diag *diag)
{
    enum status status = begin(c, false, diag);

    if (status != STATUS_OK || c->row == NULL ||
        !schedules_is_due(c->app, c->schedule, c->row, c->now)) {
        c->row = NULL;
        return end(c, DB_UPDATE, status, diag);
    }
    c->row->seen_at = c->db_now;
    *advances = true;
    if (!has_digest(c->row->definition, c->schedule))
        status = define(c, diag);
    else if (c->row->paused_at == 0 && c->row->next_at <= c->now)
        status = fire(c, diag);
    else
        *advances = false;
    return end(c, DB_UPDATE, status, diag);
}

static void record_error(struct change *c, const struct diag *why)
{
    const struct text message = text_of(why->message);
    struct diag ignored; /* the caller logs the first error */
    enum status status = begin(c, false, &ignored);

    if (c->row != NULL)
        c->row->error = arena_string(
            &c->arena,
            (struct text){message.data, text_utf8_prefix_chars(
                                            message, FAILURE_REASON_CHARS)});
    (void)end(c, DB_UPDATE, status, &ignored);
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
    if (status != STATUS_OK && !backoff_helps(status))
        record_error(&c, diag);
    *worked |= status == STATUS_OK && advances;
    return status;
}

enum status schedules_run_now(struct application *app,
                              const struct schedule_declaration *schedule,
                              struct uuid *id, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    int64_t now = clock_now(&app->clock);
    struct append_event event = make_event(schedule, now, true, &arena);
    struct append_result result;
    struct append_batch batch = {
        .kind = INPUT_EMIT, .events = &event, .results = &result, .count = 1};
    enum status status;
    size_t bad;

    *id = event.id = uuid_v7(&app->ids, now);
    status = append_batch_write(&batch, app, &bad, diag);
    arena_free(&arena);
    return status;
}
