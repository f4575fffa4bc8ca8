#include "app/deploy/apply/plan_apply.h"

#include "app/deploy/apply/deploy_tables.h"
#include "app/deploy/apply/projection_switch.h"
#include "app/deploy/apply/renaming.h"
#include "app/deploy/plan/listener_tables.h"
#include "app/deploy/plan/plan.h"
#include "app/rebuild/projection_rename.h"
#include "app/rebuild/side_by_side.h"
#include "app/table_sources.h"
#include "store/schema/decimal_columns.h"
#include "store/schema/table_definition.h"

/* They must fit into one message of a worker to its supervisor. */
#define FINDINGS_MAX (48 * 1024)

static void log_warning(const struct plan *plan, const struct finding *f)
{
    struct buffer fields = BUFFER_EMPTY;

    log_field(&fields, "code", text_of(plan_code(f->change)));
    log_write(&plan->app->log, LOG_WARN,
              &(struct log_about){
                  .consumer = f->name, .fields = fields.data, .every = true},
              "%s", f->message);
    buffer_free(&fields);
}

static void log_warnings(const struct plan *plan)
{
    /* A consumer reports its own halt, and a source its warnings. */
    for (const struct finding *f = plan->findings;
         f != NULL && f < plan->findings + plan->count; f++)
        if (f->change == CHANGE_DECLARATION &&
            projection_switch_accepts(plan, f->name))
            log_write(&plan->app->log, LOG_WARN,
                      &(struct log_about){.consumer = f->name},
                      "continues with the accepted declaration, and its read "
                      "models are kept unchanged");
        else if ((f->verdict == VERDICT_WARN || f->verdict == VERDICT_ACCEPT) &&
                 f->change != CHANGE_SOURCE_WARNING &&
                 f->change != CHANGE_DECLARATION)
            log_warning(plan, f);
}

static enum status try_rebuild(struct plan *plan, const struct declaration *d,
                               struct diag *diag)
{
    struct application *app = plan->app;
    struct declaration stored;
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = projection_rename_stored(app, plan->script, d, &plan->arena,
                                          &stored, diag);
    db_rollback(app->db);
    if (status != STATUS_OK)
        return status;
    return plan_has(plan, CHANGE_REBUILD, d->name)
               ? rebuild_run_check(app, &stored, true, diag)
               : side_by_side_begin(app, plan->script, &stored,
                                    projection_switch_way(plan, d->name), true,
                                    diag);
}

/* A trial writes and then undoes its writes, so it is not part of the plan. */
static enum status try_rebuilds(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    enum status status = STATUS_OK;

    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++) {
        if (projection_switch_way(plan, d->name) != SIDE_BY_SIDE_NONE ||
            plan_has(plan, CHANGE_REBUILD, d->name))
            status = try_rebuild(plan, d, diag);
        if (status == STATUS_REFUSED && d->follows_code)
            diag_append(diag,
                        "; or run `moontide rebuild %s --in-place`, or keep "
                        "its rows with on_change = \"continue\"",
                        d->name);
        if (status == STATUS_REFUSED)
            diag_wrap(diag, "%s:%d%s", d->file, d->line,
                      d->follows_code ? "" : ": on_change");
    }
    return status;
}

/* Comparing column types needs a temporary table, so a plan cannot do it. */
static enum status try_column_types(struct application *app,
                                    const struct declaration *d,
                                    struct diag *diag)
{
    return table_definition_check(app->db, d->tables_sql, true, diag);
}

static enum status begin_rebuilds(const struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    enum status status = STATUS_OK;

    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++) {
        const enum side_by_side_way way = projection_switch_way(plan, d->name);

        if (plan_has(plan, CHANGE_ABANDONED, d->name))
            status = side_by_side_abandon(plan->app, d->name, diag);
        if (status == STATUS_OK &&
            (way != SIDE_BY_SIDE_NONE || d->rebuild_on_change) &&
            !plan_has(plan, CHANGE_NO_REBUILD, d->name))
            status = side_by_side_begin(plan->app, plan->script, d, way, false,
                                        diag);
    }
    return status;
}

/* A kept table belongs to the former name. */
static enum status drop_renamed_kept(const struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    enum status status = STATUS_OK;

    for (const struct declaration *d = list; d < list + count; d++) {
        const char *former = NULL;

        if (status != STATUS_OK || !declaration_is_projection(d) ||
            !plan_has(plan, CHANGE_RENAMED, d->name))
            continue;
        status = db_begin_read(plan->app->db, diag);
        if (status == STATUS_OK)
            status = projection_rename_pending(plan->app, d, &former, diag);
        db_rollback(plan->app->db);
        if (status == STATUS_OK && former != NULL)
            status = side_by_side_drop_kept(plan->app, former, diag);
    }
    return status;
}

