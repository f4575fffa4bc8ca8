#include "run/host/reload.h"

#include "app/table_sources.h"
#include "base/log_limit.h"
#include "base/memory.h"
#include "consumer/core/declared.h"
#include "consumer/operate/table_readers.h"
#include "db/traits.h"
#include "deploy/deploy_tables.h"
#include "deploy/projection_deploy.h"
#include "model/saga/saga_association_store.h"
#include "model/saga/saga_declared.h"
#include "ops/status/status_declaration.h"
#include "rebuild/projection_rename.h"
#include "rebuild/side_by_side.h"
#include "run/host/host_parts.h"

void reload_report_free(struct reload_report *report)
{
    buffer_free(&report->changes);
}

/* --- checks --------------------------------------------------------------- */

/* Consumers that would be halted. */
struct halting {
    const struct declaration *first;
    /* how the declaration of `first` changed */
    struct fingerprint_change change;
    size_t count;
};

static enum status check_renamed_source(struct application *app,
                                        const struct script *script,
                                        const char *id, const char *name,
                                        struct diag *diag)
{
    const struct operate_env env = {.db = app->db, .catalog = app->catalog};
    size_t count, ntopics = 0;
    const struct declaration *list = script_declarations(script, &count);
    const char **topics = mem_alloc((count + 1) * sizeof(*topics));
    enum status status;

    for (size_t i = 0; i < count; i++)
        if (strcmp(list[i].name, name) == 0)
            topics[ntopics++] = list[i].source;
    topics[ntopics] = NULL;
    status = table_readers_check_accept(&env, id, name, topics, diag);
    mem_free(topics);
    return status;
}

/* REFUSED for a change that --accept cannot allow. */
static enum status find_halting(struct application *app,
                                const struct script *script,
                                struct halting *halting, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    enum status status = db_begin_read(app->db, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct consumer_name name = {declaration_consumer_type(&list[i]),
                                           list[i].name};
        struct fingerprint_change change;
        struct fingerprint declared;
        struct consumer_row row;
        struct shadow shadow;
        bool defers;

        status = registry_read(app->db, app->catalog, &name, &row, diag);
        if (status == STATUS_OK)
            status = projection_rename_fingerprint(app, script, &list[i],
                                                   &declared, diag);
        if (status != STATUS_OK || !declaration_is_projection(&list[i]) ||
            !declared_halts(&row, &declared, list[i].rebuild_on_change,
                            &change))
            continue;
        shadow = shadow_step_of(app, list[i].name);
        status = shadow_read(&shadow, diag);
        defers = side_by_side_defers(&shadow, &list[i]);
        shadow_free(&shadow);
        if (status == STATUS_OK && !defers)
            status = fingerprint_check_accept(&change, list[i].name, diag);
        if (status == STATUS_OK && !defers)
            status = check_renamed_source(app, script, row.id, list[i].name,
                                          diag);
        if (!defers && halting->count++ == 0) {
            halting->first = &list[i];
            halting->change = change;
        }
    }
    db_rollback(app->db);
    return status;
}

static enum status refuse_halting(const struct halting *halting,
                                  struct diag *diag)
{
    const struct declaration *first = halting->first;
    struct buffer what = BUFFER_EMPTY, others = BUFFER_EMPTY;
    struct buffer tables = BUFFER_EMPTY;

    fingerprint_describe(&halting->change, &what);
    buffer_append_string(&tables, "");
    status_declaration_tables(&halting->change, first->tables_file, first->name,
                              &tables);
    if (halting->count > 1)
        buffer_printf(&others, " (and %zu more)", halting->count - 1);
    diag_set(diag, STATUS_REFUSED,
             "%s:%d: %s '%s'%s would be halted with DECLARATION_CHANGED: %s "
             "changed since its read models were derived; set on_change = "
             "\"rebuild\", or run `moontide rebuild %s` and reload again, or "
             "keep them with `moontide reload --accept`%s",
             first->file, first->line, declaration_kind_word(first->kind),
             first->name, buffer_text(&others).data, buffer_text(&what).data,
             first->name, tables.data);
    if (first->kind == DECLARATION_PROJECTION)
        diag_append(diag, "; `rebuild --side-by-side` keeps the table complete "
                          "during the replay");
    buffer_free(&what);
    buffer_free(&others);
    buffer_free(&tables);
    return STATUS_REFUSED;
}

