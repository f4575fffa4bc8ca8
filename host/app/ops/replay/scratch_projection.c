#include "app/ops/replay/scratch_projection.h"

#include "app/declared_table.h"
#include "base/memory.h"
#include "driver/db/scratch_run.h"
#include "driver/db/table_rows.h"
#include "driver/db/url.h"
#include "engine/core/trial.h"
#include "model/projection/projection.h"
#include "model/projection/sql_projection.h"
#include "model/sql/handler_sql.h"
#include "script/value/sql_names.h"
#include "sql_statements.h"
#include "store/schema/schema.h"
#include "store/schema/table_definition.h"

#include <ctype.h>
#include <strings.h>

struct scratch_projection {
    struct application *app;
    struct declaration *declaration; /* a copy, for the current source */
    struct arena arena;
    struct buffer url;       /* URL of the scratch schema on a server */
    struct scratch_run *run; /* owns that schema, or NULL */
    uint32_t number;         /* of the schema in the run */
    struct db *db;
    struct catalog *catalog;
    struct projection *keyed;
    struct sql_projection *sql;
    struct applier applier;
    struct map outside; /* "schema.name" of the server's tables and routines */
    struct buffer name;
    struct diag refusal;
    struct db_shape copy;
    struct buffer copied;
    struct map tried; /* the names that were reported as missing */
};

static struct text qualified(struct scratch_projection *s, struct text schema,
                             struct text name)
{
    buffer_clear(&s->name);
    buffer_printf(&s->name, "%.*s.%.*s", TEXT_ARGS(schema), TEXT_ARGS(name));
    for (size_t i = 0; i < s->name.len; i++)
        s->name.data[i] = (char)tolower((unsigned char)s->name.data[i]);
    return buffer_text(&s->name);
}

static enum status take_outside(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct scratch_projection *s = arg;
    struct text name = qualified(s, db_get_text(row, 0), db_get_text(row, 1));
    bool added;

    (void)diag;
    map_put(&s->outside, arena_copy(&s->arena, name), 0, &added);
    return STATUS_OK;
}

/* Refuses SQL with qualified names that would access objects outside the
 * scratch schema. */
static enum status confine(void *arg, struct text sql, struct diag *diag)
{
    struct scratch_projection *s = arg;
    struct text schema, name;

    while (s->outside.count > 0 && sql_names_next_pair(&sql, &schema, &name))
        if (map_get(&s->outside, qualified(s, schema, name)) != MAP_ABSENT) {
            diag_set(&s->refusal, STATUS_REFUSED,
                     "the SQL of '%s' names %s, so a replay could change live "
                     "data; remove the qualifier '%.*s.'",
                     s->declaration->name, s->name.data, TEXT_ARGS(schema));
            return diag_set(diag, STATUS_INVALID, "%s", s->refusal.message);
        }
    return STATUS_OK;
}

static enum status unless_refused(const struct scratch_projection *s,
                                  enum status status, struct diag *diag)
{
    if (s->refusal.status == STATUS_OK)
        return status;
    *diag = s->refusal;
    return diag->status;
}

static enum status create_scratch(struct scratch_projection *s,
                                  struct diag *diag)
{
    const char *url = s->app->settings->database;
    enum status status;

    if (!scratch_run_is_possible(url))
        return db_scratch(url, &s->url, diag);
    status = scratch_run_open(url, &s->run, diag);
    return status == STATUS_OK
               ? scratch_run_create(s->run, &s->number, &s->url, diag)
               : status;
}

static enum status connect_scratch(struct scratch_projection *s,
                                   struct diag *diag)
{
    const struct db_options options = {
        .url = s->url.len > 0 ? s->url.data : DB_URL_TEMPORARY,
        .busy_timeout = 5 * CLOCK_SECOND,
        .no_prepare = !s->app->settings->prepare,
    };

    return db_open(&options, &s->db, diag);
}

/* Checks that the connection uses the scratch schema. A pooler may ignore the
 * part of the URL that selects the schema. */
static enum status check_isolated(struct scratch_projection *s,
                                  struct diag *diag)
{
    struct db_shape shape;
    bool live = false;
    enum status status = db_describe_table(
        s->db, s->app->settings->names.table[TABLE_CONSUMERS], &s->arena,
        &shape, &live, diag);

    if (status != STATUS_OK || !live)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "the scratch connection reaches the live tables; connect "
                    "without a pooler, using --database");
}

/* A temporary SQLite file needs no privileges, but cannot hold wide decimals.
 */
static enum status connect_keyed(struct scratch_projection *s,
                                 struct diag *diag)
{
    enum { TEMPORARY_DIGITS = 18 };
    const struct declaration *d = s->declaration;
    const char *url = s->app->settings->database;
    bool wide = false;
    enum status status;

