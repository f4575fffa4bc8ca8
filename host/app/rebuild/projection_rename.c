#include "app/rebuild/projection_rename.h"

#include "app/rebuild/shadow_step.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/former.h"
#include "engine/rows/hole.h"
#include "engine/rows/lost_history.h"
#include "script/declare/fingerprint_compute.h"
#include "sql_statements.h"
#include "store/schema/generated_ddl.h"
#include "store/schema/query_table.h"
#include "store/schema/table_swap.h"
#include "store/topic/models/compaction.h"
#include "store/topic/read_model_topic.h"

/* The effect of the pending renames on one declaration. */
struct rename {
    const struct declaration *declaration;
    const char *former;        /* former name; NULL if not renamed */
    struct consumer_row row;   /* stored under the consumer's current name */
    struct declaration before; /* the declaration with the former names */
    char table[TABLE_NAME_MAX + 1]; /* the table to rename, or "" */
    bool table_moved;
};

enum status projection_rename_pending(struct application *app,
                                      const struct declaration *d,
                                      const char **former, struct diag *diag)
{
    struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct consumer_row row = {.exists = false};
    enum status status = STATUS_OK;

    *former = NULL;
    if (d->nrenamed_from > 0)
        status = registry_read(app->db, &name, &row, diag);
    for (size_t i = 0;
         status == STATUS_OK && !row.exists && i < d->nrenamed_from; i++) {
        name.name = d->renamed_from[i].data;
        status = registry_read(app->db, &name, &row, diag);
        *former = row.exists ? name.name : NULL;
    }
    return status;
}

/* Whether the scripts declare the name, or list it in a renamed_from. */
static bool is_known(const struct script *script, const char *name)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);

    for (const struct declaration *d = list; d < list + count; d++) {
        if (strcmp(d->name, name) == 0)
            return true;
        for (size_t i = 0; i < d->nrenamed_from; i++)
            if (strcmp(d->renamed_from[i].data, name) == 0)
                return true;
    }
    return false;
}

/* Follows the renames of *name to the registered projection, or sets *name to
 * NULL. A rename removes the record of its new name, so there is no cycle. */
static enum status follow(struct application *app, struct arena *arena,
                          const char **name, struct diag *diag)
{
    for (;;) {
        const struct consumer_name at = {CONSUMER_TYPE_PROJECTION, *name};
        struct consumer_row row;
        enum status status = registry_read(app->db, &at, &row, diag);

        if (status != STATUS_OK || row.exists)
            return status;
        status = former_read(app->db, at.name, arena, name, diag);
        if (status != STATUS_OK || *name == NULL ||
            strcmp(*name, at.name) == 0) {
            *name = NULL;
            return status;
        }
    }
}

enum status projection_rename_check_former(struct application *app,
                                           const struct script *script,
                                           const struct declaration *d,
                                           struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const char *current = d->name;
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = follow(app, &arena, &current, diag);
    db_rollback(app->db);
    if (status == STATUS_OK && current != NULL && !is_known(script, current))
        status = diag_set(diag, STATUS_REFUSED,
                          "projection '%s' was renamed to '%s'; use the newer "
                          "scripts, or set renamed_from = \"%s\" to go back to "
                          "this name",
                          d->name, current, current);
    arena_free(&arena);
    return status;
}

static const char *prefixed(struct arena *arena, const char *prefix,
                            const char *name)
{
    struct buffer text = BUFFER_EMPTY;

    buffer_printf(&text, "%s%s", prefix, name);
    name = arena_string(arena, buffer_text(&text));
    buffer_free(&text);
    return name;
}

/* Gives the sources of `before` the names that they have until the pending
 * renames are applied. */
