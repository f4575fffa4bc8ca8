#include "store/schema/schema.h"

#include "base/clock.h"
#include "driver/db/db_cluster.h"
#include "driver/db/db_vouch.h"
#include "sql_statements.h"
#include "store/schema/columns.h"
#include "store/schema/counters.h"
#include "store/schema/fill.h"
#include "store/schema/routines.h"
#include "store/schema/seed.h"
#include "store/schema/upgrade.h"

#include <inttypes.h>

/* The state of the schema, as one transaction saw it. */
struct finding {
    struct columns columns;
    int64_t version;   /* SCHEMA_VERSION when there is no row yet */
    size_t tables;     /* wanted tables that exist */
    size_t missing;    /* wanted tables that are missing */
    size_t first;      /* index of the first missing table */
    table_bits wanted; /* TABLE_BIT of the tables that must exist */
    table_bits absent; /* TABLE_BIT of the missing ones */
    bool seeded;       /* no seed row is missing */
};

static bool has_table(const struct finding *finding, const char *name)
{
    return columns_has(&finding->columns, name, NULL);
}

static enum status lacks_column(const char *table, const char *column,
                                struct diag *diag)
{
    return diag_set(diag, STATUS_REFUSED,
                    "table %s has no column %s: it is not the table this "
                    "program uses; give it another name in schema.tables, or "
                    "add the column as `moontide schema print` shows it",
                    table, column);
}

/* The version is checked first, because a newer schema may differ in any
 * way. */
static enum status find_version(struct db *db,
                                const struct schema_options *options,
                                struct finding *finding, struct diag *diag)
{
    const struct names *names = options->names;
    const char *table = names->table[TABLE_SCHEMA_VERSION];
    bool found;
    enum status status;

    finding->version = SCHEMA_VERSION;
    if (!has_table(finding, table))
        return STATUS_OK;
    if (!columns_has(&finding->columns, table, "id"))
        return lacks_column(table, "id", diag);
    if (!columns_has(&finding->columns, table, "version"))
        return lacks_column(table, "version", diag);
    status = fill_query(db, names, SQL_SCHEMA_VERSION_READ, &finding->version,
                        &found, diag);
    if (status != STATUS_OK)
        return status;
    if (!found ||
        (finding->version == SCHEMA_VERSION_COPYING && options->copying))
        finding->version = SCHEMA_VERSION;
    if (finding->version == SCHEMA_VERSION_COPYING)
        return diag_set(
            diag, STATUS_REFUSED,
            "%s is an unfinished copy: run `moontide copy` on its source again",
            db_url_shown(db));
    if (finding->version > SCHEMA_VERSION_CLOSING)
        return diag_set(diag, STATUS_REFUSED,
                        "the schema of this database has version %" PRId64
                        " (table %s) and this program supports %d: it belongs "
                        "to a newer moontide; upgrade this program",
                        finding->version, table, SCHEMA_VERSION_CLOSING);
    return STATUS_OK;
}

static enum status find_partitions(struct db *db,
                                   const struct schema_options *options,
                                   const struct finding *finding,
                                   struct diag *diag)
{
    const char *table = options->names->table[TABLE_PARTITION_METADATA];
    const char *lacking;

    if (!has_table(finding, table))
        return STATUS_OK;
    lacking = columns_lacking(&finding->columns, table,
                              TABLE_PARTITION_METADATA);
    if (lacking != NULL)
        return lacks_column(table, lacking, diag);
    return seed_check_partitions(db, options->names, options->partitions, diag);
}

static void find_tables(const struct names *names, struct finding *finding)
{
    finding->tables = 0;
    finding->missing = 0;
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name == NULL || (finding->wanted & TABLE_BIT(like)) == 0)
            continue;
        if (has_table(finding, name)) {
            finding->tables++;
        } else {
            if (finding->missing == 0)
                finding->first = i;
            finding->missing++;
            finding->absent |= TABLE_BIT(like);
        }
    }
}

static void describe_types(struct db *db, const struct names *names,
                           const struct finding *finding, enum column_fit fit,
                           struct buffer *out)
{
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name != NULL && (finding->wanted & TABLE_BIT(like)) != 0)
            columns_describe(&finding->columns, db_dialect(db), name, like, fit,
                             out);
    }
}