    for (size_t i = 0; i < d->nfields; i++)
        wide |= d->fields[i].type == FIELD_DECIMAL &&
                d->fields[i].precision > TEMPORARY_DIGITS;
    if (wide && !db_url_is_embedded(url) &&
        create_scratch(s, diag) != STATUS_OK)
        return diag_wrap(
            diag,
            "decimals of more than %d digits are replayed in a scratch schema "
            "or database; use --database with a user who can create one",
            TEMPORARY_DIGITS);
    status = connect_scratch(s, diag);
    return status == STATUS_OK ? check_isolated(s, diag) : status;
}

static enum status open_keyed(struct scratch_projection *s, struct diag *diag)
{
    const struct settings *settings = s->app->settings;
    const struct schema_options schema = {.names = &settings->names,
                                          .partitions = settings->partitions,
                                          .create = true};
    enum status status = connect_keyed(s, diag);

    if (status == STATUS_OK)
        status = catalog_open(db_dialect(s->db), settings->names.fill,
                              &s->catalog, diag);
    if (status != STATUS_OK)
        return status;
    db_use_catalog(s->db, s->catalog);
    status = schema_prepare(s->db, &schema, diag);
    if (status == STATUS_OK)
        status = declared_table_scratch(s->db, &settings->names, s->declaration,
                                        diag);
    if (status != STATUS_OK)
        return status;
    s->keyed = projection_new(&(struct projection_options){
        .declaration = s->declaration,
        .handler = script_handler(s->app->script),
        .names = &settings->names,
        .ids = &s->app->ids,
        .clock = &s->app->clock,
        .db = s->app->db, /* only for ctx:query */
        .partitions = settings->partitions,
    });
    s->applier = projection_applier(s->keyed);
    return STATUS_OK;
}

static enum status reset(struct scratch_projection *s, struct diag *diag)
{
    struct failure failure = {.reason = ""};
    enum status status = db_begin(s->db, diag);

    if (status == STATUS_OK)
        status = s->applier.ops->reset(s->applier.self, s->db, &failure, diag);
    if (status == STATUS_FAILED && failure.reason[0] != '\0')
        diag_set(diag, status, "%s", failure.reason);
    status = db_end(s->db, status, diag);
    s->applier.ops->end(s->applier.self);
    return status == STATUS_OK ? status : diag_wrap(diag, "reset");
}

static enum status copy_row(void *arg, const struct db_value *row,
                            struct diag *diag)
{
    const struct scratch_projection *s = arg;

    return table_rows_insert(s->db, &s->copy, row, diag);
}

static enum status copy_missing_table(struct scratch_projection *s,
                                      struct arena *arena, bool *copied,
                                      struct diag *diag)
{
    const char *name = arena_string(arena, text_of(db_missing_table(s->db)));
    struct buffer ddl = BUFFER_EMPTY;
    bool exists = false, added;
    enum status status;

    /* The error may be about a column, or a table of another schema. */
    if (map_get(&s->tried, text_of(name)) != MAP_ABSENT)
        return STATUS_OK;
    map_put(&s->tried, arena_copy(&s->arena, text_of(name)), 0, &added);
    status = db_describe_table(s->db, name, arena, &s->copy, &exists, diag);
    if (status == STATUS_OK && !exists)
        status = db_describe_table(s->app->db, name, arena, &s->copy, copied,
                                   diag);
    if (status != STATUS_OK || !*copied)
        return status;
    buffer_printf(&s->copied, "%s%s", s->copied.len > 0 ? ", " : "", name);
    /* An ordinary table could wait forever for the replay's own snapshot. */
    table_rows_print_create(s->db, &s->copy,
                            (db_abilities(s->db) & DB_DDL_WAITS) != 0, &ddl);
    status = db_script(s->db, buffer_text(&ddl), DB_HOST, diag);
    buffer_free(&ddl);
    if (status == STATUS_OK)
        status = db_begin(s->db, diag);
    if (status == STATUS_OK)
        status = table_rows_each(s->app->db, &s->copy, NULL, TEXT_NONE,
                                 copy_row, s, diag);
    if (status == STATUS_OK)
        status = db_commit(s->db, NULL, diag);
    return status == STATUS_OK ? status
                               : diag_wrap(diag, "cannot copy table %s", name);
}

static bool lacks_foreign_table(const struct scratch_projection *s)
{
    const char *name = db_missing_table(s->db);

    for (size_t i = 0; i < s->declaration->ntables; i++)
        if (strcasecmp(s->declaration->tables[i], name) == 0)
            return false;
    return *name != '\0';
}

/* The file may use a table of another declaration, for example in a view. */
static enum status run_tables_file(struct scratch_projection *s,
                                   struct diag *diag)
{
    enum status status;
    bool copied;

    do {
        struct diag ignored;

        copied = false;
        status = table_definition_run(s->db, s->declaration->tables_sql, diag);
        if (status == STATUS_PERMANENT && lacks_foreign_table(s) &&
            copy_missing_table(s, &s->arena, &copied, &ignored) != STATUS_OK)
            break;
    } while (copied);
    return status;
}

