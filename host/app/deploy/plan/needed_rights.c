#include "app/deploy/plan/needed_rights.h"

#include "app/optional_tables.h"
#include "app/publisher_use.h"
#include "app/rebuild/projection_rename.h"
#include "app/tagging.h"
#include "app/typed_events.h"
#include "driver/db/db_vouch.h"
#include "model/saga/saga_steps.h"
#include "store/schema/columns.h"
#include "store/schema/keys.h"
#include "store/schema/rights.h"

#define S   RIGHT_SELECT
#define I   RIGHT_INSERT
#define U   RIGHT_UPDATE
#define D   RIGHT_DELETE
#define ALL RIGHT_ALL

enum need {
    HOST = 1 << 0,
    KEYED = 1 << 1,
    SAGAS = 1 << 2,
    EFFECTS = 1 << 3, /* of listeners and sagas */
    APPENDS = 1 << 4, /* of commands, jobs, inboxes and schedules */
    ASSOCIATIONS = 1 << 5,
    TOPICS = 1 << 6,
    SNAPSHOTS = 1 << 7,
    RETENTION = 1 << 8,
    PUBLISHERS = 1 << 9,
    SENDING = 1 << 10,
    RELAY = 1 << 11,
    OUTBOX_KEEP = 1 << 12,
    OTHER_OUTBOXES = 1 << 13,
    INBOXES = 1 << 14,
    TYPED = 1 << 15,
    JOBS = 1 << 16, /* a typed event is stored */
    ON_FAILED = 1 << 17,
    SCHEDULES = 1 << 18,
    SOURCES = 1 << 19,
    TAGS = 1 << 20,
    FIELDS = 1 << 21,
    CALLS = 1 << 22,
    SIDE_BY_SIDE = 1 << 23,
    CLOSING = 1 << 24,
    STRICT_COMMANDS = 1 << 25,
    RENAME = 1 << 26,         /* of a consumer, until it is applied */
    RENAME_COUNTER = 1 << 27, /* the same, without sequences */
    ERASURE = 1 << 29,
    ARCHIVING = 1 << 30,
};
/* These are too large for an enum. */
#define REVISIONS  (UINT64_C(1) << 31) /* of a saga's state */
#define STEPS      (UINT64_C(1) << 32)
#define STEP_CALLS (UINT64_C(1) << 33)
#define SAFEGUARDS (UINT64_C(1) << 34) /* schema.require_safeguards */