/* Adds every other difference to the error about the column `first`, so that
 * the user need not find them one start at a time. */
static enum status add_differences(struct db *db, const struct names *names,
                                   const struct finding *finding,
                                   const char *table, const char *first,
                                   struct diag *diag)
{
    struct buffer list = BUFFER_EMPTY;

    describe_types(db, names, finding, COLUMN_WRONG, &list);
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name == NULL || (finding->wanted & TABLE_BIT(like)) == 0 ||
            !has_table(finding, name))
            continue;
        for (const char *const *c = columns_wanted(like); *c != NULL; c++)
            if (!columns_has(&finding->columns, name, *c) &&
                (name != table || *c != first))
                buffer_printf(&list, "%s%s.%s is missing",
                              list.len > 0 ? "; " : "", name, *c);
    }
    if (list.len > 0)
        diag_append(diag, ". Other differences: %s", list.data);
    buffer_free(&list);
    return STATUS_REFUSED;
}

/* A table that lacks most columns is not worth a list of differences. A prefix
 * would abandon the tables of an installation that exists already. */
static enum status check_owner(const struct names *names,
                               const struct finding *finding, const char *table,
                               enum table_id like, struct diag *diag)
{
    size_t lacking = 0, count = 0;

    for (const char *const *c = columns_wanted(like); *c != NULL; c++, count++)
        lacking += !columns_has(&finding->columns, table, *c);
    if (2 * lacking <= count)
        return STATUS_OK;
    return diag_set(
        diag, STATUS_REFUSED,
        "the database already has a table %s, which is not Moontide's; %s",
        table,
        has_table(finding, names->table[TABLE_SCHEMA_VERSION])
            ? "give Moontide's table another name in schema.tables "
              "(schema.prefix would rename the tables in use too)"
            : "set schema.prefix, for example to \"mt_\", to give Moontide's "
              "tables other names");
}

static enum status check_owners(const struct names *names,
                                const struct finding *finding,
                                struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name != NULL && has_table(finding, name) &&
            (finding->wanted & TABLE_BIT(like)) != 0)
            status = check_owner(names, finding, name, like, diag);
    }
    return status;
}

static enum status check_columns(struct db *db, const struct names *names,
                                 const struct finding *finding,
                                 struct diag *diag)
{
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);
        const char *collation;
        const char *lacking;

        if (name == NULL || (finding->wanted & TABLE_BIT(like)) == 0 ||
            !has_table(finding, name))
            continue;
        lacking = columns_lacking(&finding->columns, name, like);
        if (lacking != NULL) {
            (void)lacks_column(name, lacking, diag);
            return add_differences(db, names, finding, name, lacking, diag);
        }
        lacking = columns_merging(&finding->columns, name, like, &collation);
        if (lacking != NULL)
            return diag_set(diag, STATUS_REFUSED,
                            "table %s compares column %s by %s, which treats "
                            "different keys as equal, such as A-1 and a-1 or "
                            "keys with trailing spaces: alter the column to "
                            "what `moontide schema print` shows",
                            name, lacking, collation);
    }
    return STATUS_OK;
}

static void warn_of_types(struct db *db, const struct schema_options *options,
                          const struct finding *finding)
{
    struct buffer lossy = BUFFER_EMPTY;

    describe_types(db, options->names, finding, COLUMN_LOSSY, &lossy);
    if (lossy.len > 0)
        log_write(options->log, LOG_WARN, NULL,
                  "some column types can refuse or alter values; change them "
                  "as `moontide schema print` shows: %s",
                  lossy.data);
    buffer_free(&lossy);
}

/* Lists all type differences at once, since DDL written by users tends to have
 * many. */
static enum status check_types(struct db *db, const struct names *names,
                               const struct finding *finding, struct diag *diag)
{
    struct buffer wrong = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    describe_types(db, names, finding, COLUMN_WRONG, &wrong);
    if (wrong.len > 0)
        status = diag_set(diag, STATUS_REFUSED,
                          "the host's tables have other column types than "
                          "`moontide schema print` shows; alter them, or "
                          "choose other tables with schema.prefix: %s",
                          wrong.data);
    buffer_free(&wrong);
    return status;
}

