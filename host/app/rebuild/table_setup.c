#include "app/rebuild/table_setup.h"

#include "app/declared_table.h"
#include "app/rebuild/owed_tables.h"
#include "app/rebuild/projection_rename.h"
#include "app/rebuild/rebuild_trial.h"
#include "app/tables_files.h"
#include "app/typed_events.h"
#include "base/backoff.h"
#include "script/value/sql_names.h"
#include "store/schema/new_objects.h"
#include "store/schema/schema.h"
#include "store/schema/table_swap.h"

#include <strings.h>

struct work {
    struct table_setup *setup;
    struct db *db;
    struct arena arena;
    struct db_shape *typed; /* the tables of new typed events */
    size_t ntyped;
    bool creates, tries;
    struct tables_files files;
    struct projection_renames renames;
    struct new_objects objects;
};

static bool creates(const struct table_setup *setup, size_t i)
{
    const struct declaration *d = setup->items[i].declaration;

    return setup->items[i].creates && setup->app->settings->schema_create &&
           (d->kind == DECLARATION_PROJECTION || d->tables_file != NULL);
}

/* An event's own table comes last, so the type is new until all exist. */
static enum status find_typed(struct work *w, struct diag *diag)
{
    const struct typed_env env = typed_events_env(w->setup->app,
                                                  w->setup->script, &w->arena);
    enum status status = typed_events_check_names(w->setup->app,
                                                  w->setup->script, diag);

    for (size_t i = 0; status == STATUS_OK && i < env.types->count; i++) {
        const struct typed_layout *layout = env.types->items[i].layout;
        bool exists = true;

        if (layout == NULL || !typed_is_stored(env.types, &env.types->items[i]))
            continue;
        status = table_swap_exists(
            w->db, typed_store_shape(&env, layout->tables).name, &exists, diag);
        for (size_t t = layout->ntables; !exists && t-- > 0;) {
            w->typed = arena_grow(&w->arena, w->typed, w->ntyped,
                                  sizeof(*w->typed));
            w->typed[w->ntyped++] = typed_store_shape(&env, &layout->tables[t]);
        }
    }
    return status;
}

static enum status find_work(struct work *w, struct diag *diag)
{
    const struct table_setup *setup = w->setup;
    enum status status = setup->typed ? find_typed(w, diag) : STATUS_OK;

    if (status == STATUS_OK && setup->renames)
        status = projection_rename_begin(&w->renames, diag);
    w->creates = w->ntyped > 0;
    for (size_t i = 0; i < setup->count; i++) {
        w->creates |= creates(setup, i);
        w->tries |= setup->items[i].tried;
    }
    return status;
}

static enum status create_typed(struct db *db, const struct db_shape *shape,
                                struct diag *diag)
{
    bool exists;
    enum status status = table_swap_exists(db, shape->name, &exists, diag);

    if (status != STATUS_OK || exists ||
        db_create_table(db, shape, diag) == STATUS_OK)
        return status;
    return diag_wrap(diag, "cannot create table %s of a typed event",
                     shape->name);
}

static enum status create_declared(struct work *w, const struct declaration *d,
                                   struct diag *diag)
{
    bool exists;
    enum status status;

    if (d->kind != DECLARATION_PROJECTION) {
        tables_files_add(&w->files, d);
        return STATUS_OK;
    }
    status = table_swap_exists(w->db, d->table, &exists, diag);
    if (status != STATUS_OK || exists)
        return status;
    status = w->setup->owes
                 ? owed_tables_create(w->db, w->setup->script, d, diag)
                 : declared_table_create(w->db, d, diag);
    if (status == STATUS_OK)
        return status;
    w->setup->failed = d;
    return diag_wrap(diag, "projection \"%s\": cannot create table \"%s\"",
                     d->name, d->table);
}

/* Another host may have created any of the tables before the lock was free. */
static enum status create_all(void *arg, struct diag *diag)
{
    struct work *w = arg;
    const struct table_setup *setup = w->setup;
    enum status status = new_objects_begin(&w->objects, diag);

