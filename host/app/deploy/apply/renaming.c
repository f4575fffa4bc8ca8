/*
 * A rename changes the name in the consumer's row. Checkpoints and undelivered
 * messages refer to its id, and need no change. Saga rows and manifest entries
 * are stored by name, so the rows are renamed and the entries copied.
 *
 * Invariant: the two names never both run. One transaction, under the
 * checkpoint locks, renames the consumer, deletes its leases, and records the
 * new name as the successor of the former one.
 *
 * Example: `mail`, at 500, becomes `notify` with renamed_from = "mail", and
 * continues at 501. A host of the former scripts loses its leases, and finds
 * the successor. Without that record, it would register `mail` as a new
 * consumer, and both would send each mail.
 */
#include "app/deploy/apply/renaming.h"

#include "app/deploy/plan/consumer_rename.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/former.h"
#include "model/saga/saga_table.h"
#include "sql_statements.h"

static enum status run(const struct consumer_rename *r,
                       enum sql_statement statement, const char *first,
                       const char *second, struct diag *diag)
{
    struct application *app = r->plan->app;
    const struct db_value params[] = {db_string(first), db_string(second)};
    const struct db_sql *sql = statement == SQL_RENAME_SAGA_INSTANCES
                                   ? saga_table_sql(app->db,
                                                    text_of(r->d->name),
                                                    statement)
                                   : db_sql_of(app->db, statement);

    return db_execute(app->db, DB_BIND_N(sql, params, 2), NULL, diag);
}

/* The entries that describe the former name let the activation check its
 * key. */
static enum status move_manifest(const struct consumer_rename *r,
                                 struct diag *diag)
{
    const struct manifest *manifest = &r->plan->previous;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < manifest->count; i++)
        if (strcmp(manifest->entries[i].name, r->former) == 0)
            status = manifest_put(
                &r->plan->state, manifest,
                &(struct state_row){r->d->name, manifest->entries[i].key,
                                    manifest->entries[i].value},
                diag);
    return status;
}

static enum status move(struct consumer_rename *r, struct diag *diag)
{
    struct application *app = r->plan->app;
    const struct consumer_name former = {declaration_consumer_type(r->d),
                                         r->former};
    const char *to = r->d->name;
    const bool saga = r->d->kind == DECLARATION_SAGA;
    const struct {
        bool applies;
        enum sql_statement statement;
        const char *first, *second;
    } steps[] = {

        {true, SQL_CONSUMER_RENAME, r->row.id, to},
        {true, SQL_UNSUBSCRIBE_LEASES, former.type, r->former},
        {true, SQL_UNSUBSCRIBE_LEASES, former.type, to},
        {declaration_is_projection(r->d), SQL_RENAME_REPLAY_SKIPS, r->former,
         to},
        {saga, SQL_RENAME_SAGA_INSTANCES, r->former, to},
        {saga, SQL_RENAME_SAGA_DEADLINES, r->former, to},
        {saga, SQL_RENAME_SAGA_STEPS, r->former, to},
        {saga, SQL_RENAME_SAGA_ASSOCIATIONS, r->former, to},
    };
    enum status status = STATUS_OK;

    for (size_t i = 0;
         status == STATUS_OK && i < sizeof(steps) / sizeof(*steps); i++)
        if (steps[i].applies)
            status = run(r, steps[i].statement, steps[i].first, steps[i].second,
                         diag);
    if (status == STATUS_OK)
        status = former_write(app->db, former_name_of(&former, &r->arena), to,
                              diag);
    return status == STATUS_OK ? move_manifest(r, diag) : status;
}

static enum status change(struct consumer_rename *r, struct diag *diag)
{
    const struct plan *plan = r->plan;
    struct application *app = plan->app;
    const struct consumer_name name = {declaration_consumer_type(r->d),
                                       r->d->name};
    const char *current = NULL;
    enum status status = consumer_rename_find(r, diag);

    if (status == STATUS_OK && r->former != NULL) {
        status = checkpoint_lock_all(app->db, r->row.id, diag);
        /* Another host may have renamed it meanwhile. */
        if (status == STATUS_OK)
            status = consumer_rename_find(r, diag);
    }
    if (status == STATUS_OK && r->former == NULL && r->successor != NULL)
        status = consumer_rename_successor(app, plan->script, r->d, &r->arena,
                                           &current, diag);
    if (status == STATUS_OK && current != NULL)
        return diag_set(diag, STATUS_CONFLICT,
                        "%s '%s' was renamed to '%s' after the plan was made",
                        name.type, name.name, current);
    if (status == STATUS_OK && r->successor != NULL)
        status = former_write(app->db, former_name_of(&name, &r->arena), NULL,
                              diag);
    return status == STATUS_OK && r->former != NULL ? move(r, diag) : status;
}

enum status renaming_apply(const struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    enum status status = STATUS_OK;

    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++) {
        struct consumer_rename r = {.plan = plan, .d = d};

        if (declaration_is_projection(d))
            continue;
        status = db_begin(app->db, diag);
        if (status == STATUS_OK)
            status = change(&r, diag);
        status = db_end(app->db, status, diag);
        if (status == STATUS_OK && r.former != NULL)
            log_write(
                &app->log, LOG_INFO, &(struct log_about){.consumer = d->name},
                "continues the work of '%s' because of renamed_from", r.former);
        arena_free(&r.arena);
    }
    return status;
}

enum status renaming_restore(struct application *app,
                             const struct declaration *d, struct diag *diag)
{
    const struct plan plan = {.app = app, .script = app->script};
    struct consumer_rename r = {.plan = &plan, .d = d};
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = change(&r, diag);
    status = db_end(app->db, status, diag);
    arena_free(&r.arena);
    return status;
}
