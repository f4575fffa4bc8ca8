#include "app/rebuild/side_by_side.h"

#include "app/archived_reads.h"
#include "app/declared_table.h"
#include "app/rebuild/rebuild_skips.h"
#include "app/rebuild/shadow_tables.h"
#include "app/rebuild/side_by_side_check.h"
#include "base/hash.h"
#include "engine/rows/lost_history.h"
#include "store/schema/table_swap.h"
#include "store/topic/models/compaction.h"
#include "store/topic/read_model_topic.h"
#include "store/topic/topic_mark.h"

#define TRY_FOR_US (10 * CLOCK_SECOND)
#define PROBE_SET  "*_mt_probe"

struct request {
    struct application *app;
    const struct script *script;
    const struct declaration *declaration;
    const struct rebuild_order *order;
    struct rebuild_report *report;
    bool automatic;
    struct shadow shadow;
    bool trial;      /* leaves everything unchanged */
    bool by_default; /* the order has named no way */
};

static bool is_sql(const struct declaration *d)
{
    return d->kind == DECLARATION_SQL_PROJECTION;
}

static enum status subscribe(struct request *r, const char *source,
                             int64_t epoch, struct diag *diag)
{
    struct shadow *s = &r->shadow;
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, s->name};
    const struct lost_history history = {&r->app->topics, s->db, s->names,
                                         s->projection};
    struct high_water_mark mark;
    int64_t lost = 0;
    enum status status = topic_mark_read(&r->app->topics, s->db, source, &mark,
                                         diag);

    if (status == STATUS_OK)
        status = registry_subscribe(s->db, &name, source,
                                    r->app->settings->partitions, &r->app->ids,
                                    s->since_us, &s->row, diag);
    if (status == STATUS_OK && r->declaration->retracts &&
        read_model_topic_projection(source) != NULL)
        status = compaction_hold_take(s->db, &r->app->settings->names,
                                      s->row.id, source, diag);
    if (status == STATUS_OK)
        status = checkpoint_reset(s->db, s->row.id, source, epoch,
                                  mark.end > 0 ? mark.end : CHECKPOINT_NONE,
                                  diag);
    if (status == STATUS_OK && mark.start > 0)
        status = lost_history_read(&history, source, &lost, diag);
    if (status != STATUS_OK || mark.start == 0 || lost > 0)
        return status;
    return lost_history_accept(&history, s->row.id, source, mark.start, diag);
}

static enum status name_table(struct shadow *s, const struct declaration *d,
                              const char **name, struct diag *diag)
{
    size_t longest = 0;
    char hashed[16];

    if (is_sql(d)) {
        (void)snprintf(hashed, sizeof(hashed), "*_%06x",
                       hash_fnv1a32(text_of(d->name)) & 0xffffff);
        return shadow_step_table_name(s, hashed, name, diag);
    }
    for (size_t i = 0; i < d->nfields; i++)
        if (strlen(d->fields[i].name) > longest)
            longest = strlen(d->fields[i].name);
    /* The table's index names must also fit in TABLE_NAME_MAX. */
    longest += strlen("idx___9999_") + strlen(d->table);
    (void)snprintf(hashed, sizeof(hashed), "mt_%08x",
                   hash_fnv1a32(text_of(d->table)));
    return shadow_step_table_name(
        s, longest <= TABLE_NAME_MAX ? d->table : hashed, name, diag);
}

static enum status check_swap(struct request *r, const char *incoming,
                              struct diag *diag)
{
    struct shadow *s = &r->shadow;
    struct table_swap swap = {s->db, s->live_table, incoming, NULL};
    enum status status = name_table(s, r->declaration, &swap.retired, diag);

    if (status == STATUS_OK)
        status = table_swap_prepare(&swap, diag);
    return status == STATUS_OK ? table_swap_try(&swap, diag) : status;
}

/* Creates an empty table, or set of tables, with the declaration's shape. */
static enum status create_as(struct request *r, const char *name,
                             struct diag *diag)
{
    struct declaration copy = *r->declaration;

