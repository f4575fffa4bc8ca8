/*
 * Names -- every table of the host, by area, with configured names.
 *
 * The name of a table is the prefix and then its own name; both come from the
 * configuration (schema.prefix, schema.tables). Names are checked: letters,
 * digits and underscore, not starting with a digit, at most 63 characters.
 */
#ifndef HOST_STORE_SCHEMA_NAMES_H
#define HOST_STORE_SCHEMA_NAMES_H

#include "base/status.h"
#include "driver/db/catalog.h"

/* Columns: id, placeholder, default name, area (prefixes may differ by
 * area). */
#define TABLE_MAP(X)                                                           \
    X(EVENT_STORE, "event_store_table", "EVENT_STORE", "event-store")          \
    X(SNAPSHOTS, "aggregate_snapshots_table", "AGGREGATE_SNAPSHOTS",           \
      "event-store")                                                           \
    X(EVENT_STORE_POSITION, "event_store_global_position_table",               \
      "EVENT_STORE_GLOBAL_POSITION", "event-store")                            \
    X(CAPTURE, "event_capture_records_table", "EVENT_CAPTURE_RECORDS",         \
      "messaging")                                                             \
    X(CAPTURE_POSITION, "event_capture_global_position_table",                 \
      "EVENT_CAPTURE_GLOBAL_POSITION", "messaging")                            \
    X(MARKS, "high_water_mark_store_table", "HIGH_WATER_MARK_STORE",           \
      "messaging")                                                             \
    X(PARTITION_METADATA, "partition_metadata_table", "PARTITION_METADATA",    \
      "messaging")                                                             \
    X(READ_MODEL_RECORDS, "read_model_capture_records_table",                  \
      "READ_MODEL_CAPTURE_RECORDS", "messaging")                               \
    X(READ_MODEL_POSITIONS, "read_model_capture_positions_table",              \
      "READ_MODEL_CAPTURE_POSITIONS", "messaging")                             \
    X(READ_MODEL_TOPICS, "read_model_topics_table", "READ_MODEL_TOPICS",       \
      "messaging")                                                             \
    X(TOPIC_COMPACTION, "topic_compaction_table", "TOPIC_COMPACTION",          \
      "messaging")                                                             \
    X(CONSUMERS, "consumers_table", "CONSUMERS", "messaging")                  \
    X(CHECKPOINTS, "consumer_checkpoints_table", "CONSUMER_CHECKPOINTS",       \
      "messaging")                                                             \
    X(UNDELIVERED, "consumer_undelivered_messages_table",                      \
      "CONSUMER_UNDELIVERED_MESSAGES", "messaging")                            \
    X(SKIPPED, "consumer_skipped_messages_table", "CONSUMER_SKIPPED_MESSAGES", \
      "messaging")                                                             \
    X(INSTANCES, "partition_instances_table", "PARTITION_INSTANCES",           \
      "messaging")                                                             \
    X(OWNERSHIP, "partition_ownership_table", "PARTITION_OWNERSHIP",           \
      "messaging")                                                             \
    X(MEMBERS, "partition_members_table", "PARTITION_MEMBERS", "messaging")    \
    X(EPOCHS, "read_model_epochs_table", "READ_MODEL_EPOCHS", "cqrs")          \
    X(SAGA_INSTANCES, "saga_instances_table", "SAGA_INSTANCES", "saga")        \
    X(SAGA_DEADLINES, "saga_deadlines_table", "SAGA_DEADLINES", "saga")        \
    X(SAGA_STEPS, "saga_steps_table", "SAGA_STEPS", "saga")                    \
    X(COMMAND_RESULTS, "command_results_table", "COMMAND_RESULTS", "saga")     \
    X(OUTBOX, "outbox_table", "OUTBOX", "outbox")                              \
    X(SCHEMA_VERSION, "schema_version_table", "MOONTIDE_SCHEMA", "messaging")  \
    X(OUTBOX_PUBLISHERS, "outbox_publishers_table",                            \
      "MOONTIDE_OUTBOX_PUBLISHERS", "outbox")                                  \
    X(OUTBOX_CLAIMS, "outbox_claims_table", "MOONTIDE_OUTBOX_CLAIMS",          \
      "outbox")                                                                \
    X(HLC_CHECKPOINT, "hlc_checkpoint_table", "MOONTIDE_HLC_CHECKPOINT",       \
      "outbox")                                                                \
    X(INBOX, "inbox_table", "MOONTIDE_INBOX", "messaging")                     \
    X(INBOX_STATE, "inbox_state_table", "MOONTIDE_INBOX_STATE", "messaging")   \
    X(INBOX_LETTERS, "inbox_letters_table", "MOONTIDE_INBOX_LETTERS",          \
      "messaging")                                                             \
    X(INBOX_PARTS, "inbox_parts_table", "MOONTIDE_INBOX_PARTS", "messaging")   \
    X(JOBS, "jobs_table", "MOONTIDE_JOBS", "messaging")                        \
    X(JOB_LISTENERS, "job_listeners_table", "MOONTIDE_JOB_LISTENERS",          \
      "messaging")                                                             \
    X(TYPED_TYPES, "typed_types_table", "MOONTIDE_TYPED_TYPES", "messaging")   \
    X(REBUILDS, "rebuilds_table", "MOONTIDE_REBUILDS", "cqrs")                 \
    X(INBOX_SOURCES, "inbox_sources_table", "MOONTIDE_INBOX_SOURCES",          \
      "messaging")                                                             \
    X(INBOX_MARKS, "inbox_marks_table", "MOONTIDE_INBOX_MARKS", "messaging")   \
    X(EVENT_CONTRACTS, "event_contracts_table", "MOONTIDE_EVENT_CONTRACTS",    \
      "messaging")                                                             \
    X(JOB_UNIQUES, "job_uniques_table", "MOONTIDE_JOB_UNIQUES", "messaging")   \
    X(OUTBOX_DELAYS, "outbox_delays_table", "MOONTIDE_OUTBOX_DELAYS",          \
      "outbox")                                                                \
    X(SCHEDULES, "schedules_table", "MOONTIDE_SCHEDULES", "messaging")         \
    X(JOB_REQUESTS, "job_requests_table", "MOONTIDE_JOB_REQUESTS",             \
      "messaging")                                                             \
    X(SOURCES, "sources_table", "MOONTIDE_SOURCES", "messaging")               \
    X(SOURCE_GAPS, "source_gaps_table", "MOONTIDE_SOURCE_GAPS", "messaging")   \
    X(SAGA_ASSOCIATIONS, "saga_associations_table",                            \
      "MOONTIDE_SAGA_ASSOCIATIONS", "saga")                                    \
    X(ERASURES, "erasures_table", "MOONTIDE_ERASURES", "event-store")          \
    X(ERASED_EVENTS, "erased_events_table", "MOONTIDE_ERASED_EVENTS",          \
      "event-store")                                                           \
    X(EVENT_TAGS, "event_tags_table", "MOONTIDE_EVENT_TAGS", "event-store")    \
    X(TAG_RULES, "tag_rules_table", "MOONTIDE_TAG_RULES", "event-store")       \
    X(TAG_HEADS, "tag_heads_table", "MOONTIDE_TAG_HEADS", "event-store")       \
    X(CALL_KEYS, "call_keys_table", "MOONTIDE_CALL_KEYS", "messaging")         \
    X(STATE, "state_table", "MOONTIDE_STATE", "messaging")                     \
    X(CLOSED_STREAMS, "closed_streams_table", "MOONTIDE_CLOSED_STREAMS",       \
      "event-store")                                                           \
    X(ARCHIVES, "archives_table", "MOONTIDE_ARCHIVES", "event-store")          \
    X(ARCHIVED_TYPES, "archived_types_table", "MOONTIDE_ARCHIVED_TYPES",       \
      "event-store")                                                           \
    X(ARCHIVED_EVENTS, "archived_events_table", "MOONTIDE_ARCHIVED_EVENTS",    \
      "event-store")                                                           \
    X(SAGA_ROUNDS, "saga_rounds_table", "MOONTIDE_SAGA_ROUNDS", "saga")        \
    X(FORMER_NAMES, "former_names_table", "MOONTIDE_FORMER_NAMES",             \
      "messaging")                                                             \
    X(RELEASES, "releases_table", "MOONTIDE_RELEASES", "messaging")            \
    X(WORKERS, "workers_table", "MOONTIDE_WORKERS", "messaging")               \
    X(REPLAY_SKIPS, "replay_skips_table", "MOONTIDE_REPLAY_SKIPS", "cqrs")     \
    X(JOB_DETAILS, "job_details_table", "MOONTIDE_JOB_DETAILS", "messaging")   \
    X(SCRIPT_VERSIONS, "script_versions_table", "SCRIPT_VERSIONS",             \
      "messaging")                                                             \
    X(FAILURE_TRACES, "failure_traces_table", "MOONTIDE_FAILURE_TRACES",       \
      "messaging")                                                             \
    X(COMMAND_DIGESTS, "command_digests_table", "MOONTIDE_COMMAND_DIGESTS",    \
      "saga")                                                                  \
    X(SAGA_REVISIONS, "saga_revisions_table", "MOONTIDE_SAGA_REVISIONS", "saga")

