/*
 * Declaration -- what a script declares, in C. Built by
 * script/declare/declare.c from the checked Lua table; immutable and owned by
 * the script until it closes.
 */
#ifndef HOST_MODEL_DECLARATION_H
#define HOST_MODEL_DECLARATION_H

#include "base/text.h"
#include "driver/db/shape.h"
#include "engine/rows/fingerprint.h"
#include "engine/rows/policy.h"
#include "store/schema/query_table.h"
#include "store/topic/message.h"

#include <stdbool.h>
#include <stdint.h>

enum declaration_kind {
    DECLARATION_PROJECTION,     /* keyed: state per key in a query table */
    DECLARATION_SQL_PROJECTION, /* writes its own tables through ctx */
    DECLARATION_AGGREGATE,      /* handles commands; not a consumer */
    DECLARATION_LISTENER,       /* causes effects, once per message */
    DECLARATION_SAGA,           /* a listener with state per process */
    DECLARATION_ROUTE,          /* forwards messages to a publisher */
};

/** What happens to an event that neither starts a saga nor finds one. */
enum saga_unknown {
    SAGA_UNKNOWN_IGNORE,
    SAGA_UNKNOWN_DEAD_LETTER,
    SAGA_UNKNOWN_ERROR, /* fail the attempt; the saga may start later */
};

/**
 * Type of a declared field, which determines its column and its valid values.
 */
enum field_type {
    FIELD_TEXT,
    FIELD_INTEGER,
    FIELD_DOUBLE,
    FIELD_DECIMAL,
    FIELD_BOOLEAN,
    FIELD_DATE,
    FIELD_TIME,
    FIELD_TIMESTAMP,
    FIELD_UUID,
    FIELD_ENUM,
    FIELD_BYTES,
    /* The following types occur only in payloads and have no column type. */
    FIELD_LIST,
    FIELD_SET,
    FIELD_RECORD,
};

struct declaration_field {
    const char *name;
    enum field_type type;
    int precision, scale;
    int max;           /* TEXT: most characters, or 0; not in the fingerprint */
    bool extra_fields; /* RECORD: undeclared members are allowed */
    bool unique;
    bool unindexed;            /* index = false; not in the fingerprint */
    bool optional;             /* may be nil or null in the state */
    const char *const *values; /* ENUM: allowed values, NULL-terminated */
    /* LIST, SET: the one item type; RECORD: its fields, sorted by name */
    const struct declaration_field *inner;
    size_t ninner;
};

enum delivery_mode { DELIVERY_LOG, DELIVERY_SYNC, DELIVERY_DEFERRED };

/** How a listener receives its events. A numeric setting of 0 means unset. */
struct delivery_rule {
    enum delivery_mode mode;
    bool ordered;
    int concurrency;
    int key_concurrency;
    int batch;           /* the most jobs in one transaction */
    int priority;        /* a worker serves a lower number first */
    bool throttles;      /* status 429 snoozes the job and slows the listener */
    bool on_failed;      /* has an on_failed function */
    int64_t interval_us; /* minimum time between two handler starts */
    int64_t max_age_us;
    const struct text *former; /* former names, from renamed_from */
    size_t nformer;
    /* The saga and step whose `call` the listener runs, or NULL. Such a
     * listener handles no event type. */
    const char *saga, *step;
};

#define DECLARATION_ASSOCIATION_VALUE_MAX 200

/** A second id by which events find a saga. */
struct declaration_association {
    struct text name, stored_as;
    struct text prefix; /* a value's alias is this text and the value */
    const struct text *types;
    size_t ntypes;
    bool ignores_unknown; /* unknown = "ignore" */
};

struct event_filter;   /* store/topic/event_page.h */
struct publisher;      /* model/publisher.h */
struct saga_step_rule; /* model/saga/saga_steps.h */