static const struct declaration *running_saga(const struct application *app,
                                              const char *name)
{
    size_t count;
    const struct declaration *list = script_declarations(app->script, &count);

    for (size_t i = 0; i < count; i++)
        if (list[i].kind == DECLARATION_SAGA && strcmp(list[i].name, name) == 0)
            return &list[i];
    return NULL;
}

/* Refuses scripts that would stall a saga or orphan its deadlines. */
static enum status check_sagas(struct application *app,
                               const struct script *script, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    struct buffer missing = BUFFER_EMPTY;
    enum status status = db_begin_read(app->db, diag);

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct declaration *former = running_saga(app, list[i].name);

        status = saga_declared_inspect(app->db, app->catalog, &list[i],
                                       &missing, diag);
        if (status == STATUS_OK && missing.len > 0)
            status = diag_set(diag, STATUS_REFUSED,
                              "%s:%d: saga '%s' would stall: %s", list[i].file,
                              list[i].line, list[i].name, missing.data);
        if (status == STATUS_OK && former != NULL)
            status = saga_declared_deadlines(app->db, app->catalog, former,
                                             &list[i], diag);
        if (status == STATUS_OK && former != NULL && former->nassociations > 0)
            status = saga_association_store_check(app->db, app->catalog,
                                                  &list[i], diag);
    }
    db_rollback(app->db);
    buffer_free(&missing);
    return status;
}

/* Checks the scripts against the stored declarations and sagas. */
static enum status reload_check(struct application *app,
                                const struct script *script, bool accept,
                                struct diag *diag)
{
    struct halting halting = {.count = 0};
    enum status status = find_halting(app, script, &halting, diag);

    if (status != STATUS_OK || accept)
        return status;
    return halting.count > 0 ? refuse_halting(&halting, diag)
                             : check_sagas(app, script, diag);
}

/* --- the switch ----------------------------------------------------------- */

static const struct host_consumer *
consumer_of(const struct host *host, const struct declaration *declaration)
{
    for (size_t i = 0; i < host->nconsumers; i++) {
        const struct host_consumer *hosted = &host->consumers[i];

        if (strcmp(hosted->declared.declaration->name, declaration->name) ==
                0 &&
            strcmp(hosted->declared.declaration->source, declaration->source) ==
                0)
            return hosted;
    }
    return NULL;
}

/* Keeps the learned batch size, so that the first page after a reload is not
 * too long. */
static void follow(struct host_consumer *hosted,
                   const struct host_consumer *former)
{
    struct consumer *c = &hosted->declared.consumer;

    hosted->added = former == NULL;
    if (former == NULL)
        return;
    consumer_inherit(c, &former->declared.consumer, former->started);
    if (strcmp(former->declared.declaration->version,
               hosted->declared.declaration->version) == 0)
        consumer_keep_halt(c);
}

static void take_over(struct host *host, struct script *script,
                      const struct reload_terms *terms)
{
    struct application *app = host->app;
    struct script *old = app->script;
    size_t count;
    struct host_consumer *consumers;

    app->script = script;
    host_fill_forget(host);
    script_watch(script, host->options.slot);
    consumers = host_make_consumers(host, script, &count);
    for (size_t i = 0; i < count; i++) {
        if (terms->checked)
            consumer_join(&consumers[i].declared.consumer);
        if (terms->accept)
            consumer_accept_change(&consumers[i].declared.consumer);
        follow(&consumers[i],
               consumer_of(host, consumers[i].declared.declaration));
    }
    host_free_consumers(host);
    host->consumers = consumers;
    host->nconsumers = count;
    host_lease_consumers(host);
    host_shadow_open(host, old);
}

static enum status deploy_projections(struct application *app,
                                      struct script *script, struct diag *diag)
{
    enum status status = table_sources_preview(app, script, projection_deploy,
                                               diag);