static enum status restore_sources(struct application *app,
                                   const struct script *script,
                                   struct declaration *before,
                                   struct arena *arena, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    const char **sources = arena_alloc_zero(arena, (before->nsources + 1) *
                                                       sizeof(*sources));
    bool differs = false;
    enum status status = STATUS_OK;

    for (size_t s = 0; s < before->nsources; s++) {
        const char *read = read_model_topic_projection(before->sources[s]),
                   *former = NULL;

        for (size_t i = 0; status == STATUS_OK && read != NULL && i < count;
             i++)
            if (strcmp(list[i].name, read) == 0)
                status = projection_rename_pending(app, &list[i], &former,
                                                   diag);
        sources[s] = former != NULL ? prefixed(arena, TOPIC_READ_MODEL, former)
                                    : before->sources[s];
        differs |= former != NULL;
    }
    if (differs) {
        before->sources = sources;
        before->source = sources[0];
        fingerprint_compute_sources(before);
    }
    return status;
}

/* --- checking ------------------------------------------------------------- */

static struct fingerprint_change compare(const struct rename *r)
{
    return fingerprint_compare(&r->row.fingerprint, &r->before.fingerprint);
}

static enum status plan(struct application *app, const struct script *script,
                        struct rename *r, struct arena *arena,
                        struct diag *diag)
{
    const struct declaration *d = r->declaration;
    struct consumer_name name = {declaration_consumer_type(d), d->name};
    enum status status = declaration_is_projection(d)
                             ? projection_rename_pending(app, d, &r->former,
                                                         diag)
                             : STATUS_OK;

    r->table[0] = '\0';
    name.name = r->former != NULL ? r->former : d->name;
    r->before = *d;
    r->before.name = name.name;
    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &r->row, diag);
    if (status == STATUS_OK)
        status = restore_sources(app, script, &r->before, arena, diag);
    if (status != STATUS_OK || r->former == NULL ||
        d->kind != DECLARATION_PROJECTION ||
        !compare(r).part[FINGERPRINT_SHAPE] ||
        query_table_name(r->former, r->table, sizeof(r->table), diag) !=
            STATUS_OK)
        return status;
    /* A table that is named after the projection is renamed with it. */
    r->before.table = arena_string(arena, text_of(r->table));
    fingerprint_compute_table(&r->before,
                              r->before.fingerprint.part[FINGERPRINT_SHAPE]);
    return STATUS_OK;
}

static enum status check_table(struct application *app, struct rename *r,
                               struct diag *diag)
{
    const struct db_value table = db_string(r->table);
    struct generated_ddl users = {.count = 0};
    bool exists = false, taken = false;
    enum status status = table_swap_exists(app->db, r->table, &exists, diag);

    if (status == STATUS_OK)
        status = table_swap_exists(app->db, r->declaration->table, &taken,
                                   diag);
    /* If only the new name exists, the table was renamed before a crash. */
    if (status != STATUS_OK || (taken && !exists)) {
        r->table[0] = '\0';
        r->before.table = r->declaration->table;
        return status;
    }
    status = generated_ddl_read(app->db, SQL(TABLE_RENAME_OBSTACLES, table),
                                &users, diag);
    if (status == STATUS_OK && !exists)
        status = diag_set(diag, STATUS_REFUSED, "its table %s is missing",
                          r->table);
    else if (status == STATUS_OK &&
             (taken || users.count > 0 || !app->settings->schema_create))
        status = diag_set(diag, STATUS_REFUSED,
                          "its table cannot be renamed to %s because of %s; "
                          "set table = \"%s\"",
                          r->declaration->table,
                          taken             ? "an existing table"
                          : users.count > 0 ? users.lines[0]
                                            : "schema.create = false",
                          r->table);
    arena_free(&users.arena);
    return status;
}

static enum status check_topic(struct application *app, const struct rename *r,
                               struct arena *arena, struct diag *diag)
{
    const char *topic = prefixed(arena, TOPIC_READ_MODEL, r->declaration->name);
    const struct db_value name = db_string(r->declaration->name),
                          source = db_string(topic);
    int64_t position;
    bool found = false;
    enum status status = db_query_int64(app->db, SQL(READ_MODEL_LAST, name),
                                        &position, &found, diag);

