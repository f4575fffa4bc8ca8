#include "store/schema/columns.h"

#include "driver/db/catalog.h"
#include "sql_statements.h"

#define WANTED_MAX 24 /* columns of the widest table, plus the NULL */

static const char *const WANTED[TABLE_COUNT][WANTED_MAX] = {
    [TABLE_EVENT_STORE] = {"id", "aggregate_id", "aggregate_type",
                           "sequence_no", "event_type", "event_revision",
                           "payload", "metadata", "occurred_at",
                           "partition_key", "global_position"},
    [TABLE_SNAPSHOTS] = {"id", "aggregate_id", "aggregate_type", "sequence_no",
                         "snapshot_version", "payload", "created_at"},
    [TABLE_EVENT_STORE_POSITION] = {"id", "val"},
    [TABLE_CAPTURE] = {"id", "global_position", "partition_key", "event_type",
                       "event_revision", "payload", "metadata", "occurred_at",
                       "message_key"},
    [TABLE_CAPTURE_POSITION] = {"id", "val"},
    [TABLE_MARKS] = {"topic_name", "high_water_mark", "pending_end",
                     "pending_horizon", "topic_start", "lease_owner",
                     "lease_expires_at"},
    [TABLE_PARTITION_METADATA] = {"id", "partitions"},
    [TABLE_READ_MODEL_RECORDS] = {"id", "topic", "topic_position",
                                  "partition_key", "read_model_key",
                                  "read_model_type", "read_model_revision",
                                  "payload", "metadata", "cascade_depth",
                                  "deleted", "occurred_at"},
    [TABLE_READ_MODEL_POSITIONS] = {"topic", "val"},
    [TABLE_READ_MODEL_TOPICS] = {"topic", "switched_on_at", "filled_through",
                                 "filled_at", "switched_off_at"},
    [TABLE_TOPIC_COMPACTION] = {"topic_name", "compacted_through"},
    [TABLE_CONSUMERS] = {"id", "consumer_type", "consumer_name", "state",
                         "halt_reason", "epoch", "declaration_fingerprint",
                         "state_since"},
    [TABLE_CHECKPOINTS] = {"consumer_id", "source_name", "partition_no",
                           "position", "incomplete_through", "replay_through",
                           "epoch"},
    [TABLE_UNDELIVERED] = {"id", "consumer_id", "source_name", "resolved_key",
                           "key_hash", "message_position", "partition_no",
                           "status", "failure_count", "next_retry_at",
                           "failure_reason", "recorded_at", "unresolved",
                           "message_copy"},
    [TABLE_SKIPPED] = {"id", "consumer_id", "source_name", "partition_no",
                       "message_position", "resolved_key", "every_key"},
    [TABLE_INSTANCES] = {"instance_id", "host_name", "started_at",
                         "last_heartbeat", "expires_at"},
    [TABLE_OWNERSHIP] = {"consumer_type", "consumer_name", "partition_no",
                         "instance_id", "generation"},
    [TABLE_MEMBERS] = {"consumer_type", "consumer_name", "instance_id"},
    [TABLE_EPOCHS] = {"projection", "read_model_key", "epoch"},
    [TABLE_SAGA_INSTANCES] = {"id", "saga_type", "saga_id", "state_json",
                              "version", "completed_at"},
    [TABLE_SAGA_DEADLINES] = {"id", "saga_type", "saga_id", "name",
                              "instance_id", "due_at", "payload_json",
                              "metadata_json", "partition_no", "status",
                              "attempts", "next_retry_at", "failure_reason"},
    [TABLE_SAGA_STEPS] = {"id",
                          "instance_id",
                          "saga_type",
                          "saga_id",
                          "step_no",
                          "step_name",
                          "round",
                          "state",
                          "command_id",
                          "compensation_id",
                          "sends",
                          "compensation_sends",
                          "message_json",
                          "deadline_at",
                          "failure_reason",
                          "sent_at",
                          "answered_at",
                          "compensation_sent_at",
                          "compensated_at",
                          "updated_at"},
    [TABLE_COMMAND_DIGESTS] = {"id", "digest", "created_at"},
    [TABLE_COMMAND_RESULTS] = {"id", "aggregate_type", "aggregate_id", "name",
                               "outcome", "created_at"},
    [TABLE_OUTBOX] =
        {"id",           "outbox_route",  "event_id",       "event_type",
         "tenant_id",    "execution_id",  "correlation_id", "causation_id",
         "occurred_at",  "payload",       "status",         "created_at",
         "published_at", "processing_at", "last_error",     "attempts",
         "available_at", "ordering_key",  "claim_token",    "claim_expires_at",
         "hlc",          "traceparent",   "metadata"},
    [TABLE_OUTBOX_PUBLISHERS] = {"publisher_name", "paused", "pause_reason",
                                 "outage", "retry_at"},
    [TABLE_OUTBOX_CLAIMS] = {"outbox_name", "row_id", "publisher_name",
                             "status", "attempts", "due_at", "claim_token",
                             "last_error"},
    [TABLE_HLC_CHECKPOINT] = {"node_key", "hlc"},
    [TABLE_JOBS] = {"id", "listener", "event_type", "event_id", "event_size",
                    "ordering_key", "created_at", "status", "due_at",
                    "attempts", "claim_token", "last_error", "last_attempt_at",
                    "retried_at"},
    [TABLE_JOB_DETAILS] = {"job_id", "priority", "unique_text", "gave_up",
                           "hook_tries", "errors"},
    [TABLE_SAGA_ASSOCIATIONS] = {"saga_type", "name", "value", "saga_id",
                                 "instance_id", "released", "since_source",
                                 "since_position"},
    [TABLE_JOB_UNIQUES] = {"unique_text", "used_at", "job_ids"},
    [TABLE_OUTBOX_DELAYS] = {"id", "outbox_route", "event_id", "event_type",
                             "tenant_id", "execution_id", "correlation_id",
                             "causation_id", "occurred_at", "payload",
                             "created_at", "due_at", "ordering_key",
                             "traceparent", "metadata"},
    [TABLE_JOB_LISTENERS] = {"listener", "rate_at", "paused_at"},
    [TABLE_SOURCES] = {"source_name", "high_water_mark", "topic_start",
                       "first_position", "anchor_position", "anchor_rows",
                       "anchor_columns"},
    [TABLE_SOURCE_GAPS] = {"consumer_id", "source_name", "first_position",
                           "partition_no", "last_position", "partition_set",
                           "passed_at"},
    [TABLE_FAILURE_TRACES] = {"message_position", "consumer_id", "source_name",
                              "partition_no", "key_hash", "reason_hash",
                              "stack_trace"},
    [TABLE_EVENT_CONTRACTS] = {"event_type", "revision", "fields"},
    [TABLE_EVENT_TAGS] = {"tag", "global_position"},
    [TABLE_TAG_RULES] = {"event_type", "tag_name", "revision", "paths",
                         "pending_tag", "indexed_to", "backfill_to"},
    [TABLE_TAG_HEADS] = {"tag", "decided"},
    [TABLE_CALL_KEYS] = {"delivery_id", "calls", "saved_at"},
    [TABLE_STATE] = {"kind", "name", "state_key", "value"},
    [TABLE_CLOSED_STREAMS] = {"global_position", "aggregate_type",
                              "aggregate_id", "closed_at", "archive_id"},
    [TABLE_ARCHIVES] = {"id", "file", "state", "digest", "created_at", "events",
                        "progress", "first_position", "last_position"},
    [TABLE_ARCHIVED_TYPES] = {"archive_id", "aggregate_type", "event_type",
                              "events", "deleted", "tag_rules"},
    [TABLE_ARCHIVED_EVENTS] = {"event_id", "global_position", "sequence_no",
                               "occurred_at", "digest"},
    [TABLE_SAGA_REVISIONS] = {"instance_id", "revision"},
    [TABLE_SAGA_ROUNDS] = {"message_id", "instance_id", "step_name", "version",
                           "state", "unanswered", "snoozed", "undoes",
                           "message_json", "metadata_json", "outcome",
                           "result_json", "problem", "raised_at", "resolved_at",
                           "note"},
    [TABLE_TYPED_TYPES] = {"event_type", "digest"},
    [TABLE_REBUILDS] = {"projection", "phase", "live_table", "shadow_table",
                        "incoming_table", "is_rollback", "keep_us",
                        "phase_since", "synced_through", "last_error",
                        "old_snapshots"},
    [TABLE_ERASURES] = {"id", "subject_tag", "subject_value", "state",
                        "requested_at", "erased_at", "copies"},
    [TABLE_ERASED_EVENTS] = {"event_id", "erasure_id"},
    [TABLE_SCHEDULES] = {"schedule_name", "definition", "former", "wanted",
                         "timing", "event_type", "next_at", "last_at",
                         "seen_at", "paused_at", "former_name", "attempts",
                         "last_error"},
    [TABLE_JOB_REQUESTS] = {"arrival", "id", "event_type", "payload", "options",
                            "requested_at", "status", "attempts", "claimed_at",
                            "last_error"},
    [TABLE_SCRIPT_VERSIONS] = {"id", "host_id", "host_name", "version",
                               "outcome", "loaded_at", "seen_at", "changes",
                               "error"},
    [TABLE_INBOX] = {"id", "inbox_name", "message_source", "message_id",
                     "resend", "received_at"},
    [TABLE_INBOX_STATE] = {"inbox_name", "received_at", "last_error",
                           "stored_count", "duplicate_count", "expired_count",
                           "ignored_count", "refused_count"},
    [TABLE_INBOX_LETTERS] = {"id", "arrival", "inbox_name", "reason",
                             "body_size", "received_at"},
    [TABLE_INBOX_SOURCES] = {"inbox_name", "paused_at", "lag_count",
                             "measured_at"},
    [TABLE_INBOX_MARKS] = {"inbox_name", "partition_no", "address", "epoch",
                           "next_offset", "proof", "entry_id"},
    [TABLE_INBOX_PARTS] = {"letter_id", "part_no", "kind", "name", "content"},
    [TABLE_SCHEMA_VERSION] = {"id", "version", "installed_at", "upgraded_at"},
};