static enum status open_sql(struct scratch_projection *s, struct diag *diag)
{
    const struct declaration *d = s->declaration;
    const struct application *app = s->app;
    enum status status = STATUS_OK;

    if (!db_url_is_embedded(app->settings->database)) {
        if (create_scratch(s, diag) != STATUS_OK)
            return diag_wrap(diag, "a SQL projection is replayed in a scratch "
                                   "schema or database; use --database with a "
                                   "user who can create one");
        status = db_rows_each(app->db, SQL(QUALIFIED_NAMES), take_outside, s,
                              diag);
    }
    if (status == STATUS_OK)
        status = confine(s, d->tables_sql, diag);
    if (status == STATUS_OK)
        status = connect_scratch(s, diag);
    if (status == STATUS_OK)
        status = check_isolated(s, diag);
    if (status != STATUS_OK)
        return status;
    if (run_tables_file(s, diag) != STATUS_OK)
        return diag_wrap(diag, "%s failed in an empty database",
                         d->tables_file);
    s->sql = sql_projection_new(d, script_handler(app->script), s->db, NULL);
    s->applier = sql_projection_applier(s->sql);
    *handler_sql_filter(sql_projection_sql(s->sql)) = (struct sql_filter){
        .guard = confine, .guard_arg = s};
    return d->resettable ? reset(s, diag) : STATUS_OK;
}

enum status scratch_projection_open(struct application *app,
                                    const struct declaration *declaration,
                                    struct scratch_projection **scratch,
                                    struct diag *diag)
{
    struct scratch_projection *s = mem_alloc(sizeof(*s));

    *scratch = s;
    s->app = app;
    s->declaration = arena_alloc(&s->arena, sizeof(*declaration));
    *s->declaration = *declaration;
    if (declaration->kind == DECLARATION_PROJECTION)
        return open_keyed(s, diag);
    return unless_refused(s, open_sql(s, diag), diag);
}

void scratch_projection_close(struct scratch_projection *s)
{
    struct diag diag;

    if (s == NULL)
        return;
    db_close(s->db);
    projection_free(s->keyed);
    sql_projection_free(s->sql);
    if (s->catalog != NULL)
        catalog_close(s->catalog);
    if (s->url.len > 0 &&
        (s->run != NULL ? scratch_run_drop(s->run, s->number, &diag)
                        : db_scratch_drop(s->url.data, &diag)) != STATUS_OK)
        log_write(&s->app->log, LOG_WARN, NULL,
                  "drop moontide_scratch_* manually: %s", diag.message);
    scratch_run_close(s->run);
    buffer_free(&s->url);
    buffer_free(&s->name);
    buffer_free(&s->copied);
    map_free(&s->outside);
    map_free(&s->tried);
    arena_free(&s->arena);
    mem_free(s);
}

void scratch_projection_select(struct scratch_projection *s,
                               const struct declaration *source)
{
    *s->declaration = *source;
}

struct db *scratch_projection_db(const struct scratch_projection *s)
{
    return s->db;
}

const char *scratch_projection_copied(const struct scratch_projection *s)
{
    return s->copied.data;
}

/* Returns the index at which to split the units. The keys of one message stay
 * together if possible, because they may exchange unique values. */
static size_t middle(const struct unit *units, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        size_t at = (count / 2 + i) % count;

        if (at > 0 && units[at].message != units[at - 1].message)
            return at;
    }
    return count / 2;
}

enum status scratch_projection_apply(struct scratch_projection *s,
                                     const struct unit *units, size_t count,
                                     struct arena *arena, const char **reasons,
                                     struct diag *diag)
{
    const struct trial trial = {s->applier, s->db, 1, arena};
    struct db *live = s->app->db;
    bool copied = false, undone;
    size_t half;
    /* a handler's failed query must not end the snapshot */
    enum status status = db_savepoint(live, diag);

    if (status != STATUS_OK)
        return status;
    status = unless_refused(s, trial_apply(&trial, units, count, reasons, diag),
                            diag);
    undone = status == STATUS_FAILED;
    if (status != STATUS_OK && !undone)
        return status;
    status = db_rollback_to_depth(live, 0, diag);
    if (status == STATUS_OK && reasons[0] != NULL &&
        *db_missing_table(s->db) != '\0')
        status = copy_missing_table(s, arena, &copied, diag);
    if (status == STATUS_OK && copied)
        return scratch_projection_apply(s, units, count, arena, reasons, diag);
    if (status != STATUS_OK || !undone || count == 1)
        return status;
    half = middle(units, count);
    status = scratch_projection_apply(s, units, half, arena, reasons, diag);
    if (status != STATUS_OK)
        return status;
    return scratch_projection_apply(s, units + half, count - half, arena,
                                    reasons + half, diag);
}