    if (is_sql(&copy))
        return shadow_tables_create(r->app, r->script, &copy, name,
                                    r->order->force, diag);
    copy.table = name;
    return declared_table_create(r->app->db, &copy, diag);
}

static const char *live_table_of(const struct declaration *d)
{
    return is_sql(d) ? TABLE_SWAP_LIVE_SET : d->table;
}

/* Writes the rebuild record with the phase DROPPING before creating the table,
 * so that a table left by a crash or a refusal can be found and dropped. */
static enum status create_table(struct request *r, struct diag *diag)
{
    struct shadow *s = &r->shadow;
    enum status status = shadow_step_drop(s, diag);

    if (status == STATUS_OK)
        status = name_table(s, r->declaration, &s->table, diag);
    s->phase = SHADOW_DROPPING;
    s->live_table = live_table_of(r->declaration);
    s->since_us = clock_now(&r->app->clock);
    if (status == STATUS_OK)
        status = shadow_write(s, diag);
    return status == STATUS_OK ? create_as(r, s->table, diag) : status;
}

/* If DDL cannot be rolled back, tests the swap with a probe table first. A
 * later refusal could not restore the second table of the previous rebuild. */
static enum status probe_swap(struct request *r, struct diag *diag)
{
    struct shadow *s = &r->shadow;
    const char *probe = is_sql(r->declaration) ? PROBE_SET : DB_PROBE_TABLE;
    struct diag ignored;
    enum status status;

    if ((s->phase == SHADOW_NONE
             ? !r->trial
             : !side_by_side_check_kind(s, r->declaration)) ||
        (db_abilities(s->db) & DB_CAN_UNDO_DDL) != 0)
        return STATUS_OK;
    s->live_table = live_table_of(r->declaration);
    status = table_swap_discard(s->db, probe, diag);
    if (status == STATUS_OK)
        status = create_as(r, probe, diag);
    if (status == STATUS_OK)
        status = check_swap(r, probe, diag);
    if (status == STATUS_OK)
        return table_swap_discard(s->db, probe, diag);
    db_rollback(s->db);
    (void)!table_swap_discard(s->db, probe, &ignored);
    return status;
}

/* Whether the rebuild request repeats an earlier one. A repeated request must
 * not discard a running replay or the table kept for a rollback. */
static bool is_repeat(const struct request *r)
{
    const struct shadow *s = &r->shadow;

    if (r->order->restart)
        return false;
    if (side_by_side_is_building(s, r->declaration))
        return s->rollback || !r->order->rollback;
    return s->phase == SHADOW_KEPT && !r->order->rollback && !r->by_default &&
           registry_verdict(&s->live, &r->declaration->fingerprint) ==
               FINGERPRINT_EQUAL;
}

/* Copies the read models that the replay will skip. It follows the DDL, which
 * would release the lock on some databases. */
static enum status keep_archived(struct request *r, struct diag *diag)
{
    const struct declaration *d = r->declaration;
    struct archived_rebuild archived = {.force = false};
    struct buffer columns = BUFFER_EMPTY;
    enum status status = archived_reads_judge(r->app, d, true, &archived, diag);

    buffer_append_string(&columns, "read_model_id, message_id, state");
    for (size_t i = 0; i < d->nfields; i++)
        buffer_printf(&columns, ", %s", d->fields[i].name);
    if (status == STATUS_OK)
        status = archived_rebuild_copy(&archived, r->shadow.row.id,
                                       r->shadow.table, columns.data, diag);
    buffer_free(&columns);
    return status;
}

/* A rollback is a rebuild that starts from the kept table and checkpoints. */
static enum status start(struct request *r, struct diag *diag)
{
    const struct declaration *d = r->declaration;
    struct shadow *s = &r->shadow;
    const struct side_by_side_check check = {r->app, d, r->order, s};
    int64_t epoch = shadow_next_epoch(s);
    enum status status;