/* These columns are keys in every table, so "A-1", "a-1" and "A-1 " must be
 * distinct. */
static const char *const IDENTITIES[] = {
    "aggregate_id", "aggregate_type", "consumer_name", "consumer_type",
    "event_type",   "instance_id",    "message_key",   "name",
    "ordering_key", "outbox_route",   "projection",    "read_model_key",
    "resolved_key", "saga_id",        "saga_type",     "source_name",
    "step_name",    "topic",          "topic_name",
};

const char *const *columns_wanted(enum table_id id)
{
    return WANTED[id];
}

static void append_lower(struct buffer *out, struct text name)
{
    for (size_t i = 0; i < name.len; i++) {
        char c = name.data[i];

        buffer_append_char(out,
                           c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c);
    }
}

/* Host table names contain no dot, so the two kinds of key cannot collide. */
static void append_key(struct buffer *out, struct text table,
                       struct text column)
{
    append_lower(out, table);
    if (column.data == NULL)
        return;
    buffer_append_char(out, '.');
    append_lower(out, column);
}

struct column_facts {
    const char *merging; /* collation that equates distinct keys, or NULL */
    const char *type;    /* NULL: any value is stored as it is */
};

static const char *copy_or_null(struct columns *columns, struct db_rows *row,
                                size_t column)
{
    return db_is_null(row, column)
               ? NULL
               : arena_string(&columns->arena, db_get_text(row, column));
}

