#include "store/schema/inspection.h"

#include "base/clock.h"
#include "sql_statements.h"
#include "store/schema/counters.h"
#include "store/schema/fill.h"
#include "store/schema/schema_guard.h"
#include "store/schema/seed.h"

static bool has_table(const struct inspection *found, const char *name)
{
    return columns_has(&found->columns, name, NULL);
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

static enum status take_version(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct inspection *found = arg;

    (void)diag;
    found->version = db_get_int64(row, 0);
    found->older = !db_is_null(row, 1);
    return STATUS_OK;
}

/* A host that may stay also reconnects, and replaces its workers. The steps of
 * a later migration are not this program's to continue. */
static enum status accept_newer(struct db *db, const struct names *names,
                                struct inspection *found, struct diag *diag)
{
    int64_t oldest = found->version;
    bool exists;
    enum status status = STATUS_OK;

    if (columns_has(&found->columns, names->table[TABLE_SCHEMA_VERSION],
                    "oldest_program"))
        status = fill_query(db, names, SQL_SCHEMA_OLDEST_PROGRAM, &oldest,
                            &exists, diag);
    found->version = SCHEMA_VERSION;
    found->older = false;
    return status == STATUS_OK ? schema_guard_check(oldest, diag) : status;
}

/* The version is checked first, because a newer schema may differ in any
 * way. */
static enum status find_version(struct db *db,
                                const struct schema_options *options,
                                struct inspection *found, struct diag *diag)
{
    const struct names *names = options->names;
    const char *table = names->table[TABLE_SCHEMA_VERSION];
    bool has_steps;
    enum status status;

    found->version = SCHEMA_VERSION;
    if (!has_table(found, table))
        return STATUS_OK;
    if (!columns_has(&found->columns, table, "id"))
        return lacks_column(table, "id", diag);
    if (!columns_has(&found->columns, table, "version"))
        return lacks_column(table, "version", diag);
    has_steps = columns_has(&found->columns, table, "migration_key");
    /* A migration tool creates the table without its row. */
    if (!has_steps)
        found->version = 1;
    status = fill_rows(db, names,
                       has_steps ? SQL_SCHEMA_PROGRESS_READ
                                 : SQL_SCHEMA_VERSION_READ,
                       take_version, found, diag);
    if (status != STATUS_OK)
        return status;
    if (found->version == SCHEMA_VERSION_COPYING && options->copying)
        found->version = SCHEMA_VERSION;
    found->older |= found->version < SCHEMA_VERSION;
    if (found->version == SCHEMA_VERSION_COPYING)
        return diag_set(
            diag, STATUS_REFUSED,
            "%s is an unfinished copy: run `moontide copy` on its source again",
            db_url_shown(db));
    return found->version > SCHEMA_VERSION
               ? accept_newer(db, names, found, diag)
               : STATUS_OK;
}

static enum status find_partitions(struct db *db,
                                   const struct schema_options *options,
                                   const struct inspection *found,
                                   struct diag *diag)
{
    const char *table = options->names->table[TABLE_PARTITION_METADATA];
    const char *lacking;

    if (!has_table(found, table))
        return STATUS_OK;
    lacking = columns_lacking(&found->columns, table, TABLE_PARTITION_METADATA);
    if (lacking != NULL)
        return lacks_column(table, lacking, diag);
    return seed_check_partitions(db, options->names, options->partitions, diag);
}

static void find_tables(const struct names *names, struct inspection *found)
{
    found->tables = 0;
    found->missing = 0;
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name == NULL)
            continue;
        if (has_table(found, name)) {
            found->tables++;
        } else {
            if (found->missing == 0)
                found->first = i;
            found->missing++;
            found->absent |= TABLE_BIT(like);
        }
    }
}

static void describe_types(struct db *db, const struct names *names,
                           const struct inspection *found, enum column_fit fit,
                           struct buffer *out)
{
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name != NULL)
            columns_describe(&found->columns, db_dialect(db), name, like, fit,
                             out);
    }
}

/* Adds every other difference to the error about the column `first`, so that
 * the user need not find them one start at a time. */
static enum status add_differences(struct db *db, const struct names *names,
                                   const struct inspection *found,
                                   const char *table, const char *first,
                                   struct diag *diag)
{
    struct buffer list = BUFFER_EMPTY;

    describe_types(db, names, found, COLUMN_WRONG, &list);
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name == NULL || !has_table(found, name))
            continue;
        for (const char *const *c = columns_wanted(like); *c != NULL; c++)
            if (!columns_has(&found->columns, name, *c) &&
                (name != table || *c != first))
                buffer_printf(&list, "%s%s.%s is missing",
                              list.len > 0 ? "; " : "", name, *c);
    }
    if (list.len > 0)
        diag_append(diag, ". Other differences: %s", list.data);
    buffer_free(&list);
    return STATUS_REFUSED;
}

static bool needs_value(const struct catalog_part *part, enum table_id like)
{
    return part->kind == CATALOG_COLUMN_WITHOUT_DEFAULT &&
           strcmp(part->table, names_placeholder(like)) == 0;
}

