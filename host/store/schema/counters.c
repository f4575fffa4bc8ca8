#include "store/schema/counters.h"

#include "sql_statements.h"
#include "store/schema/fill.h"
#include "store/schema/schema.h"

#include <inttypes.h>

struct last_position {
    struct db *db;
    const char *shared; /* name of the shared table */
    const char *table;  /* the table with the highest position */
    int64_t position;
};

static enum status raise_last(void *arg, struct text filled, const char *table,
                              struct diag *diag)
{
    struct last_position *last = arg;
    struct db_sql sql = db_sql_make(filled, DB_HOST);
    int64_t position;
    bool found;
    enum status status;

    status = db_query_int64(last->db, DB_BIND(&sql), &position, &found, diag);
    if (status == STATUS_OK && found && position > last->position) {
        last->position = position;
        last->table = table != NULL ? table : last->shared;
    }
    return status;
}

struct counter {
    enum table_id table, counter;
    enum sql_statement last, read, mark, raise;
};

static const struct counter COUNTERS[] = {
    {TABLE_EVENT_STORE, TABLE_EVENT_STORE_POSITION, SQL_SCHEMA_LAST_EVENT,
     SQL_SCHEMA_EVENT_COUNTER_READ, SQL_SCHEMA_EVENT_MARK,
     SQL_SCHEMA_EVENT_COUNTER_RAISE},
    {TABLE_CAPTURE, TABLE_CAPTURE_POSITION, SQL_SCHEMA_LAST_CAPTURE,
     SQL_SCHEMA_CAPTURE_COUNTER_READ, SQL_SCHEMA_CAPTURE_MARK,
     SQL_SCHEMA_CAPTURE_COUNTER_RAISE},
};

/* Reads the highest position before the counter. The counter only rises, so an
 * append that commits in between causes no false error. */
static enum status read_counter(struct db *db, const struct names *names,
                                const struct counter *c,
                                struct last_position *last, int64_t *value,
                                struct diag *diag)
{
    bool found = false;
    enum status status;

    *last = (struct last_position){.db = db, .shared = names->table[c->table]};
    status = fill_each(catalog_raw(db_dialect(db), c->last), names, raise_last,
                       last, diag);
    if (status == STATUS_OK)
        status = fill_query(db, names, c->read, value, &found, diag);
    if (!found) /* a missing row is reported elsewhere */
        *value = INT64_MAX;
    return status;
}

/* The position that a counter must have reached. */
static enum status read_floor(const struct names *names,
                              const struct counter *c,
                              const struct last_position *last, int64_t *floor,
                              struct diag *diag)
{
    bool found = false;
    enum status status = fill_query(last->db, names, c->mark, floor, &found,
                                    diag);

    if (!found || *floor < last->position)
        *floor = last->position;
    return status;
}

static enum status check_counter(struct db *db, const struct names *names,
                                 const struct counter *c, struct diag *diag)
{
    struct last_position last;
    int64_t value, floor;
    enum status status = read_counter(db, names, c, &last, &value, diag);

    if (status != STATUS_OK || last.position <= value)
        return status;
    status = read_floor(names, c, &last, &floor, diag);
    if (status != STATUS_OK)
        return status;
    return diag_set(
        diag, STATUS_REFUSED,
        "the counter %s is at %" PRId64 " but table %s holds position %" PRId64
        ", which it would assign again: restore both from one copy, or raise "
        "the counter to at least %" PRId64
        " with `moontide schema repair-counters`",
        names->table[c->counter], value, last.table, last.position, floor);
}

static void report_raised(struct buffer *report, const char *counter,
                          int64_t value)
{
    buffer_printf(report, "raised the counter of %s to %" PRId64 "\n", counter,
                  value);
}

static enum status repair_counter(struct db *db, const struct names *names,
                                  const struct counter *c,
                                  struct buffer *report, struct diag *diag)
{
    struct last_position last;
    int64_t value, floor = 0;
    enum status status = read_counter(db, names, c, &last, &value, diag);

    if (status == STATUS_OK)
        status = read_floor(names, c, &last, &floor, diag);
    if (status != STATUS_OK || floor <= value)
        return status;
    report_raised(report, names->table[c->table], floor);
    return fill_execute(db, names, c->raise,
                        (struct db_value[]){db_integer(floor)}, 1, diag);
}

/* Other databases keep these counters in rows, which every copy includes. */
static enum status repair_sequence(struct db *db, const struct names *names,
                                   enum table_id table,
                                   enum sql_statement raise,
                                   struct buffer *report, struct diag *diag)
{
    int64_t value;
    bool raised = false;
    const enum status status = (db_abilities(db) & DB_CAN_SEQUENCE) != 0
                                   ? fill_query(db, names, raise, &value,
                                                &raised, diag)
                                   : STATUS_OK;

    if (raised)
        report_raised(report, names->table[table], value);
    return status;
}

enum status counters_repair(struct db *db, const struct names *names,
                            struct buffer *report, struct diag *diag)
{
    enum status status = db_begin(db, diag);

    for (size_t i = 0;
         status == STATUS_OK && i < sizeof(COUNTERS) / sizeof(*COUNTERS); i++)
        status = repair_counter(db, names, &COUNTERS[i], report, diag);
    if (status == STATUS_OK)
        status = repair_sequence(db, names, TABLE_READ_MODEL_RECORDS,
                                 SQL_READ_MODEL_SEQUENCE_MEND, report, diag);
    if (status == STATUS_OK)
        status = repair_sequence(db, names, TABLE_JOB_REQUESTS,
                                 SQL_SCHEMA_REQUEST_COUNTER_RAISE, report,
                                 diag);
    return db_end(db, status, diag);
}

/* Refuses checkpoints above the counter, reading in the same order as
 * check_counter. A mark above the counter is reported when it is read. */
static enum status check_checkpoints(struct db *db, const struct names *names,
                                     struct diag *diag)
{
    int64_t farthest = 0;
    int64_t value = 0;
    bool found;
    enum status status;

    status = fill_query(db, names, SQL_SCHEMA_LAST_CHECKPOINT, &farthest,
                        &found, diag);
    if (status != STATUS_OK || !found)
        return status;
    status = fill_query(db, names, SQL_SCHEMA_EVENT_COUNTER_READ, &value,
                        &found, diag);
    if (status != STATUS_OK || !found || farthest <= value)
        return status;
    return diag_set(diag, STATUS_REFUSED,
                    "a consumer has reached position %" PRId64
                    " (table %s) and the counter %s is at %" PRId64
                    ": the events are an older copy, and consumers would skip "
                    "new events; restore both from one copy, or reset the "
                    "consumers before anything is appended",
                    farthest, names->table[TABLE_CHECKPOINTS],
                    names->table[TABLE_EVENT_STORE_POSITION], value);
}

enum status counters_check(struct db *db, const struct names *names,
                           struct diag *diag)
{
    enum status status = check_counter(db, names, &COUNTERS[0], diag);

    if (status == STATUS_OK)
        status = check_checkpoints(db, names, diag);
    return status == STATUS_OK ? check_counter(db, names, &COUNTERS[1], diag)
                               : status;
}
