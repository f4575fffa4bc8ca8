#include "app/deploy/apply/plan_apply.h"

#include "app/deploy/apply/activation.h"
#include "app/deploy/apply/deploy_tables.h"
#include "app/deploy/apply/rekeying.h"
#include "app/deploy/apply/renaming.h"
#include "app/deploy/facts/own_code.h"
#include "app/deploy/plan/listener_tables.h"
#include "app/deploy/plan/plan.h"
#include "app/rebuild/projection_rename.h"
#include "app/rebuild/side_by_side.h"
#include "app/table_sources.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/code_note.h"
#include "engine/rows/owner.h"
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
        if ((plan_verdict(f->change, PLAN_START) == VERDICT_WARN &&
             f->change != CHANGE_SOURCE_WARNING) ||
            f->change == CHANGE_LIKELY_RENAME || f->change == CHANGE_REPEATS ||
            f->change == CHANGE_UNEVEN)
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
               : side_by_side_try(app, plan->script, &stored, diag);
}

/* A trial writes and then undoes its writes, so it is not part of the plan. */
static enum status try_rebuilds(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    enum status status = STATUS_OK;

    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++) {
        if (plan_has(plan, CHANGE_SIDE_BY_SIDE, d->name) ||
            plan_has(plan, CHANGE_REBUILD, d->name))
            status = try_rebuild(plan, d, diag);
        if (status == STATUS_REFUSED)
            diag_wrap(diag, "%s:%d: on_change", d->file, d->line);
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

/* Removes the note of a deployment that has not reached its activation. If
 * other scripts own the projection, they can still write to it, so only the
 * activation may remove the note. */
static enum status remove_unused_note(struct db *db, struct consumer_row *row,
                                      const struct declaration *d,
                                      struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    struct owner owner;
    bool unused = true;
    enum status status = STATUS_OK;

    /* The lock would disturb running hosts, so the first test is without it. */
    for (int pass = 0; status == STATUS_OK && unused && pass < 2; pass++) {
        if (pass == 1)
            status = checkpoint_lock_all(db, row->id, diag);
        if (status == STATUS_OK)
            status = code_note_is_unused(db, row, &d->fingerprint, &unused,
                                         diag);
        if (status == STATUS_OK && unused)
            status = owner_read(db, &name, &owner, diag);
        unused = status == STATUS_OK && unused && owner_is(&owner, d->version);
    }
    return unused ? code_note_clear(db, row, diag) : status;
}

/* Stores the current digests of a declaration that has not changed. */
static enum status renew_digests(const struct plan *plan,
                                 const struct declaration *d,
                                 struct consumer_row *row, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct stored_fingerprint next = row->fingerprint;

    fingerprint_renew(&next, &d->fingerprint);
    if (own_code_explains(manifest_get(&plan->previous, d->name, OWN_CODE_KEY),
                          d, &next, &arena))
        fingerprint_accept(&next, &d->fingerprint);
    arena_free(&arena);
    return registry_fingerprint_set(plan->app->db, row, &next, diag);
}

static enum status note_code(const struct plan *plan,
                             const struct declaration *d, struct diag *diag)
{
    struct application *app = plan->app;
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    struct consumer_row row;
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &row, diag);
    if (status == STATUS_OK)
        status = renew_digests(plan, d, &row, diag);
    if (status == STATUS_OK)
        status = code_note_deploy(app->db, &row, &d->fingerprint, diag);
    if (status == STATUS_OK)
        status = remove_unused_note(app->db, &row, d, diag);
    return db_end(app->db, status, diag);
}

static enum status note_projections(const struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        bool skip = !declaration_is_projection(&list[i]);

        /* Code in a side-by-side rebuild does not write to the live table. */
        if (!skip)
            status = side_by_side_read_defers(plan->app, &list[i], &skip, diag);
        if (status == STATUS_OK && !skip)
            status = note_code(plan, &list[i], diag);
        /* All workers of a host update the note at the same time. */
        if (status == STATUS_CONFLICT && !skip)
            status = note_code(plan, &list[i], diag);
    }
    return status;
}