    /* Only a new source can be unavailable. The worker would retry that error
     * forever, and none of its consumers would run meanwhile. */
    if (status == STATUS_UNAVAILABLE)
        status = diag->status = STATUS_REFUSED;
    return status;
}

void host_contest(struct host *host, bool accept,
                  struct deployment_contest *contest)
{
    struct diag ignored; /* the next round gets the same error */

    if (deployment_contest(host->app, accept, contest, &ignored) != STATUS_OK)
        *contest = (struct deployment_contest){.verdict = DEPLOYMENT_LEAVE};
}

enum status host_switch(struct host *host, struct script *script,
                        const struct reload_terms *terms, struct diag *diag)
{
    struct application *app = host->app;
    const struct deployment deployment = {app, script, terms->instances,
                                          terms->ninstances, terms->accept};
    enum status status = STATUS_OK;

    if (!terms->checked)
        status = reload_check(app, script, terms->accept, diag);
    if (status == STATUS_OK)
        status = host_save(host, diag);
    if (status == STATUS_OK && !terms->checked)
        status = deployment_check(&deployment, diag);
    if (status == STATUS_OK)
        status = deploy_tables_prepare(app, script, app->script, diag);
    if (status != STATUS_OK)
        return status;
    if (!terms->checked)
        status = deploy_projections(app, script, diag);
    /* The conflict has already been retried, and no consumer runs while a
     * reload waits, so refuse the reload. */
    if (status == STATUS_CONFLICT) {
        diag->status = STATUS_REFUSED;
        return diag_wrap(diag,
                         "a projection cannot be renamed or rebuilt side by "
                         "side while another "
                         "transaction uses its tables; reload again later");
    }
    if (status != STATUS_OK)
        return status;
    host_tasks_close(host, 2 * CLOCK_SECOND, SENDER_BATCH_US);
    if (!terms->checked)
        status = deployment_claim(&deployment, diag);
    if (status != STATUS_OK)
        return status; /* the next round opens the tasks again */
    /* Errors of the new scripts must not be suppressed as repeats. */
    log_report(&app->log, true);
    if (app->log.limit != NULL)
        log_limit_forget(app->log.limit);

    /* Discard the page that was prefetched with the old filters. */
    db_withdraw(app->db);
    traits_expire(app->db);
    take_over(host, script, terms);
    if (host_shadow_arrange(host, diag) == STATUS_OK)
        host_start_consumers(host);
    return STATUS_OK; /* the next round assigns the consumers' leases */
}

static void fill_report(const struct script *from, const struct script *to,
                        struct reload_report *report)
{
    struct script_version before = {.nfiles = 0}, after = {.nfiles = 0};

    script_version_of(from, &before);
    script_version_of(to, &after);
    memcpy(report->former, before.hash, sizeof(report->former));
    memcpy(report->version, after.hash, sizeof(report->version));
    report->changed = strcmp(before.hash, after.hash) != 0;
    script_version_changes(&before, &after, &report->changes);
    script_version_free(&before);
    script_version_free(&after);
}

enum status host_reload(struct host *host, bool accept,
                        struct reload_report *report, struct diag *diag)
{
    struct application *app = host->app;
    const struct reload_terms terms = {.accept = accept};
    struct script *script;
    enum status status;

    *report = (struct reload_report){.changes = BUFFER_EMPTY};
    status = application_script(app, TEXT_NONE, &script, diag);
    if (status != STATUS_OK)
        return status;
    fill_report(app->script, script, report);
    if (!report->changed) {
        script_close(script);
        return STATUS_OK;
    }
    status = host_switch(host, script, &terms, diag);
    if (status != STATUS_OK) {
        script_close(script);
        reload_report_free(report);
        *report = (struct reload_report){.changes = BUFFER_EMPTY};
        return status;
    }
    log_write(&app->log, LOG_INFO, NULL,
              "reloaded the scripts, version %.*s: %s", SCRIPT_VERSION_SHOWN,
              report->version, report->changes.data);
    return STATUS_OK;
}