    for (size_t i = 0; status == STATUS_OK && i < w->ntyped; i++)
        status = create_typed(w->db, &w->typed[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < setup->count; i++)
        if (creates(setup, i))
            status = create_declared(w, setup->items[i].declaration, diag);
    /* The files come last, because they may use any of those tables. */
    return status == STATUS_OK ? tables_files_create(&w->files, diag) : status;
}

static enum status fill(void *arg, struct diag *diag)
{
    return tables_files_fill(&((struct work *)arg)->files, diag);
}

static enum status try_all(struct work *w, rebuild_trial_fn prepare,
                           struct diag *diag)
{
    struct table_setup *setup = w->setup;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < setup->count; i++) {
        const struct declaration *d = setup->items[i].declaration;

        if (setup->items[i].tried)
            status = rebuild_trial(setup->app, setup->script, d, prepare, w,
                                   diag);
        if (status != STATUS_OK && setup->failed == NULL)
            setup->failed = d;
    }
    return status;
}

/* One schema change. Rows come last, because DDL may commit them. */
static enum status change(struct work *w, bool objects, bool rest,
                          struct diag *diag)
{
    enum status status;

    if (!objects && w->renames.count == 0 && w->files.count == 0)
        return STATUS_OK;
    status = schema_lock(w->db, diag);
    if (status == STATUS_OK && objects)
        status = create_all(w, diag);
    if (status == STATUS_OK && rest)
        status = projection_rename_apply(&w->renames, diag);
    if (status == STATUS_OK && rest)
        status = fill(w, diag);
    return db_end(w->db, status, diag);
}

static enum status run(struct work *w, struct diag *diag)
{
    /* A trial cannot roll such objects back, so they are created only once. */
    const bool early = w->creates && w->tries &&
                       (db_abilities(w->db) & DB_CAN_UNDO_DDL) == 0;
    const bool late = w->creates && !early;
    enum status status = early ? change(w, true, false, diag) : STATUS_OK;

    if (status == STATUS_OK)
        status = try_all(w,
                         late                 ? create_all
                         : w->files.count > 0 ? fill
                                              : NULL,
                         diag);
    return status == STATUS_OK ? change(w, late, true, diag) : status;
}

/* Another program may have created objects at the same time. */
static bool is_named(void *arg, const char *name, const char *table)
{
    const struct work *w = arg;
    const struct table_setup *setup = w->setup;
    const char *dialect = db_dialect(setup->app->db);

    for (size_t i = 0; i < w->ntyped; i++)
        if (strcasecmp(w->typed[i].name, name) == 0)
            return true;
    for (size_t i = 0; i < setup->count; i++) {
        const struct declaration *d = setup->items[i].declaration;

        if (creates(setup, i) &&
            (d->kind == DECLARATION_PROJECTION
                 ? strcasecmp(d->table, name) == 0
                 : sql_names_has(d->tables_sql, dialect, name) &&
                       sql_names_has(d->tables_sql, dialect, table)))
            return true;
    }
    return false;
}

static enum status attempt(struct table_setup *setup, struct diag *diag)
{
    struct application *app = setup->app;
    struct work w = {.setup = setup,
                     .db = app->db,
                     .files = {.db = app->db, .arena = &w.arena},
                     .renames = {.app = app, .script = setup->script},
                     .objects = {.db = app->db}};
    enum status status = find_work(&w, diag);

    if (status == STATUS_OK)
        status = run(&w, diag);
    projection_rename_end(&w.renames, status, diag);
    if (w.files.failed != NULL)
        setup->failed = w.files.failed;
    /* After a conflict, another host may have deployed the same scripts. */
    if (backoff_helps(status) && w.objects.old > 0)
        diag_append(diag, "; new tables and indexes stay for the next attempt");
    else if (status != STATUS_OK)
        new_objects_drop(&w.objects, is_named, &w, diag);
    if (status != STATUS_OK && w.files.committed)
        diag_append(
            diag,
            "; changed rows remain, because a later CREATE depends on them");
    arena_free(&w.objects.arena);
    arena_free(&w.arena);
    return status;
}

enum status table_setup_run(struct table_setup *setup, struct diag *diag)
{
    enum status status = attempt(setup, diag);

    if (!setup->defers || status != STATUS_CONFLICT ||
        !db_is_lock_timeout(diag))
        return status;
    setup->renames = false;
    setup->failed = NULL;
    return attempt(setup, diag);
}