    if (is_repeat(r) || (r->automatic && !side_by_side_may_start(s, d)))
        return STATUS_OK;
    status = side_by_side_check_start(&check, diag);
    if (status == STATUS_OK && !r->order->rollback)
        status = probe_swap(r, diag);
    if (r->trial && (db_abilities(s->db) & DB_CAN_UNDO_DDL) == 0)
        return status;
    if (status == STATUS_OK)
        status = r->order->rollback ? shadow_lock(s, diag)
                                    : create_table(r, diag);
    if (status == STATUS_OK)
        status = check_swap(r, s->table, diag);
    s->since_us = clock_now(&r->app->clock);
    for (size_t i = 0;
         status == STATUS_OK && !r->order->rollback && i < d->nsources; i++)
        status = subscribe(r, d->sources[i], epoch, diag);
    if (status == STATUS_OK && !r->order->rollback)
        status = keep_archived(r, diag);
    if (status == STATUS_OK && !r->order->rollback)
        status = rebuild_skips_start_shadow(r->app, s, r->script, d,
                                            r->order->replay_skipped, diag);
    if (status == STATUS_OK)
        status = registry_rebuilt(s->db, &s->row, epoch, s->since_us, diag);
    if (status == STATUS_OK)
        status = undelivered_revive(s->db, s->row.id, diag);
    if (status == STATUS_OK)
        status = registry_fingerprint_accept(s->db, &s->row, &d->fingerprint,
                                             diag);
    s->phase = SHADOW_BUILDING;
    s->rollback = r->order->rollback;
    s->keep_us = r->order->keep_us;
    s->error = s->old_snapshots = NULL;
    r->report->result.changed = true;
    return status == STATUS_OK ? shadow_write(s, diag) : status;
}

static enum status end(struct request *r, struct diag *diag)
{
    struct shadow *s = &r->shadow;

    if (s->phase == SHADOW_KEPT && r->order->cancel)
        return diag_set(diag, STATUS_REFUSED,
                        "projection '%s' has already switched to its new "
                        "table; use --rollback to return to the previous one",
                        s->projection);
    if (s->phase == SHADOW_BUILDING && r->order->finish)
        return diag_set(diag, STATUS_REFUSED,
                        "projection '%s' has not switched to its new table "
                        "yet; wait, or use --cancel",
                        s->projection);
    r->report->result.changed = s->phase != SHADOW_NONE;
    return shadow_step_drop(s, diag);
}

static enum status clean_up(struct request *r, struct diag *diag)
{
    return r->shadow.phase == SHADOW_DROPPING
               ? shadow_step_drop(&r->shadow, diag)
               : STATUS_OK;
}

static enum status with_schema_lock(struct request *r,
                                    enum status (*fn)(struct request *,
                                                      struct diag *),
                                    struct diag *diag)
{
    struct shadow *s = &r->shadow;
    enum status status = db_begin_schema(s->db, diag);

    if (status == STATUS_OK)
        status = shadow_read_record(s, diag);
    if (status == STATUS_OK &&
        (s->phase == SHADOW_SWITCHING || s->phase == SHADOW_SYNCING))
        status = diag_set(diag, STATUS_CONFLICT,
                          "projection '%s' is switching tables", s->projection);
    if (status == STATUS_OK)
        status = fn(r, diag);
    if (status == STATUS_OK && !r->trial)
        status = db_commit(s->db, NULL, diag);
    db_rollback(s->db);
    return status;
}

static enum status run_once(struct request *r, struct diag *diag)
{
    const struct rebuild_order *order = r->order;
    struct shadow *s = &r->shadow;
    bool starts = order->side_by_side || order->rollback;
    const struct side_by_side_check check = {r->app, r->declaration, order, s};
    struct diag ignored;
    enum status status = shadow_step_finish_switch(r->app, s, diag);

    *r->report = (struct rebuild_report){.side_by_side = starts ||
                                                         order->finish};
    if (status != STATUS_OK || (!starts && s->phase == SHADOW_NONE))
        return status;
    if (order->finish ||
        (order->cancel && s->live.state != CONSUMER_REBUILDING)) {
        r->report->side_by_side = true;
        return with_schema_lock(r, end, diag);
    }
    if (!starts && s->phase == SHADOW_BUILDING && !order->cancel)
        return diag_set(diag, STATUS_REFUSED,
                        "projection '%s' is being rebuilt side by side; wait "
                        "for the switch, or use --cancel first",
                        s->projection);
    if (!starts)
        return STATUS_OK;
    status = side_by_side_check_request(&check, diag);
    if (status == STATUS_OK && r->by_default && s->phase != SHADOW_BUILDING)
        status = side_by_side_check_rows(r->app, r->declaration, diag);
    if (status != STATUS_OK)
        return status;
    status = with_schema_lock(r, start, diag);
    if (status != STATUS_OK && !r->trial)
        (void)with_schema_lock(r, clean_up, &ignored);
    return status;
}