enum table_id {
#define TABLE_ENUM(id, placeholder, name, area) TABLE_##id,
    TABLE_MAP(TABLE_ENUM)
#undef TABLE_ENUM
        TABLE_COUNT
};

/* The rows from here on are retired: only the migration reads them, under the
 * names that the configuration gives them. */
#define TABLE_FIRST_RETIRED TABLE_JOB_DETAILS

/* Sets of tables. */
__extension__ typedef unsigned __int128 table_bits;
#define TABLE_BIT(id) ((table_bits)1 << (id))
#define TABLES_ALL    (TABLE_BIT(TABLE_COUNT) - 1)

_Static_assert(TABLE_COUNT < 128, "each table needs a bit of table_bits");

#define TABLE_NAME_MAX 63

/** The separate tables of one aggregate type (schema.aggregates). */
struct aggregate_tables {
    const char *aggregate_type;
    char events[TABLE_NAME_MAX + 1];
    char snapshots[TABLE_NAME_MAX + 1];
};

/** The instance table of one saga type (schema.sagas). */
struct saga_table {
    char *saga_type;
    char name[TABLE_NAME_MAX + 1];
};

/** The configured names. Owned by the settings; immutable afterwards. */
struct names { /* never moved or copied: `fill` points into `table` */
    char table[TABLE_COUNT][TABLE_NAME_MAX + 1];
    char prefix[TABLE_NAME_MAX + 1];
    struct aggregate_tables *aggregates;
    size_t naggregates;
    struct saga_table *sagas;
    size_t nsagas;
    /* The same names as catalog placeholders, NULL-terminated. */
    struct catalog_name fill[TABLE_COUNT + 1];
    struct catalog_name *guarded; /* `fill` and the own tables, if any */
};

