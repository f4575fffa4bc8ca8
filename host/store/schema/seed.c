#include "store/schema/seed.h"

#include "sql_statements.h"
#include "store/schema/fill.h"
#include "store/schema/schema.h"

#include <inttypes.h>

#define SEED_ROWS 6 /* the rows that schema_seeds_read counts */

enum status seed_complete(struct db *db, const struct names *names,
                          bool *complete, struct diag *diag)
{
    int64_t rows = 0;
    bool found;
    enum status status;

    status = fill_query(db, names, SQL_SCHEMA_SEEDS_READ, &rows, &found, diag);
    if (status == STATUS_OK)
        *complete = rows == SEED_ROWS;
    return status;
}

static enum status insert_version(struct db *db, const struct names *names,
                                  struct diag *diag)
{
    int64_t version;
    int64_t now;
    bool found;
    enum status status;

    status = fill_query(db, names, SQL_SCHEMA_VERSION_READ, &version, &found,
                        diag);
    if (status != STATUS_OK || found)
        return status;
    status = db_now(db, &now, diag);
    if (status != STATUS_OK)
        return status;
    return fill_execute(
        db, names, SQL_SCHEMA_VERSION_WRITE,
        (struct db_value[]){db_integer(SCHEMA_VERSION), db_timestamp(now)}, 2,
        diag);
}

enum status seed_insert(struct db *db, const struct names *names,
                        int partitions, struct diag *diag)
{
    static const enum sql_statement counters[] = {
        SQL_SCHEMA_EVENT_COUNTER_SEED,
        SQL_SCHEMA_CAPTURE_COUNTER_SEED,
        SQL_SCHEMA_MARKS_SEED,
    };
    enum status status;

    status = insert_version(db, names, diag);
    if (status == STATUS_OK)
        status = fill_execute(db, names, SQL_SCHEMA_PARTITIONS_SEED,
                              (struct db_value[]){db_integer(partitions)}, 1,
                              diag);
    for (size_t i = 0;
         i < sizeof(counters) / sizeof(counters[0]) && status == STATUS_OK; i++)
        status = fill_execute(db, names, counters[i], NULL, 0, diag);
    return status;
}

enum status seed_check_partitions(struct db *db, const struct names *names,
                                  int partitions, struct diag *diag)
{
    int64_t stored;
    bool found;
    enum status status;

    status = fill_query(db, names, SQL_SCHEMA_PARTITIONS_READ, &stored, &found,
                        diag);
    if (status != STATUS_OK || !found || stored == partitions)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "this database was created with %" PRId64
                    " partitions (table %s) and the configuration says %d: "
                    "the number of partitions is fixed when the schema is "
                    "created; set partitions = %" PRId64,
                    stored, names->table[TABLE_PARTITION_METADATA], partitions,
                    stored);
}

static enum status check_aggregate(struct db *db, const struct names *names,
                                   const struct aggregate_tables *own,
                                   struct text filled, struct diag *diag)
{
    const struct db_sql sql = db_sql_make(filled, DB_HOST);
    int64_t shared = 0;
    bool found;
    enum status status = db_query_int64(
        db, DB_BIND(&sql, db_string(own->aggregate_type)), &shared, &found,
        diag);

    if (status != STATUS_OK || shared == 0)
        return status;
    return diag_set(
        diag, STATUS_REFUSED,
        "table %s already has events of '%s', and the configuration gives that "
        "aggregate its own table %s: its history would be split; remove the "
        "aggregate from schema.aggregates, or move its rows to %s while no "
        "program writes",
        names->table[TABLE_EVENT_STORE], own->aggregate_type, own->events,
        own->events);
}

enum status seed_check_aggregates(struct db *db, const struct names *names,
                                  struct diag *diag)
{
    struct buffer filled = BUFFER_EMPTY;
    enum status status = catalog_fill(
        catalog_raw(db_dialect(db), SQL_SCHEMA_AGGREGATE_SHARED), names->fill,
        &filled, diag);

    for (size_t i = 0; status == STATUS_OK && i < names->naggregates; i++)
        status = check_aggregate(db, names, &names->aggregates[i],
                                 buffer_text(&filled), diag);
    buffer_free(&filled);
    return status;
}
