#include "store/schema/keys.h"

#include "driver/db/catalog.h"
#include "driver/db/db_vouch.h"
#include "sql_statements.h"

#include <strings.h>

#define KEYS_MAX 2 /* per table */

/* The required unique keys. Keys that only protect a generated id or position
 * are not listed. */
static const char *const NEEDED[TABLE_COUNT][KEYS_MAX] = {
    [TABLE_EVENT_STORE] = {"aggregate_type, aggregate_id, sequence_no", "id"},
    [TABLE_EVENT_STORE_POSITION] = {"id"},
    [TABLE_CAPTURE] = {"id"},
    [TABLE_CAPTURE_POSITION] = {"id"},
    [TABLE_MARKS] = {"topic_name"},
    [TABLE_PARTITION_METADATA] = {"id"},
    [TABLE_READ_MODEL_POSITIONS] = {"topic"},
    [TABLE_READ_MODEL_TOPICS] = {"topic"},
    [TABLE_TOPIC_COMPACTION] = {"topic_name"},
    [TABLE_CONSUMERS] = {"consumer_type, consumer_name"},
    [TABLE_CHECKPOINTS] = {"consumer_id, source_name, partition_no"},
    [TABLE_UNDELIVERED] =
        {"consumer_id, source_name, message_position, partition_no, key_hash"},
    [TABLE_INSTANCES] = {"instance_id"},
    [TABLE_OWNERSHIP] = {"consumer_type, consumer_name, partition_no"},
    [TABLE_MEMBERS] = {"consumer_type, consumer_name, instance_id"},
    [TABLE_EPOCHS] = {"projection, read_model_key"},
    [TABLE_SAGA_INSTANCES] = {"saga_type, saga_id"},
    [TABLE_SAGA_DEADLINES] = {"saga_type, saga_id, name"},
    [TABLE_SAGA_STEPS] = {"instance_id, step_name, round"},
    [TABLE_COMMAND_RESULTS] = {"id"},
    [TABLE_OUTBOX] = {"event_id, outbox_route"},
    [TABLE_OUTBOX_PUBLISHERS] = {"publisher_name"},
    [TABLE_OUTBOX_CLAIMS] = {"outbox_name, row_id"},
    [TABLE_HLC_CHECKPOINT] = {"node_key"},
    [TABLE_ERASURES] = {"id"},
    [TABLE_ERASED_EVENTS] = {"event_id"},
    [TABLE_SCHEDULES] = {"schedule_name"},
    [TABLE_INBOX] = {"id"},
    [TABLE_INBOX_STATE] = {"inbox_name"},
    [TABLE_INBOX_LETTERS] = {"id"},
    [TABLE_INBOX_PARTS] = {"letter_id, part_no"},
    [TABLE_JOBS] = {"id"},
    [TABLE_SAGA_ASSOCIATIONS] = {"saga_type, name, value"},
    [TABLE_JOB_UNIQUES] = {"unique_text"},
    [TABLE_OUTBOX_DELAYS] = {"event_id, outbox_route"},
    [TABLE_JOB_LISTENERS] = {"listener"},
    [TABLE_SOURCES] = {"source_name"},
    [TABLE_SOURCE_GAPS] =
        {"consumer_id, source_name, first_position, partition_no"},
    [TABLE_EVENT_CONTRACTS] = {"event_type"},
    [TABLE_EVENT_TAGS] = {"tag, global_position"},
    [TABLE_TAG_RULES] = {"event_type, tag_name"},
    [TABLE_TAG_HEADS] = {"tag"},
    [TABLE_CALL_KEYS] = {"delivery_id"},
    [TABLE_STATE] = {"kind, name, state_key"},
    [TABLE_CLOSED_STREAMS] = {"global_position"},
    [TABLE_ARCHIVES] = {"id"},
    [TABLE_ARCHIVED_TYPES] = {"archive_id, aggregate_type, event_type"},
    [TABLE_ARCHIVED_EVENTS] = {"event_id"},
    [TABLE_FORMER_NAMES] = {"name_digest"},
    [TABLE_RELEASES] = {"application, deployment_no"},
    [TABLE_WORKERS] = {"instance_id"},
    [TABLE_SAGA_ROUNDS] = {"message_id"},
    [TABLE_TYPED_TYPES] = {"event_type"},
    [TABLE_REBUILDS] = {"projection"},
    [TABLE_REPLAY_SKIPS] =
        {"projection, source_name, message_position, key_hash"},
    [TABLE_INBOX_SOURCES] = {"inbox_name"},
    [TABLE_INBOX_MARKS] = {"inbox_name, partition_no"},
};

