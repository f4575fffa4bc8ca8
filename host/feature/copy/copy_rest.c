#include "feature/copy/copy_rest.h"

#include "app/call_connection.h"
#include "app/declared_consumer.h"
#include "engine/rows/registry.h"
#include "sql_statements.h"
#include "store/schema/fill.h"
#include "store/schema/generated_ddl.h"

static enum status carry(struct application *from, struct application *to,
                         enum sql_statement read, enum sql_statement raise,
                         struct diag *diag)
{
    int64_t value = 0;
    bool found;
    enum status status = fill_query(from->db, &from->settings->names, read,
                                    &value, &found, diag);

    if (status != STATUS_OK || !found)
        return status;
    return fill_execute(to->db, &to->settings->names, raise,
                        (struct db_value[]){db_integer(value)}, 1, diag);
}

static enum status carry_counters(struct application *from,
                                  struct application *to,
                                  const struct copy_plan *plan,
                                  struct diag *diag)
{
    const bool sequences = (db_abilities(to->db) & DB_CAN_SEQUENCE) != 0;
    enum status status = carry(from, to, SQL_SCHEMA_EVENT_COUNTER_READ,
                               SQL_SCHEMA_EVENT_COUNTER_RAISE, diag);

    if (status == STATUS_OK)
        status = carry(from, to, SQL_SCHEMA_CAPTURE_COUNTER_READ,
                       SQL_SCHEMA_CAPTURE_COUNTER_RAISE, diag);
    if (status == STATUS_OK &&
        (sequences || (db_abilities(from->db) & DB_CAN_SEQUENCE) != 0))
        status = carry(from, to, SQL_COPY_TOPIC_COUNTER_READ,
                       SQL_COPY_TOPIC_COUNTER_SET, diag);
    /* Other databases raise the counter of a column at each insert. */
    for (size_t i = 0; status == STATUS_OK && sequences && i < plan->count; i++)
        status = generated_ddl_run(
            to->db,
            SQL(COPY_SEQUENCES, db_string(plan->items[i].table.name[COPY_TO])),
            diag);
    if (status == STATUS_OK && sequences)
        status = generated_ddl_run(to->db, SQL(COPY_VIEWS), diag);
    return status;
}

/* Only topics that share a sequence have a common mark. */
static enum status adapt_marks(struct application *to, struct diag *diag)
{
    return fill_execute(to->db, &to->settings->names,
                        (db_abilities(to->db) & DB_CAN_SEQUENCE) != 0
                            ? SQL_SCHEMA_MARKS_SEED
                            : SQL_COPY_TOPIC_MARK_DELETE,
                        NULL, 0, diag);
}

struct raising {
    struct application *to;
    struct copy_plan *plan;
};

static enum status raise_counter(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    const struct raising *r = arg;
    const char *name = arena_string(&r->plan->arena, db_get_text(row, 0));
    const char *table = copy_plan_find(r->plan, COPY_TO, name);

    if (copy_plan_is_own(&r->to->settings->names, name))
        return STATUS_OK;
    return generated_ddl_run(r->to->db,
                             SQL(COPY_COUNTER_RAISE,
                                 db_string(table != NULL ? table : name),
                                 db_integer(db_get_int64(row, 1))),
                             diag);
}

/* The application's own counters must not hand out the numbers of deleted rows.
 */
static enum status carry_own_counters(struct application *from,
                                      struct application *to,
                                      struct copy_plan *plan, struct diag *diag)
{
    struct generated_ddl queries = {.count = 0};
    enum status status = generated_ddl_read(from->db, SQL(COPY_COUNTERS),
                                            &queries, diag);

    if (status == STATUS_OK)
        status = db_begin_schema(to->db, diag);
    for (size_t i = 0; status == STATUS_OK && i < queries.count; i++) {
        const struct db_sql sql = db_sql_make(text_of(queries.lines[i]),
                                              DB_HOST);

        status = db_rows_each(from->db, DB_BIND(&sql), raise_counter,
                              &(struct raising){to, plan}, diag);
    }
    status = db_end(to->db, status, diag);
    arena_free(&queries.arena);
    return status;
}

/* Another dialect's `tables` file is no change of the declaration. */
static enum status carry_fingerprints(struct application *from,
                                      struct application *to, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(to->script, &count);
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct consumer_name name = {declaration_consumer_type(&list[i]),
                                           list[i].name};
        const struct declaration *before;
        struct stored_fingerprint next;
        struct consumer_row row = {.exists = false};

        if (declared_consumer_find(from, list[i].name, &before, NULL) ==
            STATUS_OK)
            status = registry_read(to->db, &name, &row, diag);
        next = row.fingerprint;
        if (status == STATUS_OK && row.exists &&
            fingerprint_rename(&next, &before->fingerprint,
                               &list[i].fingerprint))
            status = registry_fingerprint_set(to->db, &row, &next, diag);
    }
    return status;
}

/* Calls are only added, so the longer of two lists is the later one. */
static enum status merge_calls(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct application *to = arg;

    return db_write(to->db,
                    SQL(COPY_CALL_KEYS_MERGE, db_uuid(db_get_uuid(row, 0)),
                        db_text_value(db_get_text(row, 1)),
                        db_timestamp(db_get_timestamp(row, 2))),
                    diag) == STATUS_OK
               ? db_flush(to->db, NULL, diag)
               : diag->status;
}

static enum status carry_calls(struct application *from, struct application *to,
                               struct diag *diag)
{
    const struct effects_connection file = call_connection_of(from);
    struct db *db = NULL;
    enum status status = file.apart ? file.open(file.arg, false, &db, diag)
                                    : STATUS_OK;

    if (db != NULL)
        status = db_rows_each(db, SQL(COPY_CALL_KEYS), merge_calls, to, diag);
    db_close(db);
    return status;
}

enum status copy_rest(struct application *from, struct application *to,
                      struct copy_plan *plan, struct diag *diag)
{
    enum status status = db_begin(to->db, diag);

    if (status == STATUS_OK)
        status = carry_counters(from, to, plan, diag);
    if (status == STATUS_OK)
        status = adapt_marks(to, diag);
    if (status == STATUS_OK)
        status = carry_fingerprints(from, to, diag);
    if (status == STATUS_OK)
        status = carry_calls(from, to, diag);
    status = db_end(to->db, status, diag);
    return status == STATUS_OK ? carry_own_counters(from, to, plan, diag)
                               : status;
}

bool copy_rest_changes(enum table_id like)
{
    return like == TABLE_CONSUMERS || like == TABLE_CALL_KEYS ||
           like == TABLE_MARKS;
}