static enum status activate_changed_types(struct plan *plan,
                                          const struct deployment *deployment,
                                          struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        if (plan_has(plan, CHANGE_TYPES, list[i].name) ||
            plan_has(plan, CHANGE_SOURCES, list[i].name))
            status = activation_change_types(deployment, &list[i], &plan->scan,
                                             diag);
    return status;
}

/* No consumer runs while a reload waits, so it does not wait for a new source,
 * or for a lock that the step has already retried. */
static enum status give_up(const struct plan *plan, enum status status,
                           struct diag *diag)
{
    if (plan->occasion != PLAN_RELOAD)
        return status;
    if (status == STATUS_UNAVAILABLE)
        return diag->status = STATUS_REFUSED;
    if (status != STATUS_CONFLICT)
        return status;
    diag->status = STATUS_REFUSED;
    return diag_wrap(diag, "a projection cannot be renamed or rebuilt side by "
                           "side while another transaction uses its tables; "
                           "reload again later");
}

static enum status apply(struct plan *plan, const struct deployment *deployment,
                         struct diag *diag)
{
    struct application *app = plan->app;
    struct deploy_tables tables = {app,
                                   plan->script,
                                   plan->occasion == PLAN_RELOAD ? app->script
                                                                 : NULL,
                                   plan,
                                   deployment->has_tables,
                                   false};
    enum status status = give_up(plan, try_rebuilds(plan, diag), diag);

    if (status == STATUS_OK && plan->occasion == PLAN_START)
        status = release_begin_rollback(&plan->state, &plan->release, diag);
    if (status == STATUS_OK)
        status = rekeying_hold(deployment, plan->rekeyed, plan->nrekeyed, diag);
    if (status == STATUS_OK)
        status = deploy_tables_create(&tables, diag);
    if (!tables.committed && (plan_has(plan, CHANGE_REBUILD, NULL) ||
                              plan_has(plan, CHANGE_RENAMED, NULL)))
        status = give_up(plan, status, diag);
    if (status == STATUS_OK)
        status = renaming_apply(plan, diag);
    if (status == STATUS_OK)
        status = activate_changed_types(plan, deployment, diag);
    if (status == STATUS_OK)
        status = side_by_side_on_change(app, plan->script, diag);
    if (status == STATUS_OK)
        status = note_projections(plan, diag);
    if (status == STATUS_OK && !tables.exist)
        status = deploy_tables_record(&tables, diag);
    for (size_t i = 0; status != STATUS_OK && i < plan->nrekeyed; i++)
        rekeying_release(app, &plan->rekeyed[i]);
    return status != STATUS_OK && tables.committed
               ? diag_append(diag, DEPLOYMENT_INTERRUPTED)
               : status;
}

static enum status run(void *arg, struct diag *diag)
{
    const struct deployment *deployment = arg;
    struct application *app = deployment->app;
    struct plan plan = {.app = app,
                        .script = deployment->script,
                        .occasion = deployment->script == app->script
                                        ? PLAN_START
                                        : PLAN_RELOAD,
                        .accept = deployment->accept,
                        .skips_sources = deployment->findings == NULL};
    enum status status = plan_make(&plan, diag);

    if (status == STATUS_OK && plan.occasion == PLAN_RELOAD &&
        app->settings->schema_create)
        status = listener_tables_each(&plan, try_column_types, diag);
    if (status == STATUS_UNAVAILABLE)
        status = give_up(&plan, status, diag);

    if (deployment->findings != NULL) {
        buffer_clear(deployment->findings);
        plan_write(&plan, FINDINGS_MAX, deployment->findings);
    }
    if (status == STATUS_OK)
        status = plan_refusal(&plan, diag);
    if (status == STATUS_OK)
        status = apply(&plan, deployment, diag);
    if (status == STATUS_OK)
        log_warnings(&plan);
    plan_free(&plan);
    return status;
}

enum status plan_apply(struct deployment *deployment, struct diag *diag)
{
    struct application *app = deployment->app;

    return deployment->script == app->script
               ? run(deployment, diag)
               : table_sources_preview(app, deployment->script, run, deployment,
                                       diag);
}