static enum status run(struct request *r, struct diag *diag)
{
    int64_t until = clock_monotonic() + TRY_FOR_US;
    enum status status;

    do
        status = run_once(r, diag);
    while (status == STATUS_CONFLICT && clock_monotonic() < until);
    r->report->phase = shadow_phase_word(r->shadow.phase);
    return status;
}

static bool is_default(const struct declaration *d,
                       const struct rebuild_order *order)
{
    return d->is_replayable && !d->rebuild_on_change && order->keys == NULL &&
           !order->in_place && !order->side_by_side && !order->cancel &&
           !order->rollback && !order->finish;
}

enum status side_by_side_run(struct application *app,
                             const struct declaration *d,
                             const struct rebuild_order *order,
                             struct rebuild_report *report, struct diag *diag)
{
    struct rebuild_order chosen = *order;
    struct request r = {.app = app,
                        .script = app->script,
                        .declaration = d,
                        .order = &chosen,
                        .report = report,
                        .shadow = shadow_step_of(app, d->name),
                        .by_default = is_default(d, order)};
    enum status status;

    chosen.side_by_side |= r.by_default;
    status = run(&r, diag);
    if (status == STATUS_REFUSED && r.by_default) {
        if (r.shadow.live.exists)
            log_write(&app->log, LOG_INFO, NULL, "%s", diag->message);
        r.order = order;
        status = run(&r, diag);
    }
    shadow_free(&r.shadow);
    return status;
}

/* Ends the rebuild if it has that phase. A cancellation that comes after the
 * switch is refused. */
static enum status discard(struct application *app, const char *projection,
                           enum shadow_phase phase, struct diag *diag)
{
    const struct rebuild_order order = {.cancel = phase == SHADOW_BUILDING,
                                        .finish = phase == SHADOW_KEPT};
    struct rebuild_report report;
    struct request r = {.app = app,
                        .order = &order,
                        .report = &report,
                        .shadow = shadow_step_of(app, projection)};
    enum status status = shadow_step_finish_switch(app, &r.shadow, diag);

    if (status == STATUS_OK &&
        (r.shadow.phase == phase || r.shadow.phase >= SHADOW_KEPT))
        status = run(&r, diag);
    shadow_free(&r.shadow);
    return status;
}

enum status side_by_side_drop_kept(struct application *app,
                                   const char *projection, struct diag *diag)
{
    return discard(app, projection, SHADOW_KEPT, diag);
}

enum status side_by_side_drop_orphan(struct application *app,
                                     const char *projection, struct diag *diag)
{
    struct shadow s = shadow_step_of(app, projection);
    enum status status = shadow_step_read(&s, diag);

    if (status == STATUS_OK && !s.live.exists && s.phase != SHADOW_NONE)
        status = side_by_side_drop_kept(app, projection, diag);
    shadow_free(&s);
    return status;
}

enum status side_by_side_drop_all_kept(struct application *app,
                                       struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);
    enum status first = STATUS_OK;
    struct diag later;

    for (const struct declaration *d = list; d < list + count; d++) {
        const enum status status = declaration_is_projection(d)
                                       ? side_by_side_drop_kept(
                                             app, d->name,
                                             first == STATUS_OK ? diag : &later)
                                       : STATUS_OK;

        if (first == STATUS_OK)
            first = status;
    }
    return first;
}

enum status side_by_side_abandon(struct application *app,
                                 const char *projection, struct diag *diag)
{
    const enum status status = discard(app, projection, SHADOW_BUILDING, diag);

    /* It has just switched, so the plan is outdated. */
    return status == STATUS_REFUSED ? diag->status = STATUS_CONFLICT : status;
}