struct declaration {
    enum declaration_kind kind;
    const char *name; /* "account-summary": the consumer's name */
    const char *file; /* handlers/accounts.lua, relative to the app */
    int line;
    const char *source;         /* topic: "event-store" */
    const char *const *sources; /* as declared, NULL-terminated */
    size_t nsources;
    const struct declaration *per_source; /* see declaration_source */
    int64_t revision;
    /* message filter: the types that have a handler, and any aggregate types */
    const struct text *types;
    size_t ntypes;
    /* Stored event types to read: `types` first, then the types that may split
     * into one of `types` (model/event_types.h). */
    const struct text *stored;
    size_t nstored;
    const struct text *aggregates;
    size_t naggregates;
    bool passes_gaps;        /* on_missing_history = "continue" */
    bool single_owner;       /* distribution = "single-owner" */
    bool rebuild_on_change;  /* on_change = "rebuild" */
    bool side_by_side;       /* on_change = "side-by-side" */
    bool follows_code;       /* is_replayable, and has no on_change */
    bool own_key;            /* a key function replaces the message's key */
    const char *first_field; /* the member of moontide.by_first, or NULL */
    bool retracts;           /* handles READ_MODEL_RETRACTED */
    bool applies_all;        /* undoes states, so it must skip no message */
    bool beside_personal;    /* some event type declares personal members */
    bool beside_closing;     /* some aggregate declares `closes` */
    /* Failure policy; the configuration supplies the settings that the
     * declaration omits. */
    struct failure_policy policy;
    const struct text *renamed_from; /* former names of a consumer */
    size_t nrenamed_from;
    bool denies_moves; /* renamed_from = false */
    /* keyed projections */
    const char *table;      /* query table */
    const char *live_table; /* only in a shadow: the table it will replace */
    const struct declaration_field *fields;
    size_t nfields;
    bool topic;        /* topic = true: write the topic even without a reader */
    bool every_change; /* changes = "every" */
    /* SQL projections */
    const char *tables_file; /* path of the DDL for this dialect, or NULL */
    struct text tables_sql;  /* content of tables_file */
    /* The tables that tables_sql creates, without and with a schema. */
    const char *const *tables, *const *qualified_tables;
    size_t ntables, nqualified_tables;
    const char *suffix; /* only in a shadow: ends its tables' names */
    bool resettable;    /* has a reset function */
    /* Fields for aggregates. Their `types` are the event types that `apply`
     * handles. */
    const struct text *commands; /* sorted */
    size_t ncommands;
    const struct text *internal; /* the commands that HTTP does not offer */
    size_t ninternal;
    /* the arguments of each command, as a record; the record's name is NULL if
     * the command declares no arguments */
    const struct declaration_field *arguments;
    int64_t snapshot_every; /* events between two snapshots; 0: none */
    int snapshot_version;
    /* With snapshots: a hex digest of all that `initial` and `apply` read. A
     * projection has one too, which is in no fingerprint. */
    const char *state_reach;
    bool closes; /* its streams can be closed */
    /* moontide.decision: reads events by tag, and has one command */
    bool by_tags;
    /* listeners */
    struct delivery_rule delivery;
    bool starts_now;      /* start = "now": skips earlier messages */
    bool states_rebuild;  /* the script has `on_rebuild` */
    bool ignores_rebuilt; /* on_rebuild = "ignore" */
    bool states_start;    /* a saga's script has `start` */
    /* Fields for sagas. Their key function is `id`; `starts_now` also
     * applies. */
    const bool *starts; /* per type: whether it starts a saga */
    enum saga_unknown unknown;
    bool restarts;       /* a start event replaces a completed instance */
    bool reports_starts; /* otherwise: whether ignoring it may be a mistake */
    const struct text *deadlines; /* sorted names of the deadline handlers */
    size_t ndeadlines;
    const struct saga_step_rule *steps; /* of an orchestrated saga */
    size_t nsteps;
    const struct declaration_association *associations;
    size_t nassociations;
    /* the newest revision of the state, and the lowest that can be upcast */
    int state_revision, state_oldest;
    bool reports_end;           /* has an on_end function */
    const struct text *cancels; /* types that cancel a saga with steps */
    size_t ncancels;
    /* routes: if `types` is empty, every type is forwarded */
    const struct publisher *publisher;
    bool maps;                      /* has a map function */
    struct fingerprint fingerprint; /* projections only */
    char version[DIGEST_LEN + 1];   /* see fingerprint_version */
    /* Projections: what the code part digests; see
     * lua/moontide/declare_code.lua. */
    const struct text *code;
    size_t ncode;
    /* A keyed projection that reads no other program's table. By default, it is
     * rebuilt side by side. */
    bool is_replayable;
    /* Digest of all that the key function can read, or "". It is in no
     * fingerprint; see app/deploy/facts/manifest.h. */
    const char *key_reach;
    /* The same without the names of locals, or "" if the key is no function of
     * the scripts. */
    const char *key_logic;
    /* Listeners and sagas: a digest of all that their functions can read. */
    const char *logic;
    /* The key function reads only its message. Other keys therefore need a new
     * text or upcast step, which a deployment notices. */
    bool stable_key;
    /* Index in the script's list; identifies the declaration in handler
     * calls. */
    size_t index;
};