static void remember(struct columns *columns, struct text table,
                     struct text column)
{
    struct buffer key = BUFFER_EMPTY;
    bool added;

    append_key(&key, table, column);
    map_put(&columns->found, arena_copy(&columns->arena, buffer_text(&key)),
            (int64_t)columns->nfacts, &added);
    buffer_free(&key);
}

static enum status take_column(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    struct columns *columns = arg;

    (void)diag;
    remember(columns, db_get_text(row, 0), TEXT_NONE);
    remember(columns, db_get_text(row, 0), db_get_text(row, 1));
    columns->facts = arena_grow(&columns->arena, columns->facts,
                                columns->nfacts, sizeof(*columns->facts));
    columns->facts[columns->nfacts++] = (struct column_facts){
        copy_or_null(columns, row, 2), copy_or_null(columns, row, 3)};
    return STATUS_OK;
}

enum status columns_read(struct db *db, struct columns *columns,
                         struct diag *diag)
{
    const struct db_sql sql = db_sql_make(
        catalog_raw(db_dialect(db), SQL_SCHEMA_COLUMNS), DB_HOST);

    return db_rows_each(db, DB_BIND(&sql), take_column, columns, diag);
}

void columns_free(struct columns *columns)
{
    map_free(&columns->found);
    arena_free(&columns->arena);
    *columns = COLUMNS_EMPTY;
}

static const struct column_facts *find(const struct columns *columns,
                                       const char *table, const char *column)
{
    struct buffer key = BUFFER_EMPTY;
    int64_t index;

    append_key(&key, text_of(table), text_of(column));
    index = map_get(&columns->found, buffer_text(&key));
    buffer_free(&key);
    return index != MAP_ABSENT ? &columns->facts[index] : NULL;
}

bool columns_has(const struct columns *columns, const char *table,
                 const char *column)
{
    return find(columns, table, column) != NULL;
}

const char *columns_lacking(const struct columns *columns, const char *table,
                            enum table_id like)
{
    for (size_t i = 0; WANTED[like][i] != NULL; i++)
        if (!columns_has(columns, table, WANTED[like][i]))
            return WANTED[like][i];
    return NULL;
}

static bool is_identity(const char *column)
{
    for (size_t i = 0; i < sizeof(IDENTITIES) / sizeof(*IDENTITIES); i++)
        if (strcmp(column, IDENTITIES[i]) == 0)
            return true;
    return false;
}

const char *columns_merging(const struct columns *columns, const char *table,
                            enum table_id like, const char **collation)
{
    for (const char *const *column = WANTED[like]; *column != NULL; column++) {
        const struct column_facts *facts = find(columns, table, *column);

        if (facts != NULL && facts->merging != NULL && is_identity(*column)) {
            *collation = facts->merging;
            return *column;
        }
    }
    return NULL;
}

void columns_describe(const struct columns *columns, const char *dialect,
                      const char *table, enum table_id like,
                      enum column_fit fit, struct buffer *out)
{
    const struct text definition = column_type_definition(dialect, like);

    for (const char *const *column = WANTED[like]; *column != NULL; column++) {
        const struct column_facts *facts = find(columns, table, *column);
        struct text wanted;

        if (facts == NULL || facts->type == NULL)
            continue;
        wanted = column_type_wanted(definition, *column);
        if (wanted.data != NULL &&
            column_type_compare(wanted, text_of(facts->type)) == fit)
            buffer_printf(out, "%s%s.%s is %s instead of %.*s",
                          out->len > 0 ? "; " : "", table, *column, facts->type,
                          (int)wanted.len, wanted.data);
    }
}