/* Inspects the schema and refuses problems that startup cannot fix. The caller
 * owns the transaction and must always call columns_free. */
static enum status inspect(struct db *db, const struct schema_options *options,
                           struct finding *finding, struct diag *diag)
{
    enum status status;

    *finding = (struct finding){.columns = COLUMNS_EMPTY,
                                .wanted = TABLES_CORE | options->optional};
    status = columns_read(db, &finding->columns, diag);
    if (status == STATUS_OK)
        status = find_version(db, options, finding, diag);
    if (status == STATUS_OK)
        status = find_partitions(db, options, finding, diag);
    if (status != STATUS_OK)
        return status;
    find_tables(options->names, finding);
    /* The upgrade handles an older version's columns. */
    if (finding->version < SCHEMA_VERSION)
        return STATUS_OK;
    status = check_owners(options->names, finding, diag);
    if (status == STATUS_OK)
        status = check_columns(db, options->names, finding, diag);
    if (status == STATUS_OK)
        status = check_types(db, options->names, finding, diag);
    if (status != STATUS_OK || finding->missing > 0)
        return status;
    status = seed_complete(db, options->names, &finding->seeded, diag);
    if (status == STATUS_OK)
        status = counters_check(db, options->names, diag);
    if (status == STATUS_OK)
        status = seed_check_aggregates(db, options->names, diag);
    return status;
}

static enum status is_older(const struct finding *finding, struct diag *diag)
{
    return diag_set(diag, STATUS_REFUSED,
                    "the schema of this database has version %" PRId64
                    " and this program needs %d: run `moontide schema "
                    "upgrade`",
                    finding->version, SCHEMA_VERSION);
}

static enum status is_missing(struct db *db, const struct names *names,
                              const struct finding *finding, enum status status,
                              const char *remedy, struct diag *diag)
{
    enum table_id like;
    const char *table = names_table(names, finding->first, &like);
    const char *script = fill_script_of(db_dialect(db), like);

    return diag_set(
        diag, status,
        "table %s is missing in %s, or its user has no privileges on it (%zu "
        "of %zu tables found)%s; sql/%s/schema/*-%s.sql creates it",
        table, db_url_shown(db), finding->tables,
        finding->tables + finding->missing, remedy, db_dialect(db),
        script != NULL ? script : "?");
}

/* --- preparing ------------------------------------------------------------ */

static enum status apply_one(void *arg, struct text filled, const char *table,
                             struct diag *diag)
{
    (void)table;
    return db_script(arg, filled, DB_HOST, diag);
}

/* The core scripts count as one. They are skipped if only an optional table is
 * missing, because even with IF NOT EXISTS they lock tables that hosts use. */
static table_bits tables_of(struct text script)
{
    table_bits creates = 0;

    for (int id = TABLE_FIRST_OPTIONAL; id < TABLE_COUNT; id++)
        if (fill_creates(script, (enum table_id)id))
            creates |= TABLE_BIT(id);
    return creates != 0 ? creates : TABLES_CORE;
}

enum status schema_create(struct db *db, const struct names *names,
                          table_bits *tables, struct diag *diag)
{
    size_t count = 0;
    const struct catalog_script *scripts = catalog_scripts(db_dialect(db),
                                                           &count);

    for (size_t i = 0; i < count; i++) {
        const table_bits creates = tables_of(scripts[i].text);
        enum status status;

        if ((*tables & creates) == 0)
            continue;
        *tables |= creates;
        status = fill_each(scripts[i].text, names, apply_one, db, diag);
        if (status != STATUS_OK && diag != NULL && diag->denied)
            return diag_wrap(
                diag,
                "grant this user CREATE, or let the database's owner run "
                "`moontide schema upgrade`: schema script \"%s\"",
                scripts[i].name);
        if (status != STATUS_OK)
            return diag_wrap(diag, "schema script \"%s\"", scripts[i].name);
    }
    return STATUS_OK;
}

static void report_tables(struct db *db, const struct names *names,
                          const struct finding *finding, struct buffer *report)
{
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name != NULL && !has_table(finding, name))
            buffer_printf(report, "created table %s (script %s)\n", name,
                          fill_script_of(db_dialect(db), like));
    }
}