/** Returns the variant of the declaration whose `source` is sources[index]. */
static inline const struct declaration *
declaration_source(const struct declaration *declaration, size_t index)
{
    return declaration->nsources > 1 ? &declaration->per_source[index]
                                     : declaration;
}

/** The handler for "*" receives every type that has no handler of its own. */
#define DECLARATION_ANY_TYPE TEXT_LITERAL("*")

/** Whether the declaration reads stored messages of this type. */
bool declaration_reads(const struct declaration *declaration, struct text type);

/** The number of `stored` types to put in an event filter; 0 if the declaration
 * reads every type. */
size_t declaration_filter_count(const struct declaration *declaration);

/** The filter that reads the declaration's messages from its `source`, with
 * everything that its key function and handlers need. */
struct event_filter declaration_filter(const struct declaration *declaration);

/** Returns the declaration of its event store source, or NULL. */
const struct declaration *declaration_of_store(const struct declaration *d);

/** Returns the query table if each of its rows is derived from one stream of
 * the event store, and otherwise NULL. */
const char *declaration_stream_table(const struct declaration *d);

/** Whether a handler for "*" must not receive this type. An application
 * that does not use the feature may have its own type of that name. */
static inline bool declaration_must_name(const struct declaration *d,
                                         struct text type)
{
    return (d->beside_personal &&
            text_equal(type, TEXT_LITERAL(MESSAGE_FORGOTTEN))) ||
           (d->beside_closing &&
            text_equal(type, TEXT_LITERAL(MESSAGE_CLOSED)));
}

/** The policy that applies if `wanted` is chosen. With `applies_all`, a failure
 * must block its key. */
enum error_policy
declaration_error_policy(const struct declaration *declaration,
                         enum error_policy wanted);

/** The kind's name in messages: "projection", "sql_projection", "listener" or
 * "saga". */
const char *declaration_kind_word(enum declaration_kind kind);

/** The consumer type that the declaration runs as
 * (engine/rows/registry.h). */
const char *declaration_consumer_type(const struct declaration *declaration);

/** Whether the declaration is a projection: its fingerprint is checked and its
 * data can be rebuilt. */
static inline bool
declaration_is_projection(const struct declaration *declaration)
{
    return declaration->kind == DECLARATION_PROJECTION ||
           declaration->kind == DECLARATION_SQL_PROJECTION;
}

/** Returns the setting's name: "ignore", "dead_letter" or "error". */
const char *declaration_unknown_word(enum saga_unknown unknown);

/** Returns the type's name in moontide.types, such as "text" or "integer". */
const char *declaration_field_word(enum field_type type);

/** The column kind a field is stored in. */
enum db_kind declaration_field_kind(enum field_type type);

#endif
