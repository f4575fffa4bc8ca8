#include "app/deploy/plan/consumer_rename.h"

#include "app/optional_tables.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/former.h"
#include "model/saga/saga_table.h"
#include "sql_statements.h"

struct rename {
    const struct plan *plan;
    const struct declaration *d;
    struct arena arena;
    struct consumer_row own, row; /* under the new and the former name */
    const char *former;           /* NULL if no rename is pending */
    const char *successor;        /* of its own name */
    const char *missed; /* a former name, although its own has started */
};

bool consumer_rename_is_held(const struct consumer_row *row)
{
    return row->state == CONSUMER_HALTED &&
           row->halt_reason == HALT_DECLARATION_CHANGED;
}

static enum status find(struct rename *r, struct diag *diag)
{
    struct application *app = r->plan->app;
    struct consumer_name name = {declaration_consumer_type(r->d), r->d->name};
    enum status status = registry_read(app->db, app->catalog, &name, &r->own,
                                       diag);
    bool started;

    r->former = r->successor = r->missed = NULL;
    started = r->own.exists && !consumer_rename_is_held(&r->own);
    if (status == STATUS_OK && !started)
        status = former_read(app->db, app->catalog,
                             former_name_of(&name, &r->arena), &r->arena,
                             &r->successor, diag);
    for (size_t i = 0;
         status == STATUS_OK && r->former == NULL && i < r->d->nrenamed_from;
         i++) {
        name.name = r->d->renamed_from[i].data;
        status = registry_read(app->db, app->catalog, &name, &r->row, diag);
        if (r->row.exists)
            *(started ? &r->missed : &r->former) = name.name;
    }
    return status;
}

enum status consumer_rename_successor(struct application *app,
                                      const struct script *script,
                                      const struct declaration *d,
                                      struct arena *arena,
                                      const char **successor, struct diag *diag)
{
    struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct consumer_row row = {.exists = false};
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    enum status status = STATUS_OK;

    /* A rename removes the record of its new name, so there is no cycle. */
    while (status == STATUS_OK && name.name != NULL && !row.exists) {
        status = registry_read(app->db, app->catalog, &name, &row, diag);
        if (status == STATUS_OK && !row.exists)
            status = former_read(app->db, app->catalog,
                                 former_name_of(&name, arena), arena,
                                 &name.name, diag);
    }
    *successor = status == STATUS_OK ? name.name : NULL;
    for (size_t i = 0; *successor != NULL && i < count; i++)
        if (strcmp(list[i].name, *successor) == 0)
            *successor = NULL;
    return status;
}

enum status consumer_rename_check_unsubscribe(struct application *app,
                                              const char *name,
                                              struct diag *diag)
{
    size_t count = 0;
    const struct declaration *list = app->script != NULL
                                         ? script_declarations(app->script,
                                                               &count)
                                         : NULL;
    struct arena arena = ARENA_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const char *successor = NULL;

        if (!declaration_is_projection(&list[i]))
            status = consumer_rename_successor(app, app->script, &list[i],
                                               &arena, &successor, diag);
        if (successor != NULL && strcmp(successor, name) == 0)
            status = diag_set(
                diag, STATUS_REFUSED,
                "%s '%s' continues the work of '%s', so either name would then "
                "repeat its effects; set renamed_from = \"%s\" to go back to "
                "that name, or use --force",
                declaration_consumer_type(&list[i]), name, list[i].name, name);
    }
    arena_free(&arena);
    return status;
}