/* Upgrades, creates and seeds as `finding` requires, inside a write
 * transaction. It then updates `finding`. */
/* MySQL commits each table at once, so the mark must precede the others. The
 * first script creates the table of the version. */
static enum status mark_copying(struct db *db, const struct names *names,
                                struct diag *diag)
{
    const struct db_value mark[] = {db_integer(SCHEMA_VERSION_COPYING),
                                    db_timestamp(clock_now(NULL))};
    size_t count;
    enum status status = fill_each(
        catalog_scripts(db_dialect(db), &count)[0].text, names, apply_one, db,
        diag);

    return status == STATUS_OK
               ? fill_execute(db, names, SQL_SCHEMA_VERSION_WRITE, mark, 2,
                              diag)
               : status;
}

static enum status mend(struct db *db, const struct schema_options *options,
                        struct finding *finding, struct buffer *report,
                        struct diag *diag)
{
    const struct names *names = options->names;
    bool older = finding->version < SCHEMA_VERSION;
    bool seeded = true;
    enum status status = STATUS_OK;

    if (older)
        status = upgrade_run(db, names, finding->version, report, diag);
    else if (options->copying)
        status = mark_copying(db, names, diag);
    if (status == STATUS_OK && (older || finding->missing > 0)) {
        table_bits tables = older || finding->tables == 0 ? TABLES_ALL
                                                          : finding->absent;

        status = schema_create(db, names, &tables, diag);
        if (status == STATUS_OK && report != NULL)
            report_tables(db, names, finding, report);
    }
    if (status == STATUS_OK && older)
        status = upgrade_record(db, names, diag);
    if (status == STATUS_OK)
        status = seed_complete(db, names, &seeded, diag);
    if (status == STATUS_OK && !seeded)
        status = seed_insert(db, names, options->partitions, diag);
    if (status != STATUS_OK)
        return status;
    if (report != NULL && !seeded)
        buffer_append_string(report, "inserted the rows that were missing "
                                     "(partition count, counters, marks)\n");

    columns_free(&finding->columns);
    status = inspect(db, options, finding, diag);
    if (status == STATUS_OK && finding->missing > 0)
        status = is_missing(db, names, finding, STATUS_PERMANENT,
                            " although its script was applied", diag);
    return status;
}

static bool in_place(const struct finding *finding)
{
    return finding->version >= SCHEMA_VERSION && finding->missing == 0 &&
           finding->seeded;
}

/* How long to retry while another program is creating tables. */
#define SEARCH_FOR (2 * CLOCK_SECOND)

static enum status check_once(struct db *db,
                              const struct schema_options *options,
                              struct finding *finding, struct diag *diag)
{
    enum status status = db_begin_read(db, diag);

    if (status != STATUS_OK)
        return status;
    status = inspect(db, options, finding, diag);
    db_rollback(db);
    return status;
}

/* Inspects without the write lock, which suffices if everything is in place.
 * Retries the CONFLICT that concurrent table changes cause. */
static enum status check_unlocked(struct db *db,
                                  const struct schema_options *options,
                                  struct finding *finding, struct diag *diag)
{
    int64_t end = clock_monotonic() + SEARCH_FOR;
    enum status status = check_once(db, options, finding, diag);

    while (status == STATUS_CONFLICT && clock_monotonic() < end) {
        columns_free(&finding->columns);
        status = check_once(db, options, finding, diag);
    }
    return status;
}

static enum status check_allowed(struct db *db,
                                 const struct schema_options *options,
                                 const struct finding *finding, bool create,
                                 struct diag *diag)
{
    if (create)
        return finding->tables == 0 ? db_cluster_check_engine(db, diag)
                                    : STATUS_OK;
    if (finding->version < SCHEMA_VERSION)
        return is_older(finding, diag);
    if (finding->missing > 0)
        return is_missing(db, options->names, finding, STATUS_CONFIG,
                          " and schema.create is off", diag);
    return STATUS_OK;
}

static enum status make_ready(struct db *db,
                              const struct schema_options *options, bool create,
                              struct buffer *report, struct diag *diag)
{
    struct finding finding = {.columns = COLUMNS_EMPTY};
    bool ready;
    enum status status;