/** Default names without a prefix. */
void names_default(struct names *names);

/** Puts `prefix` before every table name. CONFIG if a name becomes too long or
 * invalid. Call before names_set. */
enum status names_prefix(struct names *names, const char *prefix,
                         struct diag *diag) MUST_CHECK;

/** Renames one table. `table` is its default name or its placeholder without
 * "_table", in any case ("CONSUMERS", "consumers"). The new name gets the
 * prefix too. CONFIG for an unknown table, suggesting the closest one. */
enum status names_set(struct names *names, const char *table, const char *value,
                      struct diag *diag) MUST_CHECK;

/** Gives an aggregate type its own event table and, when `snapshots` is not
 * NULL, its own snapshot table (no prefix is added). */
enum status names_aggregate(struct names *names, const char *aggregate_type,
                            const char *events, const char *snapshots,
                            struct diag *diag) MUST_CHECK;

/** Gives a saga type its own instance table (no prefix is added). */
enum status names_saga(struct names *names, const char *saga_type,
                       const char *table, struct diag *diag) MUST_CHECK;

/** The saga type's own instance table, or the shared one. */
const char *names_saga_table(const struct names *names, const char *saga_type);

/** The tables that scripts may not write, NULL-terminated. */
const struct catalog_name *names_guarded(const struct names *names);

/** CONFIG if two tables have the same name. */
enum status names_check(const struct names *names,
                        struct diag *diag) MUST_CHECK;

void names_free(struct names *names);

/**
 * These iterate over all tables, including the types' own. Indexes run from 0
 * to names_tables() - 1, and the first TABLE_COUNT follow enum table_id.
 *
 * names_table returns the name, and in *like the shared table with the same
 * shape. It returns NULL for a retired table, and for an aggregate type without
 * its own snapshot table.
 * names_owner returns the aggregate or saga type, or NULL for a shared table.
 */
size_t names_tables(const struct names *names);
const char *names_table(const struct names *names, size_t index,
                        enum table_id *like);
const char *names_owner(const struct names *names, size_t index);

/** The placeholder of a table, without ${}. */
const char *names_placeholder(enum table_id id);

/** CONFIG unless `name` may be used as a table or column name. `what` is put
 * into the message. */
enum status names_identifier(const char *what, const char *name,
                             struct diag *diag) MUST_CHECK;

/** Like names_identifier, for a table name, which also must not have a reserved
 * prefix ("sqlite_", "pg_"). */
enum status names_table_name(const char *what, const char *name,
                             struct diag *diag) MUST_CHECK;

#endif