/* No consumer runs while a deployment waits, so it does not wait for a new
 * source, or for a lock that the step has already retried. */
static enum status give_up(const struct plan *plan, enum status status,
                           struct diag *diag)
{
    if (plan->occasion == PLAN_START)
        return status;
    if (status == STATUS_UNAVAILABLE)
        return diag->status = STATUS_REFUSED;
    if (status != STATUS_CONFLICT)
        return status;
    diag->status = STATUS_REFUSED;
    return diag_wrap(diag, "a projection cannot be renamed or rebuilt side by "
                           "side while another transaction uses its tables; "
                           "deploy again later");
}

static enum status apply(struct plan *plan, struct deployment *deployment,
                         struct diag *diag)
{
    struct application *app = plan->app;
    const bool restarts = deployment->offer.number == 0;
    struct deploy_tables tables = {
        app, plan->script,
        /* `dev` has dropped the tables that it rebuilds. */
        plan->lineage.is_current || plan->is_edit ? NULL : plan->former, plan,
        deployment->has_tables, false};
    enum status status = restarts
                             ? STATUS_OK
                             : give_up(plan, try_rebuilds(plan, diag), diag);

    if (status == STATUS_OK)
        status = deployment_begin(deployment, diag);
    if (status == STATUS_OK && plan_has(plan, CHANGE_DECIMALS, NULL))
        status = decimal_columns_convert(app->db, diag);
    if (status == STATUS_OK)
        status = drop_renamed_kept(plan, diag);
    if (status == STATUS_OK)
        status = deploy_tables_create(&tables, diag);
    if (!tables.committed && (plan_has(plan, CHANGE_REBUILD, NULL) ||
                              plan_has(plan, CHANGE_RENAMED, NULL)))
        status = give_up(plan, status, diag);
    if (status == STATUS_OK && !restarts)
        status = renaming_apply(plan, diag);
    if (status == STATUS_OK)
        status = begin_rebuilds(plan, diag);
    if (status == STATUS_OK && !tables.exist)
        status = deploy_tables_record(&tables, diag);
    deployment->plan = plan;
    if (status == STATUS_OK && !restarts)
        status = deployment_activate(deployment, diag);
    deployment->plan = NULL;
    return status != STATUS_OK && tables.committed && !restarts
               ? diag_append(diag, DEPLOYMENT_INTERRUPTED)
               : status;
}

struct pass {
    struct deployment *deployment;
    bool applies;
};

static enum status run(void *arg, struct diag *diag)
{
    const struct pass *pass = arg;
    struct deployment *deployment = pass->deployment;
    struct application *app = deployment->app;
    struct plan plan = {.app = app,
                        .script = deployment->script,
                        .occasion = deployment->origin == RELEASE_BY_START
                                        ? PLAN_START
                                        : PLAN_DEPLOY,
                        .accepts = deployment->accepts,
                        .former = deployment->previous,
                        .scan = &deployment->scan,
                        .unloaded = &deployment->unloaded,
                        .is_edit = deployment->origin == RELEASE_BY_DEV,
                        .skips_sources = deployment->findings == NULL};
    enum status status = plan_make(&plan, diag);

    if (status == STATUS_OK && plan.former != NULL &&
        !plan.lineage.is_current && app->settings->schema_create)
        status = listener_tables_each(&plan, try_column_types, diag);
    if (status == STATUS_UNAVAILABLE)
        status = give_up(&plan, status, diag);

    if (deployment->findings != NULL) {
        buffer_clear(deployment->findings);
        plan_write(&plan, FINDINGS_MAX, deployment->findings);
    }
    if (status == STATUS_OK)
        status = plan_refusal(&plan, diag);
    if (status == STATUS_OK && pass->applies)
        status = apply(&plan, deployment, diag);
    if (status == STATUS_OK && pass->applies)
        log_warnings(&plan);
    plan_free(&plan);
    return status;
}

static enum status run_pass(struct pass pass, struct diag *diag)
{
    struct application *app = pass.deployment->app;
    struct script *script = pass.deployment->script;

    return script == app->script
               ? run(&pass, diag)
               : table_sources_preview(app, script, run, &pass, diag);
}

enum status plan_apply_check(struct deployment *deployment, struct diag *diag)
{
    return run_pass((struct pass){deployment, false}, diag);
}

enum status plan_apply(struct deployment *deployment, struct diag *diag)
{
    return run_pass((struct pass){deployment, true}, diag);
}