/* A table that lacks most of the essential columns is not worth a list of
 * differences. A prefix would abandon the tables of an existing installation.
 */
static enum status check_owner(struct db *db, const struct names *names,
                               const struct inspection *found,
                               const char *table, enum table_id like,
                               struct diag *diag)
{
    size_t lacking = 0, count = 0;

    for (const struct catalog_part *part = catalog_parts(db_dialect(db));
         part->table != NULL; part++) {
        if (!needs_value(part, like))
            continue;
        count++;
        lacking += !columns_has(&found->columns, table, part->name);
    }
    if (2 * lacking <= count)
        return STATUS_OK;
    return diag_set(
        diag, STATUS_REFUSED,
        "the database already has a table %s, which is not Moontide's; %s",
        table,
        has_table(found, names->table[TABLE_SCHEMA_VERSION])
            ? "give Moontide's table another name in schema.tables "
              "(schema.prefix would rename the tables in use too)"
            : "set schema.prefix, for example to \"mt_\", to give Moontide's "
              "tables other names");
}

static enum status check_owners(struct db *db, const struct names *names,
                                const struct inspection *found,
                                struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name != NULL && has_table(found, name))
            status = check_owner(db, names, found, name, like, diag);
    }
    return status;
}

static enum status check_columns(struct db *db, const struct names *names,
                                 const struct inspection *found,
                                 struct diag *diag)
{
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);
        const char *collation;
        const char *lacking;

        if (name == NULL || !has_table(found, name))
            continue;
        lacking = found->older ? NULL
                               : columns_lacking(&found->columns, name, like);
        if (lacking != NULL) {
            (void)lacks_column(name, lacking, diag);
            return add_differences(db, names, found, name, lacking, diag);
        }
        lacking = columns_merging(&found->columns, name, like, &collation);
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

void inspection_warn(struct db *db, const struct schema_options *options,
                     const struct inspection *found)
{
    struct buffer lossy = BUFFER_EMPTY;

    describe_types(db, options->names, found, COLUMN_LOSSY, &lossy);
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
                               const struct inspection *found,
                               struct diag *diag)
{
    struct buffer wrong = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    describe_types(db, names, found, COLUMN_WRONG, &wrong);
    if (wrong.len > 0)
        status = diag_set(diag, STATUS_REFUSED,
                          "the host's tables have other column types than "
                          "`moontide schema print` shows; alter them, or "
                          "choose other tables with schema.prefix: %s",
                          wrong.data);
    buffer_free(&wrong);
    return status;
}

/* A migration adds every column that existing rows can get. A table that lacks
 * another one is not Moontide's. The fence deletes the instances first. */
static enum status check_older_columns(struct db *db, const struct names *names,
                                       const struct inspection *found,
                                       struct diag *diag)
{
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name == NULL || like == TABLE_INSTANCES || !has_table(found, name))
            continue;
        for (const struct catalog_part *part = catalog_parts(db_dialect(db));
             part->table != NULL; part++)
            if (needs_value(part, like) &&
                !columns_has(&found->columns, name, part->name))
                return lacks_column(name, part->name, diag);
    }
    return STATUS_OK;
}

enum status inspection_run(struct db *db, const struct schema_options *options,
                           struct inspection *found, struct diag *diag)
{
    const struct names *names = options->names;
    enum status status;

    *found = (struct inspection){.columns = COLUMNS_EMPTY};
    status = columns_read(db, &found->columns, diag);
    if (status == STATUS_OK)
        status = find_version(db, options, found, diag);
    if (status == STATUS_OK)
        status = find_partitions(db, options, found, diag);
    if (status != STATUS_OK)
        return status;
    find_tables(names, found);
    status = found->older ? check_older_columns(db, names, found, diag)
                          : check_owners(db, names, found, diag);
    if (status == STATUS_OK)
        status = check_columns(db, names, found, diag);
    if (status == STATUS_OK)
        status = check_types(db, names, found, diag);
    if (status != STATUS_OK || found->missing > 0)
        return status;
    status = seed_complete(db, names, &found->seeded, diag);
    if (status == STATUS_OK)
        status = counters_check(db, names, diag);
    if (status == STATUS_OK)
        status = seed_check_aggregates(db, names, diag);
    return status;
}

/* How long to retry while another program is creating tables. */
#define SEARCH_FOR (2 * CLOCK_SECOND)

static enum status check_once(struct db *db,
                              const struct schema_options *options,
                              struct inspection *found, struct diag *diag)
{
    enum status status = db_begin_read(db, diag);

    *found = (struct inspection){.columns = COLUMNS_EMPTY};
    if (status != STATUS_OK)
        return status;
    status = inspection_run(db, options, found, diag);
    db_rollback(db);
    return status;
}

/* Retries the CONFLICT that concurrent table changes cause. */
enum status inspection_read(struct db *db, const struct schema_options *options,
                            struct inspection *found, struct diag *diag)
{
    int64_t end = clock_monotonic() + SEARCH_FOR;
    enum status status = check_once(db, options, found, diag);

    while (status == STATUS_CONFLICT && clock_monotonic() < end) {
        columns_free(&found->columns);
        status = check_once(db, options, found, diag);
    }
    return status;
}