/* Every host also reads all core tables. */
static const struct {
    enum table_id table;
    unsigned rights;
    uint64_t required, optional; /* features */
} NEEDED[] = {
    {TABLE_MARKS, U, HOST, 0},
    {TABLE_CONSUMERS, I | U, HOST, 0},
    {TABLE_CHECKPOINTS, I | U, HOST, 0},
    {TABLE_OWNERSHIP, I | U, HOST, 0},
    {TABLE_UNDELIVERED, ALL, HOST, 0},
    {TABLE_SKIPPED, ALL, HOST, 0},
    {TABLE_INSTANCES, ALL, HOST, 0},
    {TABLE_MEMBERS, ALL, HOST, 0},
    {TABLE_SCRIPT_VERSIONS, ALL, HOST, 0},
    {TABLE_COMMAND_RESULTS, U | D, HOST, 0},
    {TABLE_EPOCHS, ALL, KEYED | RENAME, 0},
    {TABLE_CONSUMERS, D, RENAME, 0},
    {TABLE_OWNERSHIP, D, RENAME, 0},
    {TABLE_READ_MODEL_RECORDS, U, RENAME, 0},
    {TABLE_READ_MODEL_TOPICS, U | D, RENAME, 0},
    {TABLE_TOPIC_COMPACTION, U | D, RENAME, 0},
    {TABLE_READ_MODEL_POSITIONS, U | D, RENAME_COUNTER, 0},
    {TABLE_SAGA_INSTANCES, ALL, SAGAS, 0},
    {TABLE_SAGA_DEADLINES, ALL, SAGAS, 0},
    {TABLE_SAGA_STEPS, ALL, SAGAS, 0},
    {TABLE_EVENT_STORE, I, EFFECTS, APPENDS},
    {TABLE_EVENT_STORE_POSITION, I | U, EFFECTS, APPENDS},
    {TABLE_CAPTURE, I, EFFECTS, APPENDS},
    {TABLE_CAPTURE_POSITION, I | U, EFFECTS, APPENDS},
    {TABLE_COMMAND_RESULTS, I, EFFECTS, APPENDS},
    {TABLE_OUTBOX, I | U, EFFECTS, PUBLISHERS},
    {TABLE_OUTBOX, U, RELAY, 0},
    {TABLE_OUTBOX, D, OUTBOX_KEEP, 0},
    {TABLE_CAPTURE, D, 0, RETENTION},
    {TABLE_SNAPSHOTS, ALL, 0, SNAPSHOTS},
    {TABLE_READ_MODEL_RECORDS, ALL, 0, TOPICS},
    {TABLE_READ_MODEL_POSITIONS, ALL, 0, TOPICS},
    {TABLE_READ_MODEL_TOPICS, ALL, 0, TOPICS},
    {TABLE_TOPIC_COMPACTION, ALL, 0, TOPICS},
    {TABLE_OUTBOX_PUBLISHERS, ALL, SENDING, 0},
    {TABLE_OUTBOX_CLAIMS, ALL, OTHER_OUTBOXES, 0},
    {TABLE_HLC_CHECKPOINT, ALL, RELAY, 0},
    {TABLE_OUTBOX_DELAYS, ALL, 0, PUBLISHERS},
    {TABLE_INBOX, ALL, INBOXES, 0},
    {TABLE_INBOX_STATE, ALL, INBOXES, 0},
    {TABLE_INBOX_LETTERS, ALL, INBOXES, 0},
    {TABLE_INBOX_PARTS, ALL, INBOXES, 0},
    {TABLE_INBOX_SOURCES, ALL, 0, INBOXES},
    {TABLE_INBOX_MARKS, ALL, 0, INBOXES},
    {TABLE_JOBS, ALL, JOBS, 0},
    {TABLE_JOB_LISTENERS, ALL, JOBS, 0},
    {TABLE_TYPED_TYPES, ALL, JOBS, 0},
    {TABLE_JOB_DETAILS, ALL, ON_FAILED, JOBS},
    {TABLE_JOB_UNIQUES, ALL, ON_FAILED, JOBS},
    {TABLE_JOB_REQUESTS, ALL, 0, TYPED},
    {TABLE_SCHEDULES, ALL, SCHEDULES, 0},
    {TABLE_SOURCES, ALL, SOURCES, 0},
    {TABLE_SOURCE_GAPS, ALL, SOURCES, 0},
    {TABLE_SAGA_ASSOCIATIONS, ALL, ASSOCIATIONS, 0},
    {TABLE_SAGA_REVISIONS, ALL, REVISIONS, 0},
    {TABLE_SAGA_ROUNDS, ALL, STEP_CALLS, STEPS},
    {TABLE_COMMAND_DIGESTS, ALL, STRICT_COMMANDS, 0},
    {TABLE_EVENT_TAGS, ALL, TAGS, 0},
    {TABLE_TAG_RULES, ALL, TAGS, 0},
    {TABLE_TAG_HEADS, ALL, TAGS, 0},
    {TABLE_CLOSED_STREAMS, ALL, CLOSING, 0},
    {TABLE_REBUILDS, ALL, 0, SIDE_BY_SIDE},
    {TABLE_EVENT_CONTRACTS, ALL, 0, FIELDS},
    {TABLE_CALL_KEYS, ALL, 0, CALLS},
    {TABLE_FAILURE_TRACES, ALL, 0, HOST},
    {TABLE_STATE, ALL, CLOSING, HOST},
    {TABLE_EVENT_STORE, S | D, ARCHIVING, 0},
    {TABLE_SNAPSHOTS, S | D, ARCHIVING | ERASURE, 0},
    {TABLE_EVENT_STORE, S | I | U, ERASURE, 0},
    {TABLE_CAPTURE, S | I | U, ERASURE, 0},
    {TABLE_READ_MODEL_RECORDS, S | I | U, ERASURE, 0},
    {TABLE_OWNERSHIP, S | I | U, ERASURE, 0},
    {TABLE_EPOCHS, S | D, ERASURE, 0},
    {TABLE_CONSUMERS, S | U, ERASURE, 0},
    {TABLE_CHECKPOINTS, S | U, ERASURE, 0},
    {TABLE_UNDELIVERED, S | U, ERASURE, 0},
    {TABLE_COMMAND_RESULTS, S | U, ERASURE, 0},
    {TABLE_SAGA_INSTANCES, S | U, ERASURE, 0},
    {TABLE_SAGA_STEPS, S | U, ERASURE, 0},
    {TABLE_SAGA_ROUNDS, S | U, ERASURE, 0},
    {TABLE_OUTBOX, S | U, ERASURE, 0},
    {TABLE_INBOX_LETTERS, S | U, ERASURE, 0},
    {TABLE_JOBS, S | U, ERASURE, 0},
    {TABLE_JOB_DETAILS, S | U, ERASURE, 0},
    {TABLE_SKIPPED, S, ERASURE, 0},
    {TABLE_SAGA_ASSOCIATIONS, S, ERASURE, 0},
    {TABLE_SAGA_DEADLINES, S, ERASURE, 0},
    {TABLE_OUTBOX_DELAYS, S, ERASURE, 0},
    {TABLE_INBOX_PARTS, S, ERASURE, 0},
    {TABLE_JOB_REQUESTS, S, ERASURE, 0},
};