enum status consumer_rename_inspect(struct plan *plan,
                                    const struct declaration *d,
                                    const char **stored, struct diag *diag)
{
    const struct names *names = &plan->app->settings->names;
    const char *kind = declaration_consumer_type(d), *current = NULL;
    struct rename r = {.plan = plan, .d = d};
    enum status status = find(&r, diag);
    const struct text table = saga_table_of(&r.row, names);

    if (status == STATUS_OK && r.former == NULL && r.successor != NULL)
        status = consumer_rename_successor(plan->app, plan->script, d, &r.arena,
                                           &current, diag);
    if (status == STATUS_OK && current != NULL)
        plan_add(plan, CHANGE_NO_RENAME, d->name,
                 "%s:%d: %s '%s' was renamed to '%s'; use the newer scripts, "
                 "or set renamed_from = \"%s\" to go back to this name",
                 d->file, d->line, kind, d->name, current, current);
    else if (r.missed != NULL)
        plan_add(plan, CHANGE_NO_RENAME, d->name,
                 "%s:%d: %s '%s' has already started, so it cannot continue "
                 "the work of '%s'; remove renamed_from, or run `moontide "
                 "unsubscribe %s` to keep the progress of the new name",
                 d->file, d->line, kind, d->name, r.missed, r.missed);
    else if (r.former != NULL && d->kind == DECLARATION_SAGA &&
             !text_equal(table, text_of(names_saga_table(names, d->name))))
        plan_add(
            plan, CHANGE_NO_RENAME, d->name,
            "%s:%d: saga '%s' cannot be renamed to '%s', because "
            "schema.sagas gives the new name another table than " TEXT_FORMAT,
            d->file, d->line, r.former, d->name, TEXT_ARGS(table));
    else if (r.former != NULL)
        plan_add(plan, CHANGE_RENAMED, d->name,
                 "%s:%d: %s '%s' continues the work of '%s'", d->file, d->line,
                 kind, d->name, r.former);
    *stored = r.former != NULL ? r.former : d->name;
    arena_free(&r.arena);
    return status;
}

static enum status run(const struct rename *r, enum sql_statement statement,
                       const char *first, const char *second, struct diag *diag)
{
    struct application *app = r->plan->app;
    const struct db_value params[] = {db_string(first), db_string(second)};
    const struct catalog *catalog = statement == SQL_RENAME_SAGA_INSTANCES
                                        ? catalog_variant(app->catalog,
                                                          text_of(r->d->name))
                                        : app->catalog;
    const bool single = statement == SQL_OWNER_DELETE ||
                        statement == SQL_UNSUBSCRIBE_CONSUMER;

    return db_execute(app->db, catalog_sql(catalog, statement), params,
                      single ? 1 : 2, NULL, diag);
}

/* The entries that describe the former name let the claim check its key. */
static enum status move_manifest(const struct rename *r, struct diag *diag)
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

static enum status move(struct rename *r, bool has_associations,
                        struct diag *diag)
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
        /* A consumer that was halted as a likely rename has done nothing. */
        {r->own.exists, SQL_UNSUBSCRIBE_CHECKPOINTS, r->own.id, NULL},
        {r->own.exists, SQL_OWNER_DELETE, r->own.id, NULL},
        {r->own.exists, SQL_UNSUBSCRIBE_CONSUMER, r->own.id, NULL},
        {true, SQL_CONSUMER_RENAME, r->row.id, to},
        {true, SQL_UNSUBSCRIBE_LEASES, former.type, r->former},
        {true, SQL_UNSUBSCRIBE_LEASES, former.type, to},
        {saga, SQL_RENAME_SAGA_INSTANCES, r->former, to},
        {saga, SQL_RENAME_SAGA_DEADLINES, r->former, to},
        {saga, SQL_RENAME_SAGA_STEPS, r->former, to},
        {saga && has_associations, SQL_RENAME_SAGA_ASSOCIATIONS, r->former, to},
    };
    enum status status = STATUS_OK;

    for (size_t i = 0;
         status == STATUS_OK && i < sizeof(steps) / sizeof(*steps); i++)
        if (steps[i].applies)
            status = run(r, steps[i].statement, steps[i].first, steps[i].second,
                         diag);
    if (status == STATUS_OK)
        status = former_write(app->db, app->catalog,
                              former_name_of(&former, &r->arena), to, diag);
    return status == STATUS_OK ? move_manifest(r, diag) : status;
}

