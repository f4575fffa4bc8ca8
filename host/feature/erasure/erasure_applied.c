#include "feature/erasure/erasure_applied.h"

#include "base/hash.h"
#include "base/system.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/skipped.h"
#include "engine/rows/undelivered.h"
#include "feature/erasure/erasure_announce.h"
#include "model/handler_unit.h"
#include "sql_statements.h"

#define POLL_US (CLOCK_SECOND / 20)
#define POLLS   100

#define UNAPPLIED "it has not applied " MESSAGE_FORGOTTEN

struct standing {
    struct erasure_work *work;
    const struct declaration *source;
    struct consumer_row row;
    struct message event;
    struct checkpoints checkpoints;
    struct checkpoint_lock lock;
    bool behind, undelivered, skipped;
};

static void take_key(void *arg, struct text key)
{
    struct standing *s = arg;
    const int partition = hash_partition(key, s->checkpoints.partitions);

    s->behind |= s->checkpoints.position[partition] < s->event.position;
}

static enum status read_failures(struct standing *s, struct diag *diag)
{
    struct application *app = s->work->app;
    const int64_t at = s->event.position;
    struct undelivered_recorded *rows;
    struct skips skips = {.arena = ARENA_EMPTY};
    size_t count = 0;
    enum status status = undelivered_recorded(
        app->db, s->row.id, s->source->source, at - 1, at, &s->work->arena,
        &rows, &count, diag);

    if (status == STATUS_OK)
        status = skips_read(app->db, s->row.id, s->source->source, at - 1, at,
                            &skips, diag);
    s->undelivered = count > 0;
    s->skipped = skips_hold_any(&skips, at);
    skips_free(&skips);
    return status;
}

static enum status read_standing(struct standing *s, struct diag *diag)
{
    struct application *app = s->work->app;
    const struct handler handler = script_handler(app->script);
    struct failure ignored;
    enum status status;

    checkpoints_init(&s->checkpoints, app->settings->partitions);
    status = checkpoint_read(app->db, s->row.id, s->source->source,
                             &s->checkpoints, &s->lock, diag);
    if (status == STATUS_OK)
        status = erasure_work_link(s->work, s->source, &s->event, diag);
    if (status == STATUS_OK &&
        handler_unit_keys(&handler, s->source, &s->event, 1, take_key, s,
                          &ignored) != STATUS_OK)
        s->behind = true;
    checkpoints_free(&s->checkpoints);
    if (status == STATUS_REFUSED) { /* no host has subscribed the source */
        s->behind = true;
        return STATUS_OK;
    }
    return status == STATUS_OK ? read_failures(s, diag) : status;
}

static enum erasure_progress judge(const struct standing *s, int64_t hosts,
                                   const char **reason)
{
    if (s->undelivered) {
        *reason = UNAPPLIED "; retry the undelivered messages of that key";
        return PROGRESS_WAITING;
    }
    if (s->skipped) {
        *reason = "it skipped " MESSAGE_FORGOTTEN "; forget the subject again";
        return PROGRESS_SKIPPED;
    }
    if (!s->behind)
        return PROGRESS_APPLIED;
    if (s->row.exists &&
        (s->row.state == CONSUMER_PAUSED || s->row.state == CONSUMER_HALTED)) {
        *reason = UNAPPLIED "; resume it";
        return PROGRESS_WAITING;
    }
    *reason = hosts > 0 ? UNAPPLIED " yet" : UNAPPLIED "; run a host";
    return hosts > 0 ? PROGRESS_RUNNING : PROGRESS_WAITING;
}

enum status erasure_applied_read(struct erasure_work *work,
                                 const struct declaration *d,
                                 enum erasure_progress *progress,
                                 const char **reason, struct diag *diag)
{
    struct application *app = work->app;
    const struct consumer_name name = {declaration_consumer_type(d), d->name};
    const struct db_value params[] = {db_string(name.type), db_string(d->name)};
    struct standing s = {.work = work, .source = erasure_announce_source(d)};
    int64_t hosts = 0;
    bool found;
    enum status status;

    *progress = PROGRESS_APPLIED;
    if (s.source == NULL)
        return STATUS_OK;
    status = erasure_announce_find(work, s.source->source, &s.event, diag);
    if (status != STATUS_OK || s.event.position == 0)
        return status;
    status = registry_read(app->db, &name, &s.row, diag);
    s.behind = !s.row.exists;
    if (status == STATUS_OK && s.row.exists)
        status = read_standing(&s, diag);
    if (status == STATUS_OK)
        status = db_query_int64(app->db,
                                DB_BIND_ALL(SQL_CONSUMER_HOSTS, params), &hosts,
                                &found, diag);
    *progress = judge(&s, hosts, reason);
    return status;
}

/* Sets *running if waiting can help. Otherwise reports the projections. */
static enum status poll_all(struct erasure_work *work, bool waits,
                            bool *running, bool *applied, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(work->app->script,
                                                         &count);
    const char **reasons = arena_alloc_zero(&work->arena,
                                            (count + 1) * sizeof(*reasons));
    enum status status = db_begin_read(work->app->db, diag);

    *running = false;
    *applied = true;
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        enum erasure_progress progress = PROGRESS_APPLIED;

        if (erasure_applied_matters(&list[i]))
            status = erasure_applied_read(work, &list[i], &progress,
                                          &reasons[i], diag);
        *running |= waits && progress == PROGRESS_RUNNING;
        *applied &= progress == PROGRESS_APPLIED;
    }
    db_rollback(work->app->db);
    for (size_t i = 0; !*running && i < count; i++)
        if (reasons[i] != NULL)
            erasure_work_remaining(work, "sql-projections", NULL, list[i].name,
                                   reasons[i]);
    return status;
}

enum status erasure_applied_await(struct erasure_work *work, bool waits,
                                  bool *applied, struct diag *diag)
{
    for (int poll = 1;; poll++) {
        struct diag ignored;
        bool running;
        const enum status status = poll_all(
            work,
            waits && poll < POLLS &&
                erasure_work_check_stop(work, &ignored) == STATUS_OK,
            &running, applied, diag);

        if (status != STATUS_OK || !running)
            return status;
        system_sleep(POLL_US);
    }
}