static uint64_t when(bool condition, uint64_t features)
{
    return condition ? features : 0;
}

static uint64_t consumer_features(const struct declaration *list, size_t count)
{
    uint64_t features = HOST;

    for (size_t i = 0; i < count; i++) {
        const struct declaration *d = &list[i];

        features |= when(d->kind == DECLARATION_PROJECTION, KEYED) |
                    when(d->kind == DECLARATION_SAGA, SAGAS | EFFECTS) |
                    when(d->kind == DECLARATION_LISTENER, EFFECTS) |
                    when(d->nassociations > 0, ASSOCIATIONS) |
                    when(d->state_revision > 0, REVISIONS) |
                    when(d->nsteps > 0, STEPS) |
                    when(saga_steps_have_calls(d->steps, d->nsteps),
                         STEP_CALLS | JOBS) |
                    when(d->side_by_side, SIDE_BY_SIDE) |
                    when(d->topic, TOPICS);
        for (size_t k = 0; k < d->nsources; k++)
            features |= when(strncmp(d->sources[k], TOPIC_READ_MODEL,
                                     strlen(TOPIC_READ_MODEL)) == 0,
                             TOPICS);
    }
    return features;
}

static uint64_t event_features(const struct script *script)
{
    const struct event_types *types = script_event_types(script);
    uint64_t features = when(tagging_is_used(script), TAGS);
    size_t count;
    const struct declaration *aggregates = script_aggregates(script, &count);

    for (size_t i = 0; i < count; i++)
        features |= APPENDS |
                    when(aggregates[i].snapshot_every > 0, SNAPSHOTS) |
                    when(aggregates[i].closes, CLOSING);
    features |= when(count > 0 && script_is_strict(script), STRICT_COMMANDS);
    for (size_t i = 0; i < types->count; i++) {
        const struct event_type *type = &types->items[i];

        features |= type->layout == NULL
                        ? when(type->has_fields, FIELDS)
                        : TYPED | when(typed_is_stored(types, type), JOBS);
    }
    for (size_t i = 0; i < types->nlisteners; i++)
        features |= APPENDS |
                    when(types->listeners[i].delivery.on_failed, ON_FAILED);
    return features;
}