    if (status == STATUS_OK && !found)
        status = db_query_int64(app->db, SQL(RETENTION_SLOWEST, source),
                                &position, &found, diag);
    if (status != STATUS_OK || !found)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "topic '%s' is left from an earlier projection; "
                    "unsubscribe its readers and "
                    "run `moontide topics off %s`",
                    topic, topic);
}

/* A deployment drops a kept table after its `plan`. */
static enum status check(struct application *app, struct rename *r, bool plans,
                         struct arena *arena, struct diag *diag)
{
    struct shadow shadow = shadow_step_of(app, r->former);
    enum status status = shadow_read(&shadow, diag);

    if (status == STATUS_OK && compare(r).verdict == FINGERPRINT_CHANGED)
        status = diag_set(
            diag, STATUS_REFUSED,
            "its sources, key, fields, tables or code changed too; "
            "deploy the new name "
            "first, and the other changes afterwards");
    if (status == STATUS_OK && shadow.phase != SHADOW_NONE &&
        (!plans || shadow.phase == SHADOW_BUILDING ||
         shadow.phase == SHADOW_DROPPING))
        status = diag_set(
            diag, STATUS_REFUSED,
            "it is being rebuilt side by side; wait for the switch, or run "
            "`moontide rebuild %s --cancel` with the previous scripts",
            r->former);
    shadow_free(&shadow);
    if (status == STATUS_OK)
        status = check_topic(app, r, arena, diag);
    if (status == STATUS_OK && r->table[0] != '\0')
        status = check_table(app, r, diag);
    if (status == STATUS_REFUSED)
        diag_wrap(diag, "%s:%d: projection '%s' cannot be renamed to '%s'",
                  r->declaration->file, r->declaration->line, r->former,
                  r->declaration->name);
    return status;
}

enum status
projection_rename_stored(struct application *app, const struct script *script,
                         const struct declaration *d, struct arena *arena,
                         struct declaration *stored, struct diag *diag)
{
    struct rename r = {.declaration = d};
    enum status status = plan(app, script, &r, arena, diag);

    if (status == STATUS_OK && r.former != NULL)
        status = check(app, &r, true, arena, diag);
    *stored = r.before;
    return status;
}

/* --- moving --------------------------------------------------------------- */

struct step {
    enum sql_statement statement;
    const char *params[3];
};

static enum status run_steps(struct application *app, const struct step *steps,
                             size_t count, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (const struct step *s = steps; status == STATUS_OK && s < steps + count;
         s++) {
        struct db_value params[3];
        size_t n = 0;

        for (; n < 3 && s->params[n] != NULL; n++)
            params[n] = db_string(s->params[n]);
        status = db_execute(app->db, DB_BIND_N(s->statement, params, n), NULL,
                            diag);
    }
    return status;
}

