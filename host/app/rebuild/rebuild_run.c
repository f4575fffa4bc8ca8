#include "app/rebuild/rebuild_run.h"

#include "app/archived_reads.h"
#include "app/declared_table.h"
#include "app/rebuild/projection_rename.h"
#include "app/rebuild/rebuild_readers.h"
#include "app/rebuild/side_by_side.h"
#include "app/rebuild/table_setup.h"
#include "base/memory.h"
#include "base/system.h"
#include "engine/core/sources.h"
#include "engine/step/rebuild.h"
#include "engine/step/start.h"
#include "sql_statements.h"
#include "store/schema/table_definition.h"

/* How long a rebuild retries after conflicts with other transactions. */
#define TRY_FOR_US (10 * CLOCK_SECOND)

static enum status check(const struct declaration *declaration,
                         const struct rebuild_order *order, struct diag *diag)
{
    bool sql = declaration->kind == DECLARATION_SQL_PROJECTION;

    if (!declaration_is_projection(declaration))
        return diag_set(
            diag, STATUS_REFUSED,
            "%s '%s' cannot be rebuilt: that would repeat its effects",
            declaration_kind_word(declaration->kind), declaration->name);
    if (order->cancel || order->side_by_side)
        return STATUS_OK;
    if (sql && order->keys != NULL)
        return diag_set(diag, STATUS_REFUSED,
                        "sql_projection '%s' keeps no state per key: rebuild "
                        "it without --key",
                        declaration->name);
    if (sql && !declaration->resettable)
        return diag_set(
            diag, STATUS_REFUSED,
            "sql_projection '%s' (%s:%d) has no reset: add reset = "
            "function(ctx) ... end to empty its tables before a rebuild",
            declaration->name, declaration->file, declaration->line);
    return STATUS_OK;
}

static enum status check_sql_tables(struct application *app,
                                    const struct declaration *d, bool writes,
                                    struct diag *diag)
{
    struct fingerprint_change change;
    bool runs;
    enum status status = declared_table_read_change(app, d, &change, &runs,
                                                    diag);

    if (status == STATUS_OK)
        status = table_definition_check(app->db, d->tables_sql,
                                        writes &&
                                            change.part[FINGERPRINT_SHAPE] &&
                                            app->settings->schema_create,
                                        diag);
    if (status != STATUS_REFUSED)
        return status;
    diag_wrap(diag, "sql_projection '%s' cannot be rebuilt", d->name);
    return diag_append(
        diag,
        "; %s only creates missing tables, so alter or drop this one first",
        d->tables_file);
}

static enum status try_table(struct application *app,
                             const struct declaration *d, bool force,
                             struct diag *diag)
{
    struct query_table_change change = {.force = force, .trial = true};
    enum status status = db_begin_schema(app->db, diag);

    if (status == STATUS_OK)
        status = declared_table_change(app, d, &change, diag);
    db_rollback(app->db);
    /* Ignore a conflict on a table that is in use: the real change waits for
     * the table. */
    return status == STATUS_CONFLICT ? STATUS_OK : status;
}

/* Returns the startup error as REFUSED. With schema.create off, that error
 * describes how to change the table manually. */
static enum status refuse_table(struct application *app,
                                const struct declaration *d, struct diag *diag)
{
    enum status status = declared_table_prepare(app, d, diag);

    if (status == STATUS_CONFIG)
        status = diag->status = STATUS_REFUSED;
    return status;
}

static enum status check_start(struct application *app,
                               const struct declaration *d, bool force,
                               bool writes, bool *unfit, struct diag *diag)
{
    enum status status = declared_table_unfit(app, d, unfit, diag);

    if (status == STATUS_OK && *unfit && !app->settings->schema_create)
        status = refuse_table(app, d, diag);
    if (status == STATUS_OK && !force && !d->passes_gaps)
        status = rebuild_check_history(
            &(struct lost_history){&app->topics, app->db, &app->settings->names,
                                   d->name},
            d->sources, d->nsources, diag);
    if (status == STATUS_OK && !force && !d->passes_gaps)
        status = archived_reads_judge(
            app, d, false, &(struct archived_rebuild){.table_changes = *unfit},
            diag);
    if (status == STATUS_OK && !force && d->tables_file != NULL)
        status = check_sql_tables(app, d, writes, diag);
    return status;
}

