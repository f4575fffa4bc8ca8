#include "feature/copy/copy.h"

#include "app/deploy/apply/deploy_tables.h"
#include "app/moved.h"
#include "app/rebuild/projection_rename.h"
#include "app/rebuild/side_by_side.h"
#include "app/running_hosts.h"
#include "driver/db/url.h"
#include "feature/copy/copy_forecast.h"
#include "feature/copy/copy_rest.h"
#include "sql_statements.h"
#include "store/schema/decimal_columns.h"
#include "store/schema/fill.h"
#include "store/schema/generated_ddl.h"
#include "store/schema/schema.h"

/* Replaces the servers' limit for one statement, which reads a whole table. */
#define TIME_LIMIT_US (INT64_C(7) * 86400 * CLOCK_SECOND)

static enum status check_stopped(struct copy *c, struct diag *diag)
{
    struct application *from = c->from;
    bool runs;
    enum status status = running_hosts_any(from, &runs, diag);

    if (status != STATUS_OK || !runs)
        return status;
    return diag_set(
        diag, STATUS_REFUSED,
        "a host is running on %s: stop all hosts and writers first; "
        "a killed host counts until its lease has expired",
        db_url_shown(from->db));
}

static enum status check_left(const struct copy *c, struct diag *diag)
{
    if (c->leaves || c->plan.left.len == 0)
        return STATUS_OK;
    return diag_set(diag, STATUS_REFUSED,
                    "the scripts do not create these tables or columns in the "
                    "default schema, so they "
                    "would stay behind; create them in the target to copy them "
                    "too, or give --leave-behind: %s",
                    c->plan.left.data);
}

static enum status count_rows(struct db *db, const char *table, int64_t *rows,
                              struct diag *diag)
{
    return copy_table_run(db, "SELECT count(*) FROM", table, rows, diag);
}

/* The target would get the former name's checkpoints, but not its table. */
static enum status check_renames(struct application *from, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(from->script, &count);
    const char *former = NULL;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && former == NULL && i < count; i++)
        if (declaration_is_projection(&list[i]))
            status = projection_rename_pending(from, &list[i], &former, diag);
    if (status != STATUS_OK || former == NULL)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "projection '%s' has not been renamed yet: run `moontide "
                    "run --until-idle` on the source first",
                    former);
}

/* Only a finished rebuild can be copied, and without its kept table. */
static enum status check_rebuilds(struct copy *c, struct diag *diag)
{
    struct application *from = c->from;
    size_t count;
    const struct declaration *list = script_declarations(from->script, &count);
    int64_t rows = 0;
    enum status status = count_rows(
        from->db, from->settings->names.table[TABLE_REBUILDS], &rows, diag);

    for (size_t i = 0; status == STATUS_OK && rows > 0 && i < count; i++) {
        struct shadow shadow = shadow_step_of(from, list[i].name);

        if (declaration_is_projection(&list[i]))
            status = shadow_step_read(&shadow, diag);
        if (status == STATUS_OK && shadow.phase == SHADOW_KEPT) {
            copy_plan_add_kept(&c->plan, shadow.table);
            rows--;
        }
        shadow_free(&shadow);
    }
    if (status != STATUS_OK || rows == 0)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "a side-by-side rebuild has not switched yet: run "
                    "`moontide run --until-idle` on the source first");
}

/* The source's own connection only reads. */
static enum status drop_kept_tables(struct application *from, struct diag *diag)
{
    struct application writer = *from;
    enum status status = application_connect(from->settings, false, &writer.db,
                                             diag);

    if (status != STATUS_OK)
        return status;
    db_use_catalog(writer.db, from->catalog);
    status = side_by_side_drop_all_kept(&writer, diag);
    db_close(writer.db);
    return status;
}

static enum status inspect_source(struct copy *c, struct diag *diag)
{
    enum status status = check_stopped(c, diag);

    if (status == STATUS_OK)
        status = check_renames(c->from, diag);
    if (status == STATUS_OK)
        status = check_rebuilds(c, diag);
    if (status == STATUS_OK)
        status = copy_plan_read(&c->plan, COPY_FROM, c->from->db, diag);
    if (status == STATUS_OK)
        copy_plan_list(&c->plan, c->to);
    for (size_t i = 0; status == STATUS_OK && c->dry_run && i < c->plan.count;
         i++) {
        struct copy_table *table = &c->plan.items[i].table;

        status = count_rows(c->from->db, table->name[COPY_FROM],
                            &table->sum.rows, diag);
    }
    return status;
}

/* --- the target ----------------------------------------------------------- */

static bool has_seed_rows(enum table_id like)
{
    return like == TABLE_SCHEMA_VERSION || like == TABLE_PARTITION_METADATA ||
           like == TABLE_MARKS || like == TABLE_EVENT_STORE_POSITION ||
           like == TABLE_CAPTURE_POSITION;
}