static uint64_t features_of(const struct application *app,
                            const struct script *script)
{
    const struct settings *settings = app->settings;
    const struct publishers *publishers = script_publishers(script);
    const bool relays = settings->outbox_relay && publishers->count > 0;
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    uint64_t features = consumer_features(list, count) | event_features(script);

    for (size_t i = 0; i < publishers->noutboxes; i++)
        features |= when(publishers->outboxes[i].table != NULL &&
                             !app->stages_only,
                         OTHER_OUTBOXES);
    return features | when(publishers->count > 0, PUBLISHERS) |
           when(publisher_use_any(app, script), SENDING) | when(relays, RELAY) |
           when(relays && settings->outbox_keep_us > 0, OUTBOX_KEEP) |
           when(script_inboxes(script)->count > 0, INBOXES | APPENDS) |
           when(script_schedules(script)->count > 0, SCHEDULES | APPENDS) |
           when(script_sources(script)->count > 0, SOURCES) |
           when(settings->require_safeguards, SAFEGUARDS) |
           when(settings->http_allow != NULL && settings->http_allow[0] != NULL,
                CALLS) |
           when(settings->retention.max_age_us > 0 ||
                    settings->retention.max_rows > 0,
                RETENTION);
}

static unsigned listed(enum table_id id, uint64_t features, bool required)
{
    unsigned rights = 0;

    for (size_t i = 0; i < sizeof(NEEDED) / sizeof(*NEEDED); i++)
        if (NEEDED[i].table == id &&
            ((required ? NEEDED[i].required : NEEDED[i].optional) & features))
            rights |= NEEDED[i].rights;
    return rights;
}

static bool is_safeguard(enum table_id id, uint64_t features)
{
    return (features & SAFEGUARDS) != 0 &&
           (OPTIONAL_TABLES_SAFEGUARDS & TABLE_BIT(id)) != 0;
}

static unsigned rights_of(enum table_id id, uint64_t features, bool required)
{
    return (required && id < TABLE_FIRST_OPTIONAL ? S : 0) |
           (is_safeguard(id, features) ? listed(id, features, false) : 0) |
           listed(id, features, required);
}

unsigned needed_rights_to_erase(const struct script *script, enum table_id id)
{
    /* An erasure reads and deletes what strict commands store. */
    return listed(id, ERASURE, true) |
           (listed(id, event_features(script) & STRICT_COMMANDS, true) &
            (S | D));
}

unsigned needed_rights_to_archive(enum table_id id)
{
    return listed(id, ARCHIVING, true);
}

static table_bits required_tables(uint64_t features)
{
    table_bits tables = 0;

    for (enum table_id id = TABLE_FIRST_OPTIONAL; id < TABLE_COUNT; id++)
        if (rights_of(id, features, true) != 0)
            tables |= TABLE_BIT(id);
    return tables;
}

table_bits needed_rights_tables(const struct application *app,
                                const struct script *script)
{
    return required_tables(features_of(app, script));
}

table_bits needed_rights_keys(const struct declaration *list, size_t count)
{
    const uint64_t features = consumer_features(list, count);
    table_bits tables = TABLES_CORE & ~KEYS_OF_APPENDS;

    /* Skip the tables that only unused kinds of consumer write. */
    for (enum table_id id = 0; id < TABLE_FIRST_OPTIONAL; id++)
        if (rights_of(id, features, true) == S &&
            rights_of(id, KEYED | SAGAS | EFFECTS, true) != S)
            tables &= ~TABLE_BIT(id);
    return tables;
}

struct wants {
    struct application *app;
    struct columns columns;
    struct arena arena;
    struct rights_wanted *items[2]; /* indexed by whether they are required */
    size_t count[2];
};

static void want(struct wants *w, const char *table, unsigned rights,
                 bool required)
{
    if (rights == 0)
        return;
    if (rights != RIGHT_SCHEMA && !columns_has(&w->columns, table, NULL))
        rights |= w->app->settings->schema_create ? RIGHT_CREATE : RIGHT_ABSENT;
    w->items[required] = arena_grow(&w->arena, w->items[required],
                                    w->count[required], sizeof(**w->items));
    w->items[required][w->count[required]++] = (struct rights_wanted){table,
                                                                      rights};
}

