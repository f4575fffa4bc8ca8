#include "app/rebuild/old_rows.h"

#include "app/rebuild/projection_rename.h"
#include "driver/db/shape.h"
#include "engine/rows/checkpoint.h"
#include "engine/rows/dropped_source.h"
#include "engine/rows/former.h"
#include "engine/rows/shadow.h"
#include "script/value/sql_names.h"
#include "sql_statements.h"

#define SAMPLE 1000

struct search {
    struct application *app;
    const struct script *script;
    const struct declaration *declaration;
    struct arena arena;
    struct text *keys;
    size_t nkeys;
    const char *table; /* a table with rows, or NULL */
    bool shared;       /* another declaration's script names that table too */
    const char *owner; /* the other projection, or NULL */
    bool own;
    bool was_used; /* the name was renamed or unsubscribed before */
};

static bool is_declared(const struct search *s, const char *name)
{
    size_t count;
    const struct declaration *list = script_declarations(s->script, &count);

    for (size_t i = 0; i < count; i++)
        if (declaration_is_projection(&list[i]) &&
            strcmp(list[i].name, name) == 0)
            return true;
    return false;
}

static enum status read_sample(struct search *s, const char *table,
                               const char *columns, int limit, db_row_fn fn,
                               struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    struct db_sql sql;
    enum status status;

    buffer_printf(&text, "SELECT %s FROM ", columns);
    db_print_name(s->app->db, table, &text);
    buffer_printf(&text, " LIMIT %d", limit);
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    status = db_rows_each(s->app->db, DB_BIND(&sql), fn, s, diag);
    buffer_free(&text);
    return status;
}

/* --- keyed projections ---------------------------------------------------- */

/* Collects the keys of rows that a host wrote, recognized by their UUIDv7
 * message id. Rows that another program inserted are ignored. */
static enum status take_key(void *arg, struct db_rows *row, struct diag *diag)
{
    struct search *s = arg;

    (void)diag;
    if (db_get_uuid(row, 1).bytes[6] >> 4 == 7)
        s->keys[s->nkeys++] = arena_copy(&s->arena, db_get_text(row, 0));
    return STATUS_OK;
}

/* Guesses which projection wrote the rows. Several projections often have the
 * same keys, so a projection that is no longer declared is preferred. */
static enum status take_owner(void *arg, struct db_rows *row, struct diag *diag)
{
    struct search *s = arg;
    const char *name = arena_string(&s->arena, db_get_text(row, 0));

    (void)diag;
    if (strcmp(name, s->declaration->name) == 0)
        s->own = true;
    else if (s->owner == NULL || is_declared(s, s->owner))
        s->owner = name;
    return STATUS_OK;
}

static enum status search_keyed(struct search *s, struct diag *diag)
{
    struct db *db = s->app->db;
    const struct db_shape_column *id;
    struct db_shape shape;
    struct db_value keys;
    bool exists;
    enum status status = db_describe_table(db, s->declaration->table, &s->arena,
                                           &shape, &exists, diag);

    if (status != STATUS_OK || !exists)
        return status;
    /* Skip a table that is not a query table; the table check reports that
     * error. */
    id = db_shape_find(&shape, "message_id");
    if (id == NULL || db_shape_find(&shape, "read_model_id") == NULL ||
        db_column_fits(db, &(struct db_shape_column){.kind = DB_KIND_UUID},
                       id) != NULL)
        return STATUS_OK;
    s->table = s->declaration->table;
    s->keys = arena_alloc(&s->arena, SAMPLE * sizeof(*s->keys));
    status = read_sample(s, s->table, "read_model_id, message_id", SAMPLE,
                         take_key, diag);
    if (status != STATUS_OK || s->nkeys == 0)
        return status;
    keys = db_texts(s->keys, s->nkeys);
    return db_rows_each(db, SQL(EPOCHS_OWNERS, keys), take_owner, s, diag);
}

/* --- SQL projections ------------------------------------------------------ */

static enum status count_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct search *s = arg;

    (void)row;
    (void)diag;
    s->nkeys++;
    return STATUS_OK;
}

static bool is_shared(const struct search *s, const char *table)
{
    size_t count;
    const struct declaration *list = script_declarations(s->script, &count);

    for (const struct declaration *d = list; d < list + count; d++)
        if (d != s->declaration && d->tables_file != NULL &&
            sql_names_has(d->tables_sql, db_dialect(s->app->db), table))
            return true;
    return false;
}

