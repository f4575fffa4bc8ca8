#include "app/rebuild_run.h"

#include "app/declared_table.h"
#include "app/side_by_side.h"
#include "base/memory.h"
#include "consumer/core/sources.h"
#include "consumer/run/rebuild.h"
#include "consumer/run/rebuild_key.h"
#include "consumer/run/start.h"
#include "sql_statements.h"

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
    if (sql && order->key != NULL)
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

/* With schema.create off, the table may not be dropped or created. */
static enum status refuse_table(struct application *app,
                                const struct declaration *declaration,
                                struct diag *diag)
{
    enum status status = declared_table_prepare(app, declaration, diag);

    if (status != STATUS_CONFIG)
        return status;
    if (diag != NULL)
        diag->status = STATUS_REFUSED;
    return STATUS_REFUSED;
}

static enum status rebuild_with_table(struct application *app,
                                      struct declared_consumer *declared,
                                      struct rebuild_report *report,
                                      struct diag *diag)
{
    const struct declaration *declaration = declared->declaration;
    struct consumer *c = &declared->consumer;
    enum status status = STATUS_OK;

    if (!app->settings->schema_create)
        status = refuse_table(app, declaration, diag);
    if (status == STATUS_OK)
        status = rebuild_hold(c, &report->asked, diag);
    if (status == STATUS_OK)
        status = declared_table_drop(app, declaration, diag);
    if (status == STATUS_OK)
        status = rebuild_reset_held(c, &report->reset, diag);
    if (status == STATUS_OK)
        status = declared_table_prepare(app, declaration, diag);
    return status;
}

enum status rebuild_changed(struct application *app,
                            struct declared_consumer *declared,
                            struct rebuild_report *report, struct diag *diag)
{
    const struct declaration *declaration = declared->declaration;
    struct consumer *c = &declared->consumer;
    bool unfit;
    enum status status = declared_table_unfit(app, declaration, &unfit, diag);

    if (status == STATUS_OK && unfit) {
        status = rebuild_with_table(app, declared, report, diag);
    } else if (status == STATUS_OK) {
        status = rebuild_reset_changed(c, &report->reset, diag);
        report->asked = report->reset;
    }
    if (status == STATUS_OK && !report->reset.changed)
        return diag_set(diag, STATUS_CONFLICT,
                        "the state of %s '%s' was changed concurrently",
                        c->name.type, c->name.name);
    return status;
}

static enum status run_once(struct application *app,
                            struct declared_consumer *declared,
                            const struct rebuild_order *order,
                            struct rebuild_report *report, struct diag *diag)
{
    struct consumer *c = &declared->consumer;
    struct failure failure;
    bool unfit;
    enum status status;

    *report = (struct rebuild_report){.applied = 0};
    if (order->cancel)
        return rebuild_cancel(c, &report->asked, diag);
    status = declared_table_unfit(app, declared->declaration, &unfit, diag);
    if (status != STATUS_OK)
        return status;
    if (order->key == NULL && (unfit || rebuild_is_changed(c))) {
        status = declared_table_script(app, declared->declaration, diag);
        return status == STATUS_OK
                   ? rebuild_changed(app, declared, report, diag)
                   : status;
    }
    if (unfit) /* creates the table or describes the mismatch */
        status = declared_table_prepare(app, declared->declaration, diag);
    if (status != STATUS_OK)
        return status;
    if (order->key != NULL)
        return rebuild_key(c, text_of(order->key), &report->applied, &failure,
                           diag);
    status = rebuild_ask(c, order->restart, &report->asked, diag);
    if (status == STATUS_OK &&
        (report->asked.changed || report->asked.was == CONSUMER_REBUILDING))
        status = rebuild_reset(c, &report->reset, diag);
    return status;
}

enum status rebuild_run(struct application *app,
                        const struct rebuild_order *order,
                        struct rebuild_report *report, struct diag *diag)
{
    const struct consumer_env env = declared_consumer_env(app);
    const struct declaration *declaration;
    struct declared_consumer *declared;
    int64_t end = clock_monotonic() + TRY_FOR_US;
    bool made = false; /* a missing table was created */
    enum status status = declared_consumer_find(app, order->consumer,
                                                &declaration, diag);

    if (status == STATUS_OK)
        status = check(declaration, order, diag);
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
        if (order->key == NULL && !order->cancel)
            status = sources_subscribe(&declared->consumer, diag);
        if (status == STATUS_OK)
            status = start_open(&declared->consumer, diag);
        if (status == STATUS_OK)
            status = run_once(app, declared, order, report, diag);
        if (!made && declared_table_made(app, declaration, &status, diag)) {
            made = true;
            continue;
        }
        if (status != STATUS_CONFLICT || clock_monotonic() >= end)
            break;
        status = STATUS_OK;
    }
    for (size_t i = 0; i < declaration->nsources; i++)
        declared_consumer_free(&declared[i]);
    mem_free(declared);
    return status;
}

static enum status take_hosts(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    *(int64_t *)arg = db_get_int64(row, 0);
    return STATUS_OK;
}

/* Counts the hosts that run the consumer. A replay needs at least one. */
static enum status read_hosts(struct application *app,
                              const struct consumer_name *name, int64_t *hosts,
                              struct diag *diag)
{
    const struct db_value params[] = {db_string(name->type),
                                      db_string(name->name)};

    return db_rows_each(app->db, catalog_sql(app->catalog, SQL_CONSUMER_HOSTS),
                        params, 2, take_hosts, hosts, diag);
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
    }
    declared_consumer_free(&declared);
    return status;
}