static void want_declared(struct wants *w, const struct script *script)
{
    const struct typed_env env = typed_events_env(w->app, script, &w->arena);
    size_t count;
    const struct declaration *list = script_declarations(script, &count);

    /* A table that nobody may create has its own refusal. */
    for (size_t i = 0; i < count; i++)
        if (list[i].kind == DECLARATION_PROJECTION)
            want(w, list[i].table, ALL,
                 w->app->settings->schema_create ||
                     columns_has(&w->columns, list[i].table, NULL));
    for (size_t i = 0; i < env.types->count; i++) {
        const struct event_type *type = &env.types->items[i];

        if (type->layout == NULL || !typed_is_stored(env.types, type))
            continue;
        for (size_t t = 0; t < type->layout->ntables; t++)
            want(w, typed_store_shape(&env, &type->layout->tables[t]).name,
                 S | I | D, false);
    }
}

/* A user who cannot read the consumers learns the other privileges first. */
static uint64_t rename_features(struct application *app,
                                const struct script *script)
{
    size_t count;
    const struct declaration *list = script_declarations(script, &count);
    const char *former;
    struct diag ignored;

    for (size_t i = 0; app->catalog != NULL && i < count; i++)
        if (projection_rename_pending(app, &list[i], &former, &ignored) ==
                STATUS_OK &&
            former != NULL)
            return RENAME | when((db_abilities(app->db) & DB_CAN_SEQUENCE) == 0,
                                 RENAME_COUNTER);
    return 0;
}

/* An operator can archive or erase at any time, and every host then reads these
 * tables. The privileges must therefore be granted beforehand. A host works
 * without the erased events, so only a plan for a named user lists them. */
static table_bits later_reads(bool closes, const char *user)
{
    const table_bits archives = TABLE_BIT(TABLE_CLOSED_STREAMS) |
                                TABLE_BIT(TABLE_ARCHIVES) |
                                TABLE_BIT(TABLE_ARCHIVED_TYPES) |
                                TABLE_BIT(TABLE_ARCHIVED_EVENTS);

    return (closes ? archives : 0) |
           (user != NULL ? TABLE_BIT(TABLE_ERASED_EVENTS) : 0);
}

enum status needed_rights_survey(struct application *app,
                                 const struct script *script, const char *user,
                                 struct needed_rights *found, struct diag *diag)
{
    const struct names *names = &app->settings->names;
    uint64_t features = features_of(app, script);
    struct wants w = {.app = app, .columns = COLUMNS_EMPTY};
    const bool closes = (features & CLOSING) != 0;
    enum status status;

    *found = (struct needed_rights){.tables = required_tables(features)};
    if (db_vouch_holds(app->db))
        return STATUS_OK;
    status = db_begin_read(app->db, diag);
    if (status == STATUS_OK)
        status = columns_read(app->db, &w.columns, diag);
    if (status == STATUS_OK)
        features |= rename_features(app, script);
    db_rollback(app->db);
    found->tables = required_tables(features);
    want(&w, "", RIGHT_SCHEMA, true);
    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);
        /* A user cannot see a table without any privilege on it. */
        const unsigned rights = rights_of(like, features, true) |
                                (is_safeguard(like, features) ? S : 0);
        const unsigned optional = rights_of(like, features, false) |
                                  ((later_reads(closes, user) &
                                    TABLE_BIT(like)) != 0
                                       ? S
                                       : 0);

        if (name == NULL)
            continue;
        want(&w, name, rights, true);
        want(&w, name, optional & ~rights, false);
        if (!columns_has(&w.columns, name, NULL))
            found->absent |= found->tables & TABLE_BIT(like);
    }
    want_declared(&w, script);
    if (status == STATUS_OK)
        status = rights_grants(app->db, user, w.items[true], w.count[true],
                               &found->required, diag);
    if (status == STATUS_OK)
        status = rights_grants(app->db, user, w.items[false], w.count[false],
                               &found->optional, diag);
    arena_free(&w.arena);
    columns_free(&w.columns);
    return status;
}