static enum status find_filled_table(struct search *s, struct diag *diag)
{
    const struct declaration *d = s->declaration;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && (s->table == NULL || s->shared) &&
                       i < d->ntables;
         i++) {
        const char *table = d->tables[i];
        struct db_shape shape;
        bool exists = false;

        s->nkeys = 0;
        if (names_identifier("table", table, NULL) == STATUS_OK)
            status = db_describe_table(s->app->db, table, &s->arena, &shape,
                                       &exists, diag);
        if (status == STATUS_OK && exists)
            status = read_sample(s, table, "1", 1, count_row, diag);
        if (s->nkeys > 0) {
            s->table = table;
            s->shared = is_shared(s, table);
        }
    }
    return status;
}

/* Nothing records which projection wrote a row, so this looks for a projection
 * that was just removed from the scripts. The tables of a projection without
 * `reset` may hold other programs' rows. */
static enum status take_consumer(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct search *s = arg;
    const struct declaration *d = s->declaration;
    const char *name = arena_string(&s->arena, db_get_text(row, 2));
    const struct stored_fingerprint stored = registry_take_digests(row, 7);
    struct fingerprint_change change;
    bool sources, shape;

    (void)diag;
    if (!text_equal(db_get_text(row, 1),
                    TEXT_LITERAL(CONSUMER_TYPE_PROJECTION)) ||
        !fingerprint_is_stored(&stored) || is_declared(s, name) ||
        shadow_name_stem(name) > 0)
        return STATUS_OK;
    change = fingerprint_compare(&stored, &d->fingerprint);
    sources = !change.part[FINGERPRINT_SOURCES];
    shape = !change.part[FINGERPRINT_SHAPE];
    if ((s->table != NULL ? sources || shape : sources && shape) ||
        (s->owner == NULL && s->table != NULL && !s->shared && d->resettable))
        s->owner = name;
    return STATUS_OK;
}

static enum status search_sql(struct search *s, struct diag *diag)
{
    bool known = s->declaration->tables_file != NULL;
    enum status status = known ? find_filled_table(s, diag) : STATUS_OK;

    if (status != STATUS_OK || (known && s->table == NULL))
        return status;
    return db_rows_each(s->app->db, SQL(STATUS_CONSUMERS), take_consumer, s,
                        diag);
}

enum status old_rows_table(struct application *app, const struct script *script,
                           const struct declaration *d, struct arena *arena,
                           const char **table, struct diag *diag)
{
    struct search s = {.app = app, .script = script, .declaration = d};
    enum status status = d->tables_file != NULL ? find_filled_table(&s, diag)
                                                : STATUS_OK;

    *table = s.table != NULL && !s.shared
                 ? arena_string(arena, text_of(s.table))
                 : NULL;
    arena_free(&s.arena);
    return status;
}

/* --- after an unsubscribe ------------------------------------------------- */

/* Sets *lost if the projection was unsubscribed, and would read one of its
 * sources from the start again. A changed declaration halts it instead. */
static enum status find_lost_checkpoints(struct search *s,
                                         const struct consumer_row *row,
                                         bool *lost, struct diag *diag)
{
    struct application *app = s->app;
    const struct declaration *d = s->declaration;
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    const char *successor, *dropped = NULL;
    struct checkpoints stored;
    struct checkpoint_lock lock;
    enum status status = former_read(app->db, d->name, &s->arena, &successor,
                                     diag);

    s->was_used = status == STATUS_OK && successor != NULL;
    if (!s->was_used || strcmp(successor, d->name) != 0)
        return status;
    *lost = !row->exists;
    if (*lost || registry_verdict(row, &d->fingerprint) == FINGERPRINT_CHANGED)
        return STATUS_OK;
    status = dropped_source_find(&state, row, d->sources, &dropped, diag);
    checkpoints_init(&stored, app->settings->partitions);
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++)
        status = checkpoint_read(app->db, row->id, d->sources[i], &stored,
                                 &lock, diag);
    checkpoints_free(&stored);
    *lost = status == STATUS_REFUSED ||
            (status == STATUS_OK && dropped != NULL);
    return *lost ? STATUS_OK : status;
}