static enum status hold(struct rename *r, struct diag *diag)
{
    struct application *app = r->plan->app;
    const struct consumer_name name = {declaration_consumer_type(r->d),
                                       r->d->name};
    const int64_t now = clock_now(&app->clock);
    enum status status = registry_subscribe(
        app->db, app->catalog, &name, r->d->source, app->settings->partitions,
        &app->ids, now, &r->own, diag);
    const char *version = manifest_get(&r->plan->previous, name.name,
                                       MANIFEST_VERSION);

    /* The facts of an unsubscribed namesake would hide that it is new. */
    if (status == STATUS_OK && version != NULL &&
        strcmp(version, r->d->version) == 0)
        status = manifest_put(
            &r->plan->state, &r->plan->previous,
            &(struct state_row){name.name, MANIFEST_FACTS, "[]"}, diag);
    return status == STATUS_OK
               ? registry_set_state(app->db, app->catalog, &r->own,
                                    CONSUMER_HALTED, HALT_DECLARATION_CHANGED,
                                    now, diag)
               : status;
}

static enum status change(struct rename *r, bool has_associations,
                          struct diag *diag)
{
    const struct plan *plan = r->plan;
    struct application *app = plan->app;
    const struct consumer_name name = {declaration_consumer_type(r->d),
                                       r->d->name};
    const char *current = NULL;
    enum status status = find(r, diag);

    if (status == STATUS_OK && r->former != NULL) {
        status = checkpoint_lock_all(app->db, app->catalog, r->row.id, diag);
        /* Another host may have renamed it meanwhile. */
        if (status == STATUS_OK)
            status = find(r, diag);
    }
    if (status == STATUS_OK && r->former == NULL && r->successor != NULL)
        status = consumer_rename_successor(app, plan->script, r->d, &r->arena,
                                           &current, diag);
    if (status == STATUS_OK && current != NULL)
        return diag_set(diag, STATUS_CONFLICT,
                        "%s '%s' was renamed to '%s' after the plan was made",
                        name.type, name.name, current);
    if (status == STATUS_OK && r->successor != NULL)
        status = former_write(app->db, app->catalog,
                              former_name_of(&name, &r->arena), NULL, diag);
    if (status != STATUS_OK || r->former != NULL)
        return status == STATUS_OK ? move(r, has_associations, diag) : status;
    if (!r->own.exists && plan->occasion == PLAN_START &&
        (plan_has(plan, CHANGE_LIKELY_RENAME, name.name) ||
         plan_has(plan, CHANGE_MOVED, name.name)))
        return hold(r, diag);
    return STATUS_OK;
}

enum status consumer_rename_apply(const struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    const bool has_associations = plan_has(plan, CHANGE_RENAMED, NULL) &&
                                  optional_tables_can_read(
                                      app, TABLE_SAGA_ASSOCIATIONS);
    enum status status = STATUS_OK;

    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++) {
        struct rename r = {.plan = plan, .d = d};

        if (declaration_is_projection(d))
            continue;
        status = db_begin(app->db, diag);
        if (status == STATUS_OK)
            status = change(&r, has_associations, diag);
        if (status == STATUS_OK)
            status = db_commit(app->db, NULL, diag);
        db_rollback(app->db);
        if (status == STATUS_OK && r.former != NULL)
            log_write(
                &app->log, LOG_INFO, &(struct log_about){.consumer = d->name},
                "continues the work of '%s' because of renamed_from", r.former);
        arena_free(&r.arena);
    }
    return status;
}

enum status consumer_rename_restore(struct application *app,
                                    const struct declaration *d,
                                    struct diag *diag)
{
    const struct plan plan = {.app = app, .script = app->script};
    const bool has_associations = optional_tables_can_read(
        app, TABLE_SAGA_ASSOCIATIONS);
    struct rename r = {.plan = &plan, .d = d};
    enum status status = db_begin(app->db, diag);

    if (status == STATUS_OK)
        status = change(&r, has_associations, diag);
    if (status == STATUS_OK)
        status = db_commit(app->db, NULL, diag);
    db_rollback(app->db);
    arena_free(&r.arena);
    return status;
}