enum status rebuild_run_check(struct application *app,
                              const struct declaration *d, bool trial,
                              struct diag *diag)
{
    bool unfit;
    enum status status = check_start(app, d, false, trial, &unfit, diag);

    return status == STATUS_OK && unfit && trial
               ? try_table(app, d, false, diag)
               : status;
}

struct table_task {
    struct application *app;
    const struct declaration *declaration;
    struct query_table_change change;
};

static enum status change_table(void *arg, bool *changed, struct diag *diag)
{
    struct table_task *task = arg;
    enum status status = declared_table_change(task->app, task->declaration,
                                               &task->change, diag);

    *changed = task->change.done != NULL;
    return status;
}

/* An unchanged tables file has run before, so it may fail now if it lacks IF
 * NOT EXISTS. */
static enum status prepare_sql(struct application *app,
                               const struct declaration *d, bool force,
                               struct diag *diag)
{
    struct table_setup_item item = {d, true, !force};
    struct table_setup setup = {
        .app = app, .script = app->script, .items = &item, .count = 1};
    struct fingerprint_change change;
    bool runs;
    enum status status = declared_table_read_change(app, d, &change, &runs,
                                                    diag);

    if (status == STATUS_OK)
        status = table_setup_run(&setup, diag);
    if (status != STATUS_CONFIG || change.verdict == FINGERPRINT_NEW ||
        change.part[FINGERPRINT_SHAPE])
        return status;
    item.creates = false;
    return table_setup_run(&setup, diag);
}

static enum status start(struct application *app,
                         struct declared_consumer *declared,
                         struct rebuild_terms terms,
                         struct rebuild_report *report, struct diag *diag)
{
    const struct declaration *d = declared->declaration;
    struct table_task task = {app, d, {.force = terms.force}};
    bool unfit;
    enum status status = check_start(app, d, terms.force, true, &unfit, diag);

    if (status == STATUS_OK && unfit &&
        (db_abilities(app->db) & DB_CAN_UNDO_DDL) == 0)
        status = try_table(app, d, terms.force, diag);
    if (status == STATUS_OK && d->kind == DECLARATION_SQL_PROJECTION)
        status = prepare_sql(app, d, terms.force, diag);
    if (status != STATUS_OK)
        return status;
    terms.change_table = unfit ? change_table : NULL;
    terms.arg = &task;
    status = rebuild_start(&declared->consumer, &terms, &report->result, diag);
    report->table = task.change.done;
    return status;
}

enum status rebuild_run_on_change(struct application *app,
                                  struct declared_consumer *declared,
                                  struct diag *diag)
{
    struct rebuild_report report = {.table = NULL};
    enum status status = start(app, declared,
                               (struct rebuild_terms){.only_if_changed = true},
                               &report, diag);

    if (status == STATUS_OK && report.result.changed)
        log_write(&app->log, LOG_INFO,
                  &(struct log_about){.consumer = declared->declaration->name},
                  "is being rebuilt because of on_change: its table had a "
                  "different shape and was %s",
                  report.table != NULL ? report.table : "altered");
    return status;
}

static enum status run_once(struct application *app,
                            struct declared_consumer *declared,
                            const struct rebuild_order *order,
                            struct rebuild_report *report, struct diag *diag)
{
    const struct rebuild_terms terms = {
        .restart = order->restart,
        .force = order->force,
        .replay_skipped = order->replay_skipped};
    struct consumer *c = &declared->consumer;
    enum status status;

    *report = (struct rebuild_report){.table = NULL};
    if (!order->cancel && order->keys == NULL)
        return start(app, declared, terms, report, diag);
    status = start_open(c, diag);
    if (status == STATUS_OK && order->cancel)
        return rebuild_cancel(c, &report->result, diag);
    if (status == STATUS_OK)
        status = declared_table_prepare(app, declared->declaration, diag);
    if (status != STATUS_OK)
        return status;
    return rebuild_keys(app, declared, order->keys, &report->rebuilt, diag);
}