static enum status move(struct application *app, const struct rename *r,
                        struct arena *arena, struct diag *diag)
{
    const char *from = r->former, *to = r->declaration->name;
    const char *from_topic = prefixed(arena, TOPIC_READ_MODEL, from);
    const char *to_topic = prefixed(arena, TOPIC_READ_MODEL, to);
    const char *to_expired = prefixed(arena, COMPACTION_EXPIRED, to);
    const struct uuid uuid = uuid_v7(&app->ids, clock_now(&app->clock));
    char id[UUID_TEXT_LEN + 1];
    const struct step steps[] = {
        {SQL_RENAME_CONSUMER, {r->row.id, id, to}},
        {SQL_RENAME_CHECKPOINTS, {r->row.id, id}},
        {SQL_RENAME_UNDELIVERED, {r->row.id, id}},
        {SQL_RENAME_SKIPPED, {r->row.id, id}},
        {SQL_UNSUBSCRIBE_CONSUMER, {r->row.id}},
        {SQL_UNSUBSCRIBE_LEASES, {CONSUMER_TYPE_PROJECTION, from}},
        {SQL_EPOCHS_CLEAR, {to}},
        {SQL_RENAME_EPOCHS, {from, to}},
        {SQL_RENAME_SOURCE_CHECKPOINTS, {from_topic, to_topic}},
        {SQL_RENAME_SOURCE_UNDELIVERED, {from_topic, to_topic}},
        {SQL_RENAME_SOURCE_SKIPPED, {from_topic, to_topic}},
        {SQL_RENAME_REPLAY_SKIPS, {from, to}},
        {SQL_RENAME_SOURCE_REPLAY_SKIPS, {from_topic, to_topic}},
        {SQL_READ_MODEL_TOPIC_CLEAR, {to}},
        {SQL_RENAME_TOPIC, {from, to}},
        {SQL_RENAME_TOPIC_MESSAGES, {from, to}},
        {SQL_COMPACTION_CLEAR, {to_topic, to_expired}},
        {SQL_RENAME_COMPACTION, {from_topic, to_topic}},
        {SQL_RENAME_COMPACTION,
         {prefixed(arena, COMPACTION_EXPIRED, from), to_expired}},
    };
    const struct step counter[] = {{SQL_READ_MODEL_COUNTER_CLEAR, {to}},
                                   {SQL_RENAME_TOPIC_COUNTER, {from, to}}};
    enum status status;

    uuid_format(&uuid, id);
    status = holes_move(app->db, r->row.id, id, diag);
    if (status == STATUS_OK)
        status = lost_history_move(&(struct lost_history){&app->topics, app->db,
                                                          &app->settings->names,
                                                          from},
                                   to, diag);
    if (status == STATUS_OK)
        status = run_steps(app, steps, sizeof(steps) / sizeof(*steps), diag);
    if (status == STATUS_OK)
        status = former_write(app->db, to, NULL, diag);
    if (status == STATUS_OK)
        status = former_write(app->db, from, to, diag);
    if (status != STATUS_OK || (db_abilities(app->db) & DB_CAN_SEQUENCE) != 0)
        return status;
    return run_steps(app, counter, 2, diag);
}

/* Updates the stored fingerprint, so that the rename alone is not reported as a
 * changed declaration. */
static enum status store_fingerprint(struct application *app,
                                     const struct rename *r, struct diag *diag)
{
    struct consumer_row row = r->row;
    struct stored_fingerprint next = row.fingerprint;

    if (!fingerprint_rename(&next, &r->before.fingerprint,
                            &r->declaration->fingerprint))
        return STATUS_OK;
    return registry_fingerprint_set(app->db, &row, &next, diag);
}

/* Locks the checkpoints of the consumers to rename, then rereads their rows. */
static enum status prepare(struct projection_renames *all, struct diag *diag)
{
    struct application *app = all->app;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < 2 * all->count; i++) {
        struct rename *r = &all->list[i % all->count];

        status = plan(app, all->script, r, &all->arena, diag);
        if (status == STATUS_OK && r->former != NULL)
            status = i < all->count
                         ? checkpoint_lock_all(app->db, r->row.id, diag)
                         : check(app, r, false, &all->arena, diag);
    }
    return status;
}

static enum status run_ddl(struct application *app,
                           enum sql_statement statement, const char *from,
                           const char *to, struct diag *diag)
{
    return generated_ddl_run(
        app->db, DB_BIND(statement, db_string(from), db_string(to)), diag);
}

static enum status rename_tables(struct projection_renames *all,
                                 enum sql_statement statement,
                                 struct diag *diag)
{
    enum status status = prepare(all, diag);

    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        struct rename *r = &all->list[i];

        if (r->table[0] == '\0')
            continue;
        status = run_ddl(all->app, statement, r->table, r->declaration->table,
                         diag);
        r->table_moved = status == STATUS_OK && statement == SQL_TABLE_RENAME;
    }
    return status;
}

enum status projection_rename_begin(struct projection_renames *all,
                                    struct diag *diag)
{
    struct db *db = all->app->db;
    size_t count;
    const struct declaration *list = script_declarations(all->script, &count);
    const char *former = NULL;
    enum status status = db_begin_read(db, diag);