/* The first host that sees the state REBUILDING resets the projection. If the
 * epoch has changed since the check, another host has done that. */
enum status old_rows_subscribe(struct application *app,
                               const struct declaration *d,
                               const struct old_rows *found, struct diag *diag)
{
    const struct consumer_row *before = &found->row;
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    int64_t now = clock_now(&app->clock);
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    struct consumer_row row;
    enum status status;

    if (found->repeats)
        log_write(&app->log, LOG_WARN, &(struct log_about){.consumer = d->name},
                  "was unsubscribed and has no reset, so it applies all events "
                  "again to the rows that remain");
    status = db_begin(app->db, diag);
    for (size_t i = 0; status == STATUS_OK && before->exists && i < d->nsources;
         i++)
        status = dropped_source_clear(&state, before, d->sources[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < d->nsources; i++)
        status = registry_subscribe(app->db, &name, d->sources[i],
                                    app->settings->partitions, &app->ids, now,
                                    &row, diag);
    if (status == STATUS_OK && found->rebuilds && d->nsources > 0 &&
        (before->exists ? row.epoch == before->epoch
                        : !fingerprint_is_stored(&row.fingerprint)))
        status = registry_set_state(app->db, &row, CONSUMER_REBUILDING,
                                    HALT_NONE, now, diag);
    return db_end(app->db, status, diag);
}

/* Lets a SQL projection run again after an unsubscribe. If its tables have
 * rows, it needs a `reset`. Without a tables file, the host cannot look for
 * rows. */
static enum status return_sql(const struct search *s, struct old_rows *found,
                              struct diag *diag)
{
    const struct declaration *d = s->declaration;
    const bool empty = d->tables_file != NULL && s->table == NULL;

    if (!d->resettable && s->table != NULL && !s->shared)
        return diag_set(diag, STATUS_CONFIG,
                        "sql_projection '%s' was unsubscribed, but table %s "
                        "still holds rows, and their events would count twice; "
                        "empty its tables, or add a reset function",
                        d->name, s->table);
    found->returns = true;
    found->repeats = !d->resettable && !empty;
    found->rebuilds = d->resettable && !empty;
    return STATUS_OK;
}

/* --- the check ------------------------------------------------------------ */

static enum status refuse_owner(const struct search *s, struct diag *diag)
{
    return diag_set(
        diag, STATUS_CONFIG,
        "projection '%s' is new, but %s%s holds rows that seem to come from "
        "projection '%s', and their events would count twice; set "
        "renamed_from = \"%s\" to continue its work, or %s",
        s->declaration->name, s->table != NULL ? "table " : "the database",
        s->table != NULL ? s->table : "", s->owner, s->owner,
        s->declaration->kind == DECLARATION_PROJECTION
            ? "empty the table"
            : "unsubscribe it and delete its rows");
}

enum status old_rows_check(struct application *app, const struct script *script,
                           const struct declaration *d, struct old_rows *found,
                           struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, d->name};
    struct search s = {.app = app, .script = script, .declaration = d};
    struct consumer_row row = {.exists = false};
    const char *former = NULL;
    bool keyed = d->kind == DECLARATION_PROJECTION, lost = false;
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = projection_rename_pending(app, d, &former, diag);
    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &row, diag);
    if (status == STATUS_OK && former == NULL)
        status = find_lost_checkpoints(&s, &row, &lost, diag);
    if (status == STATUS_OK && former == NULL && (lost || !row.exists))
        status = keyed ? search_keyed(&s, diag) : search_sql(&s, diag);
    db_rollback(app->db);

    if (status == STATUS_OK && former == NULL && !row.exists)
        status = projection_rename_check_former(app, script, d, diag);
    if (status == STATUS_REFUSED)
        status = diag->status = STATUS_CONFIG;
    *found = (struct old_rows){.renamed = former != NULL, .row = row};
    if (status == STATUS_OK && s.own)
        found->returns = found->rebuilds = true;
    else if (status == STATUS_OK && s.owner != NULL && !row.exists)
        status = refuse_owner(&s, diag);
    else if (status == STATUS_OK && lost && !keyed)
        status = return_sql(&s, found, diag);
    else if (status == STATUS_OK && s.was_used && (lost || !row.exists))
        found->returns = true;
    arena_free(&s.arena);
    return status;
}