enum target { TARGET_EMPTY, TARGET_UNFINISHED, TARGET_USED };

/* Its tables would lack columns. An unfinished copy has no version that shows
 * this. */
static enum status refuse_older(struct copy *c, struct db *db,
                                const char *versions, struct diag *diag)
{
    struct db_shape shape;
    bool exists;
    const enum status status = db_describe_table(db, versions, &c->plan.arena,
                                                 &shape, &exists, diag);

    if (status != STATUS_OK || !exists ||
        db_shape_find(&shape, "migration_step") != NULL)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "%s has the tables of an earlier release: copy into a new "
                    "database or schema",
                    db_url_shown(db));
}

static enum status inspect_target(struct copy *c, struct db *db,
                                  enum target *target, const char **used,
                                  struct diag *diag)
{
    const struct names *names = &c->to->settings->names;
    int64_t version = 0, rows = 0;
    const char *versions = copy_plan_find(&c->plan, COPY_TO,
                                          names->table[TABLE_SCHEMA_VERSION]);
    bool found;
    enum status status = versions != NULL ? refuse_older(c, db, versions, diag)
                                          : STATUS_OK;

    if (status == STATUS_OK && versions != NULL)
        status = fill_query(db, names, SQL_SCHEMA_VERSION_READ, &version,
                            &found, diag);
    *target = version == SCHEMA_VERSION_COPYING ? TARGET_UNFINISHED
                                                : TARGET_EMPTY;
    for (size_t i = 0;
         status == STATUS_OK && *target == TARGET_EMPTY && i < c->plan.count;
         i++) {
        *used = copy_plan_find(&c->plan, COPY_TO,
                               c->plan.items[i].table.name[COPY_FROM]);
        if (*used != NULL && !has_seed_rows(c->plan.items[i].like))
            status = count_rows(db, *used, &rows, diag);
        if (rows > 0)
            *target = TARGET_USED;
    }
    return status;
}

/* Empties the application's tables or the host's, in the caller's transaction.
 */
static enum status empty_tables(struct copy *c, struct db *db, bool of_host,
                                struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = c->plan.count; status == STATUS_OK && i-- > 0;) {
        const struct copy_item *item = &c->plan.items[i];
        const char *table = copy_plan_find(&c->plan, COPY_TO,
                                           item->table.name[COPY_FROM]);

        if (table != NULL && item->like != TABLE_SCHEMA_VERSION &&
            of_host == (item->like != TABLE_COUNT))
            status = copy_table_run(db, "DELETE FROM", table, NULL, diag);
    }
    return status;
}

static enum status empty_target(struct copy *c, struct db *db,
                                struct diag *diag)
{
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = empty_tables(c, db, true, diag);
    return db_end(db, status, diag);
}

static enum status create_target(struct copy *c, struct db *db,
                                 struct diag *diag)
{
    const struct settings *settings = c->to->settings;
    const struct schema_options options = {.names = &settings->names,
                                           .partitions = settings->partitions,
                                           .create = true,
                                           .copying = true};
    const struct db_value mark[] = {db_integer(SCHEMA_VERSION_COPYING),
                                    db_timestamp(clock_now(NULL))};
    struct buffer report = BUFFER_EMPTY;
    enum status status = schema_upgrade(db, &options, &report, diag);

    buffer_free(&report);
    if (status == STATUS_OK)
        status = db_begin(db, diag);
    if (status == STATUS_OK)
        status = fill_execute(db, &settings->names, SQL_SCHEMA_VERSION_WRITE,
                              mark, 2, diag);
    status = db_end(db, status, diag);
    if (status == STATUS_OK)
        status = application_reach(c->to, APPLICATION_DATABASE, diag);
    if (status == STATUS_OK)
        status = deploy_tables_create(
            &(struct deploy_tables){.app = c->to, .script = c->to->script},
            diag);
    return status == STATUS_OK ? copy_plan_read(&c->plan, COPY_TO, db, diag)
                               : status;
}

/* --- copying -------------------------------------------------------------- */

static bool is_same(struct copy_sum a, struct copy_sum b)
{
    return a.rows == b.rows && a.hash == b.hash;
}

/* Sets c->repeated. */
static enum status compare(struct copy *c, struct db *db, struct diag *diag)
{
    enum status status = copy_plan_pair(&c->plan, c->from->db, db, diag);