enum status side_by_side_progress(struct application *app, const char *consumer,
                                  struct rebuild_progress *progress,
                                  struct diag *diag)
{
    struct shadow s = shadow_step_of(app, consumer);
    enum status status = shadow_step_read(&s, diag);
    bool building = s.phase == SHADOW_BUILDING;

    *progress = (struct rebuild_progress){
        .replaying = status != STATUS_OK ||
                     (s.phase >= SHADOW_BUILDING && s.phase <= SHADOW_SYNCING),
        .done = s.position,
        .through = s.replay_through > 0 ? s.replay_through : s.position,
        /* after the building phase, any host can complete the rebuild */
        .hosts = building ? s.hosts : 1,
    };
    if (status == STATUS_OK && building && s.row.state != CONSUMER_RUNNING)
        status = diag_set(diag, STATUS_FAILED,
                          "the new version of projection '%s' is %s; see "
                          "`moontide status %s`",
                          consumer, consumer_state_word(s.row.state), s.name);
    if (status == STATUS_OK && s.live.exists &&
        (!building || s.replay_through == 0))
        status = rebuild_progress_failures(app, building ? s.row.id : s.live.id,
                                           progress, diag);
    /* A dead letter blocks the rebuild until an operator resolves it. */
    if (status == STATUS_OK && building && progress->dead > 0 &&
        s.unapplied > 0)
        status = diag_set(
            diag, STATUS_FAILED,
            "projection '%s' cannot switch tables: its new version has dead "
            "letters; see `moontide status %s`",
            consumer, s.name);
    (void)snprintf(progress->id, sizeof(progress->id), "%s",
                   building ? s.row.id : s.live.id);
    shadow_free(&s);
    return status;
}

enum status side_by_side_check_unsubscribe(struct application *app,
                                           const char *consumer,
                                           struct diag *diag)
{
    const struct text stem = {consumer, shadow_name_stem(consumer)};
    struct arena arena = ARENA_EMPTY;
    struct shadow s = shadow_step_of(app, arena_string(&arena, stem));
    enum status status = stem.len > 0 ? shadow_step_read(&s, diag) : STATUS_OK;

    if (status == STATUS_OK && s.phase != SHADOW_NONE && s.live.exists)
        status = diag_set(diag, STATUS_REFUSED,
                          "'%s' belongs to a side-by-side rebuild; use "
                          "`moontide rebuild %s` with --cancel or --finish",
                          consumer, s.projection);
    shadow_free(&s);
    arena_free(&arena);
    return status;
}

enum status side_by_side_begin(struct application *app,
                               const struct script *script,
                               const struct declaration *d,
                               enum side_by_side_way way, bool trial,
                               struct diag *diag)
{
    const struct rebuild_order order = {.side_by_side = way ==
                                                        SIDE_BY_SIDE_REPLAYS,
                                        .rollback = way == SIDE_BY_SIDE_RETURNS,
                                        .keep_us = SIDE_BY_SIDE_KEEP_US};
    struct rebuild_report report = {.table = NULL};
    struct request r = {.app = app,
                        .script = script,
                        .declaration = d,
                        .order = &order,
                        .report = &report,
                        .automatic = true,
                        .shadow = shadow_step_of(app, d->name),
                        .trial = trial};
    enum status status = shadow_step_read(&r.shadow, diag);

    /* An in-place rebuild relies on the epoch rows that the sync writes. */
    if (status == STATUS_OK && d->rebuild_on_change &&
        registry_verdict(&r.shadow.live, &d->fingerprint) != FINGERPRINT_EQUAL)
        status = shadow_step_finish_switch(app, &r.shadow, diag);
    if (status == STATUS_OK && way != SIDE_BY_SIDE_NONE &&
        side_by_side_may_start(&r.shadow, d))
        status = run(&r, diag);
    if (status == STATUS_OK && report.result.changed && !trial)
        log_write(
            &app->log, LOG_INFO, &(struct log_about){.consumer = d->name}, "%s",
            order.rollback ? "returns to its kept table"
                           : "has changed, and is being rebuilt side by side");
    shadow_free(&r.shadow);
    return status;
}