    for (size_t i = 0; status == STATUS_OK && former == NULL && i < count; i++)
        if (declaration_is_projection(&list[i]))
            status = projection_rename_pending(all->app, &list[i], &former,
                                               diag);
    db_rollback(db);
    if (status != STATUS_OK || former == NULL)
        return status;
    all->list = arena_alloc_zero(&all->arena, count * sizeof(*all->list));
    for (; all->count < count; all->count++)
        all->list[all->count].declaration = &list[all->count];
    if (catalog_raw(db_dialect(db), SQL_TABLE_RENAME_TRIAL).data == NULL)
        return STATUS_OK;
    status = db_begin_schema(db, diag);
    if (status == STATUS_OK)
        status = rename_tables(all, SQL_TABLE_RENAME_TRIAL, diag);
    db_rollback(db);
    return status;
}

enum status projection_rename_apply(struct projection_renames *all,
                                    struct diag *diag)
{
    enum status status = rename_tables(all, SQL_TABLE_RENAME, diag);

    /* DDL that commits has released the locks. */
    if (status == STATUS_OK)
        status = prepare(all, diag);
    for (size_t i = 0; status == STATUS_OK && i < all->count; i++) {
        status = store_fingerprint(all->app, &all->list[i], diag);
        if (status == STATUS_OK && all->list[i].former != NULL)
            status = move(all->app, &all->list[i], &all->arena, diag);
    }
    return status;
}

static enum status restore_table(struct projection_renames *all,
                                 struct rename *r, struct diag *diag)
{
    struct application *app = all->app;
    enum status status = db_begin_schema(app->db, diag);

    /* Another host may have completed the rename. */
    if (status == STATUS_OK)
        status = plan(app, all->script, r, &all->arena, diag);
    if (status == STATUS_OK && r->table[0] != '\0')
        status = run_ddl(app, SQL_TABLE_RENAME, r->declaration->table, r->table,
                         diag);
    db_rollback(app->db);
    return status;
}

void projection_rename_end(struct projection_renames *all, enum status outcome,
                           struct diag *diag)
{
    const bool restores = outcome != STATUS_OK &&
                          (db_abilities(all->app->db) & DB_CAN_UNDO_DDL) == 0;
    struct diag error;

    for (size_t i = 0; i < all->count; i++) {
        struct rename *r = &all->list[i];

        if (outcome == STATUS_OK && r->former != NULL)
            log_write(&all->app->log, LOG_INFO,
                      &(struct log_about){.consumer = r->declaration->name},
                      "continues the work of '%s' because of renamed_from",
                      r->former);
        if (restores && r->table_moved &&
            restore_table(all, r, &error) != STATUS_OK)
            diag_append(diag, "; table %s keeps its new name: %s",
                        r->declaration->table, error.message);
    }
    arena_free(&all->arena);
}

enum status projection_rename(struct application *app,
                              const struct script *script, struct diag *diag)
{
    struct projection_renames all = {.app = app, .script = script};
    enum status status = projection_rename_begin(&all, diag);

    if (status == STATUS_OK && all.count > 0) {
        status = db_begin_schema(app->db, diag);
        if (status == STATUS_OK)
            status = projection_rename_apply(&all, diag);
        status = db_end(app->db, status, diag);
    }
    projection_rename_end(&all, status, diag);
    return status;
}

enum status projection_rename_for(struct application *app,
                                  const struct declaration *d,
                                  struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct declaration before = *d;
    const char *former = NULL;
    enum status status = restore_sources(app, app->script, &before, &arena,
                                         diag);
    const bool reads = before.sources != d->sources;

    arena_free(&arena);
    if (status == STATUS_OK && declaration_is_projection(d))
        status = projection_rename_pending(app, d, &former, diag);
    return status == STATUS_OK && (reads || former != NULL)
               ? projection_rename(app, app->script, diag)
               : status;
}