    c->repeated = false;
    for (size_t i = 0; status == STATUS_OK && i < c->plan.count; i++) {
        struct copy_item *item = &c->plan.items[i];
        struct copy_sum stored = {0};

        status = copy_table_sum(&item->table, COPY_FROM, &item->table.sum,
                                diag);
        if (status == STATUS_OK)
            status = copy_table_sum(&item->table, COPY_TO, &stored, diag);
        if (!copy_rest_changes(item->like) &&
            !(c->marked && item->like == TABLE_STATE) &&
            !is_same(item->table.sum, stored)) {
            c->repeated = false;
            break;
        }
        c->repeated |= item->like == TABLE_SCHEMA_VERSION;
    }
    return status;
}

/* Reads the source again. That also shows that its tables belong to one moment.
 */
static enum status check_unchanged(struct copy *c, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < c->plan.count; i++) {
        const struct copy_table *table = &c->plan.items[i].table;
        struct copy_sum now;

        status = copy_table_sum(table, COPY_FROM, &now, diag);
        if (status == STATUS_OK && !is_same(now, table->sum))
            return diag_set(
                diag, STATUS_REFUSED,
                "table %s of the source has changed during the copy: "
                "stop all hosts and writers, and copy again",
                table->name[COPY_FROM]);
    }
    return status == STATUS_OK ? check_stopped(c, diag) : status;
}

static enum status run_lines(struct db *db, const struct generated_ddl *ddl,
                             struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < ddl->count; i++) {
        const struct db_sql sql = db_sql_make(text_of(ddl->lines[i]),
                                              DB_PERSON);

        status = db_execute(db, DB_BIND(&sql), NULL, diag);
    }
    return status;
}

/* Rows arrive in any order, and their triggers have already run. If there are
 * such checks, one transaction suspends them, so that a crash cannot lose any.
 */
static enum status load_application_tables(struct copy *c, struct diag *diag)
{
    struct db *db = c->to->db;
    struct copy_item *items = c->plan.items;
    struct generated_ddl checks[2] = {{.count = 0}, {.count = 0}};
    size_t count = 0;
    enum status status = STATUS_OK;

    for (; count < c->plan.count && items[count].like == TABLE_COUNT; count++)
        for (int suspend = 0; status == STATUS_OK && suspend < 2; suspend++)
            status = generated_ddl_read(
                db,
                SQL(COPY_CHECKS, db_string(items[count].table.name[COPY_TO]),
                    db_integer(suspend)),
                &checks[suspend], diag);
    if (status == STATUS_OK && checks[1].count > 0) {
        status = db_begin(db, diag);
        if (status == STATUS_OK)
            status = run_lines(db, &checks[1], diag);
        if (status == STATUS_OK)
            status = empty_tables(c, db, false, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = copy_table_load(&items[i].table, &c->progress, diag);
    if (status == STATUS_OK)
        status = run_lines(db, &checks[0], diag);
    if (status == STATUS_OK && db_in_transaction(db))
        status = db_commit(db, NULL, diag);
    db_rollback(db);
    arena_free(&checks[0].arena);
    arena_free(&checks[1].arena);
    return status;
}

static enum status transfer(struct copy *c, struct diag *diag)
{
    struct copy_table *schema = NULL;
    enum status status = load_application_tables(c, diag);

    if (status == STATUS_OK)
        status = empty_target(c, c->to->db, diag);
    for (size_t i = 0; status == STATUS_OK && i < c->plan.count; i++) {
        struct copy_table *table = &c->plan.items[i].table;

        if (c->plan.items[i].like == TABLE_COUNT)
            continue;
        if (c->plan.items[i].like == TABLE_SCHEMA_VERSION)
            schema = table;
        status = table == schema
                     ? copy_table_sum(table, COPY_FROM, &table->sum, diag)
                     : copy_table_load(table, &c->progress, diag);
    }
    for (size_t i = 0; status == STATUS_OK && i < c->plan.count; i++)
        if (&c->plan.items[i].table != schema)
            status = copy_table_verify(&c->plan.items[i].table, diag);
    if (status == STATUS_OK)
        status = copy_rest(c->from, c->to, &c->plan, diag);
    if (status == STATUS_OK)
        status = check_unchanged(c, diag);
    /* Its row has the real version and the installation's identity. */
    return status == STATUS_OK ? copy_table_load(schema, &c->progress, diag)
                               : status;
}

static enum status try_values(struct copy *c, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < c->plan.count; i++) {
        const struct copy_item *item = &c->plan.items[i];

        if (item->like == TABLE_COUNT && !item->generated &&
            item->table.count > 0)
            status = copy_table_sum(&item->table, COPY_FROM, NULL, diag);
    }
    return status;
}

/* A trial finds a source that cannot be marked before anything is copied. */
static enum status mark_source(struct copy *c, bool trial, struct diag *diag)
{
    if (!c->marks || c->marked)
        return STATUS_OK;
    if (moved_set(c->from, c->to->settings->database, trial, diag) != STATUS_OK)
        return diag_wrap(diag, "%s",
                         trial ? "--mark-source cannot write to the source"
                               : "the copy is complete, but the source has no "
                                 "mark, so run the command again");
    c->marked = !trial;
    /* A host that started just before the mark has not seen it. */
    return trial ? STATUS_OK : check_stopped(c, diag);
}

static enum status run(struct copy *c, struct db *db, struct diag *diag)
{
    enum target target = TARGET_EMPTY;
    const char *used = NULL;
    struct diag other;
    enum status status = db != NULL
                             ? copy_plan_read(&c->plan, COPY_TO, db, diag)
                             : STATUS_OK;