struct unique_key {
    const char *table;
    const char *name;
    const char **columns; /* none: the table's keys are not visible */
    size_t ncolumns;
};

static enum status take_column(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct keys *keys = arg;
    const struct text table = db_get_text(row, 0), name = db_get_text(row, 1);
    struct unique_key *key = keys->count > 0 ? &keys->items[keys->count - 1]
                                             : NULL;

    (void)diag;
    if (key == NULL || !text_equal(text_of(key->table), table) ||
        !text_equal(text_of(key->name), name)) {
        keys->items = arena_grow(&keys->arena, keys->items, keys->count,
                                 sizeof(*key));
        key = &keys->items[keys->count++];
        *key = (struct unique_key){.table = arena_string(&keys->arena, table),
                                   .name = arena_string(&keys->arena, name)};
    }
    if (db_is_null(row, 2))
        return STATUS_OK;
    key->columns = arena_grow(&keys->arena, key->columns, key->ncolumns,
                              sizeof(*key->columns));
    key->columns[key->ncolumns++] = arena_string(&keys->arena,
                                                 db_get_text(row, 2));
    return STATUS_OK;
}

enum status keys_read(struct db *db, struct keys *keys, struct diag *diag)
{
    const struct db_sql sql = db_sql_make(
        catalog_raw(db_dialect(db), SQL_SCHEMA_KEYS), DB_HOST);

    return db_rows_each(db, DB_BIND(&sql), take_column, keys, diag);
}

void keys_free(struct keys *keys)
{
    arena_free(&keys->arena);
    *keys = KEYS_EMPTY;
}

static bool is_listed(const char *list, const char *column)
{
    while (*list != '\0') {
        const size_t len = strcspn(list, ",");

        if (len == strlen(column) && strncasecmp(list, column, len) == 0)
            return true;
        list += len;
        list += strspn(list, ", ");
    }
    return false;
}

static bool has_key(const struct keys *keys, const char *table,
                    const char *needed)
{
    for (size_t i = 0; i < keys->count; i++) {
        const struct unique_key *key = &keys->items[i];
        size_t listed = 0;

        if (strcasecmp(key->table, table) != 0)
            continue;
        while (listed < key->ncolumns &&
               is_listed(needed, key->columns[listed]))
            listed++;
        if (listed == key->ncolumns)
            return true;
    }
    return false;
}

enum status keys_check(const struct keys *keys, const char *table,
                       enum table_id like, struct diag *diag)
{
    for (size_t i = 0; i < KEYS_MAX && NEEDED[like][i] != NULL; i++)
        if (!has_key(keys, table, NEEDED[like][i]))
            return diag_set(
                diag, STATUS_REFUSED,
                "table %s has no unique key on (%s), so concurrent writers "
                "could store duplicates%s; add the key as `moontide schema "
                "print` shows it",
                table, NEEDED[like][i],
                (TABLE_BIT(like) & KEYS_OF_APPENDS) != 0
                    ? ", and appends to it are refused"
                    : "");
    return STATUS_OK;
}

enum status keys_require(struct db *db, const struct names *names,
                         table_bits absent, const struct log *log,
                         struct diag *diag)
{
    struct keys keys = KEYS_EMPTY;
    enum status status;

    if (db_vouch_holds(db))
        return STATUS_OK;
    status = keys_read(db, &keys, diag);
    for (size_t i = 0; status == STATUS_OK && i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);
        struct diag missing;

        if (name == NULL || (absent & TABLE_BIT(like)) != 0)
            continue;
        if ((KEYS_OF_APPENDS & TABLE_BIT(like)) == 0)
            status = keys_check(&keys, name, like, diag);
        else if (log != NULL &&
                 keys_check(&keys, name, like, &missing) != STATUS_OK)
            log_write(log, LOG_WARN, &(struct log_about){.alike = name}, "%s",
                      missing.message);
    }
    keys_free(&keys);
    return status;
}