enum status rebuild_run(struct application *app,
                        const struct rebuild_order *order,
                        struct rebuild_report *report, struct diag *diag)
{
    const struct consumer_env env = declared_consumer_env(app);
    const struct declaration *declaration;
    struct declared_consumer *declared;
    int64_t end = clock_monotonic() + TRY_FOR_US;
    enum status status = declared_consumer_find(app, order->consumer,
                                                &declaration, diag);

    if (status == STATUS_OK)
        status = check(declaration, order, diag);
    if (status == STATUS_OK)
        status = projection_rename_check_former(app, app->script, declaration,
                                                diag);
    if (status == STATUS_OK && order->keys == NULL && !order->cancel &&
        !order->finish && !order->rollback)
        status = rebuild_readers_check(app, app->script, declaration, diag);
    if (status == STATUS_OK)
        status = side_by_side_run(app, declaration, order, report, diag);
    if (status != STATUS_OK || report->side_by_side)
        return status;
    declared = mem_alloc(declaration->nsources * sizeof(*declared));
    for (size_t i = 0; i < declaration->nsources; i++) {
        declared_consumer_init(&declared[i], app, &env,
                               declaration_source(declaration, i));
        if (i > 0)
            sources_link(&declared->consumer, &declared[i].consumer, NULL);
    }
    while (status == STATUS_OK) {
        status = run_once(app, declared, order, report, diag);
        if (status != STATUS_CONFLICT || clock_monotonic() >= end)
            break;
        if (db_is_lock_timeout(diag))
            system_sleep(DB_DDL_PAUSE_US);
        status = STATUS_OK;
    }
    if (status == STATUS_CONFLICT && db_is_lock_timeout(diag))
        diag_wrap(diag,
                  "another session, such as a backup, is using a table of "
                  "'%s'; try again later",
                  declaration->name);
    for (size_t i = 0; i < declaration->nsources; i++)
        declared_consumer_free(&declared[i]);
    mem_free(declared);
    return status;
}

/* Counts the hosts that run the consumer. A replay needs at least one. */
static enum status read_hosts(struct application *app,
                              const struct consumer_name *name, int64_t *hosts,
                              struct diag *diag)
{
    bool found;

    return db_query_int64(
        app->db,
        SQL(CONSUMER_HOSTS, db_string(name->type), db_string(name->name)),
        hosts, &found, diag);
}

static enum status take_failures(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct rebuild_progress *progress = arg;

    (void)diag;
    progress->failed = db_get_int64(row, 0);
    progress->dead = db_get_int64(row, 1);
    return STATUS_OK;
}

enum status rebuild_progress_failures(struct application *app,
                                      const char *consumer_id,
                                      struct rebuild_progress *progress,
                                      struct diag *diag)
{
    return db_rows_each(app->db,
                        SQL(UNDELIVERED_FAILURES, db_string(consumer_id)),
                        take_failures, progress, diag);
}

enum status rebuild_progress_read(struct application *app, const char *consumer,
                                  struct rebuild_progress *progress,
                                  struct diag *diag)
{
    const struct consumer_env env = declared_consumer_env(app);
    const struct declaration *declaration;
    struct declared_consumer declared;
    const struct consumer *c = &declared.consumer;
    struct sources_replay replay;
    enum status status = declared_consumer_find(app, consumer, &declaration,
                                                diag);

    *progress = (struct rebuild_progress){.done = 0};
    if (status != STATUS_OK)
        return status;
    declared_consumer_init(&declared, app, &env, declaration);
    status = start_open(&declared.consumer, diag);
    if (status == STATUS_OK)
        status = sources_read_replay(c, &replay, diag);
    if (status == STATUS_OK) {
        *progress = (struct rebuild_progress){
            .replaying = replay.through != CHECKPOINT_NONE,
            .state = c->row.state,
            .done = replay.done,
            .through = replay.through,
            .since_us = c->row.state_since,
        };
        if (progress->replaying || progress->state == CONSUMER_REBUILDING)
            status = read_hosts(app, &c->name, &progress->hosts, diag);
        else
            status = rebuild_progress_failures(app, c->row.id, progress, diag);
    }
    declared_consumer_free(&declared);
    return status;
}