    c->plan.rounds = c->rounds;
    if (status == STATUS_OK && db != NULL)
        status = copy_limit_server(db, &c->plan.arena, &c->plan.server, diag);
    if (status == STATUS_OK)
        status = inspect_source(c, diag);
    if (status == STATUS_OK && db != NULL)
        status = inspect_target(c, db, &target, &used, diag);
    if (status == STATUS_OK) {
        status = moved_check(c->from, diag);
        c->marked = status == STATUS_REFUSED;
    }
    /* A second copy of a moved database would repeat the first one's work. */
    if (c->marked)
        return target == TARGET_USED && compare(c, db, &other) == STATUS_OK &&
                       c->repeated
                   ? STATUS_OK
                   : status;
    if (status == STATUS_OK)
        status = mark_source(c, true, diag);
    if (status == STATUS_OK && target == TARGET_USED) {
        if (compare(c, db, diag) == STATUS_OK && c->repeated)
            return STATUS_OK;
        return diag_set(diag, STATUS_REFUSED,
                        "%s is not empty, because its table %s has rows, and "
                        "it differs from the source: copy "
                        "into a new database or schema",
                        db_url_shown(db), used);
    }
    if (status == STATUS_OK && c->dry_run)
        status = copy_forecast(c, db, diag);
    if (status == STATUS_OK)
        status = check_left(c, diag);
    if (status != STATUS_OK)
        return status;
    if (c->dry_run)
        return try_values(c, diag);
    if (target == TARGET_UNFINISHED)
        status = empty_target(c, db, diag);
    if (status == STATUS_OK)
        status = create_target(c, db, diag);
    if (status == STATUS_OK)
        status = copy_plan_pair(&c->plan, c->from->db, c->to->db, diag);
    if (status == STATUS_OK)
        status = check_left(c, diag);
    if (status == STATUS_OK && c->plan.nkept > 0)
        status = drop_kept_tables(c->from, diag);
    if (status != STATUS_OK)
        return status;
    db_deadline(c->to->db, clock_monotonic() + TIME_LIMIT_US);
    return transfer(c, diag);
}

static enum status check_dialect(const char *url, struct diag *diag)
{
    const char *dialect = db_url_dialect(url);

    if (dialect != NULL && catalog_raw(dialect, SQL_COPY_TABLES).data != NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_USAGE,
                    "copy works between SQL servers and files that need no "
                    "JDBC bridge, and --to takes the same URLs as `database`");
}

static enum status check_other(const char *from, const char *to,
                               struct diag *diag)
{
    struct buffer a = BUFFER_EMPTY, b = BUFFER_EMPTY;
    bool same;

    db_url_pin(from, &a);
    db_url_pin(to, &b);
    same = strcmp(a.data, b.data) == 0;
    buffer_free(&a);
    buffer_free(&b);
    if (same || db_url_is_memory(to))
        return diag_set(diag, STATUS_USAGE,
                        "--to is %s; give the URL of an empty database",
                        same ? "the source itself" : "in memory");
    return STATUS_OK;
}

enum status copy_run(struct copy *c, struct diag *diag)
{
    const char *url = c->to->settings->database;
    const int64_t deadline = clock_monotonic() + TIME_LIMIT_US;
    struct db *db = NULL;
    enum status status = check_dialect(c->from->settings->database, diag);

    if (status == STATUS_OK)
        status = check_dialect(url, diag);
    if (status == STATUS_OK)
        status = check_other(c->from->settings->database, url, diag);
    /* The copy would convert the columns, and nobody has accepted that. */
    if (status == STATUS_OK)
        status = decimal_columns_check(c->from->db,
                                       c->from->settings->schema_create, diag);
    if (status == STATUS_OK &&
        (!c->dry_run || !db_url_is_embedded(url) || db_url_file_exists(url)))
        status = application_connect(c->to->settings, c->dry_run, &db, diag);
    if (db != NULL)
        db_deadline(db, deadline);
    db_deadline(c->from->db, deadline);
    if (status == STATUS_OK)
        status = run(c, db, diag);
    if (status == STATUS_OK && !c->dry_run)
        status = mark_source(c, false, diag);
    db_close(db);
    return status;
}