    status = check_unlocked(db, options, &finding, diag);
    if (status == STATUS_OK)
        status = check_allowed(db, options, &finding, create, diag);
    if (status == STATUS_OK && options->log != NULL)
        warn_of_types(db, options, &finding);
    ready = in_place(&finding);
    columns_free(&finding.columns);
    if (status != STATUS_OK || ready)
        return status;

    /* Check again under the lock, because another program may have been
     * faster. */
    status = db_begin_schema(db, diag);
    if (status != STATUS_OK)
        return status;
    status = inspect(db, options, &finding, diag);
    if (status == STATUS_OK)
        status = check_allowed(db, options, &finding, create, diag);
    if (status == STATUS_OK && !in_place(&finding))
        status = mend(db, options, &finding, report, diag);
    columns_free(&finding.columns);
    return db_end(db, status, diag);
}

enum status schema_prepare(struct db *db, const struct schema_options *options,
                           struct diag *diag)
{
    return db_vouch_holds_rows(db)
               ? STATUS_OK
               : make_ready(db, options, options->create, NULL, diag);
}

enum status schema_upgrade(struct db *db, const struct schema_options *options,
                           struct buffer *report, struct diag *diag)
{
    struct buffer lines = BUFFER_EMPTY;
    struct schema_options all = *options;
    int64_t version = SCHEMA_VERSION;
    bool found;
    enum status status;

    all.optional = TABLES_ALL;
    status = make_ready(db, &all, true, &lines, diag);
    if (status == STATUS_OK)
        status = routines_upgrade(db, options->names, &lines, diag);
    if (status == STATUS_OK)
        status = fill_query(db, options->names, SQL_SCHEMA_VERSION_READ,
                            &version, &found, diag);
    if (status == STATUS_OK && lines.len == 0)
        buffer_printf(report,
                      "the schema has version %d and is complete: there was "
                      "nothing to do\n",
                      (int)version);
    else if (status == STATUS_OK)
        buffer_append_text(report, buffer_text(&lines));
    buffer_free(&lines);
    return status;
}

enum status schema_verify(struct db *db, const struct schema_options *options,
                          struct diag *diag)
{
    struct finding finding = {.columns = COLUMNS_EMPTY};
    enum status status;

    if (db_vouch_holds_rows(db))
        return STATUS_OK;
    status = check_unlocked(db, options, &finding, diag);
    if (status == STATUS_OK && finding.tables == 0)
        status = diag_set(
            diag, STATUS_REFUSED,
            "%s has no Moontide tables: `moontide append`, `moontide run` or "
            "`moontide schema upgrade` creates them",
            db_url_shown(db));
    else if (status == STATUS_OK && finding.version < SCHEMA_VERSION)
        status = is_older(&finding, diag);
    else if (status == STATUS_OK && finding.missing > 0)
        status = is_missing(db, options->names, &finding, STATUS_REFUSED,
                            ": run `moontide schema upgrade`", diag);
    else if (status == STATUS_OK && !finding.seeded)
        status = diag_set(diag, STATUS_REFUSED,
                          "%s lacks the partition count, a counter or a "
                          "mark: run `moontide schema upgrade`",
                          db_url_shown(db));
    columns_free(&finding.columns);
    return status;
}

enum status schema_has_table(struct db *db, const struct names *names,
                             enum table_id id, bool *exists, struct diag *diag)
{
    const struct db_sql sql = db_sql_make(
        catalog_raw(db_dialect(db), SQL_SCHEMA_TABLE), DB_HOST);
    const struct db_value table = db_string(names->table[id]);
    int64_t one;

    *exists = db_vouch_holds(db);
    return *exists
               ? STATUS_OK
               : db_query_int64(db, DB_BIND(&sql, table), &one, exists, diag);
}

enum status schema_lock(struct db *db, struct diag *diag)
{
    enum status status = db_begin_schema(db, diag);

    /* With transactional DDL, a driver may lock only at the first script. */
    if (status == STATUS_OK && (db_abilities(db) & DB_CAN_UNDO_DDL) != 0)
        status = db_script(db, TEXT_LITERAL(""), DB_HOST, diag);
    if (status != STATUS_OK)
        db_rollback(db);
    return status;
}
