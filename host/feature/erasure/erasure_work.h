/*
 * Erasure work -- the state of one erasure transaction, and the helpers that
 * its steps share. The final search reads the state of the last transaction.
 * Only this folder includes it.
 */
#ifndef HOST_FEATURE_ERASURE_ERASURE_WORK_H
#define HOST_FEATURE_ERASURE_ERASURE_WORK_H

#include "feature/erasure/erasure.h"

#define ERASURE_BLIND                                                          \
    "it is the subject's, and may stem from events that are deleted or in "    \
    "a source"

/** A message that the erasure concerns. It may already be erased. */
struct erasure_change {
    struct message before, after;
    /* The script no longer computes the read model's state in `before`. */
    bool guessed;
};

/** The concerned messages of one topic. */
struct erasure_topic {
    struct erasure_topic *next;
    const char *name;
    struct erasure_change *changes; /* in position order */
    size_t count;
};

struct erasure_names {
    const char **items;
    size_t count;
};

/** Whether a link is the subject's alone. An ambiguous key is a number that may
 * also name something unrelated, as 7 names a customer and another's order. */
enum erasure_link { LINK_OWN, LINK_SHARED, LINK_AMBIGUOUS };

struct erasure_ids {
    struct text *items;
    size_t count;
};

struct erasure_work {
    struct application *app;
    const struct erasure_order *order;
    const struct erasure_subject *subject;
    struct erasure_report *report;
    struct erased_values *values;

    struct arena arena;
    struct erasure_request request; /* as stored */
    bool repeats;                   /* an earlier run left nothing to do */
    /* Whether events that no earlier run covered are erased: all of them, or
     * only those that repeat an erased value. */
    bool takes_new, takes_echoes;
    bool takes_caused;  /* or those that unfinished work has emitted since */
    struct map members; /* see feature/erasure/events/erasure_checks.h */

    struct text *types; /* the stored types that may hold the subject's data */
    size_t ntypes;
    struct erasure_topic *topics;
    struct erasure_topic typed; /* the typed events, which have no positions */
    struct erasure_topic followers; /* the other events of its own streams */
    struct map links;  /* the ids, keys and streams of the subject's events */
    struct text *keys; /* the subject, and the keys of its events */
    size_t nkeys;
    struct map adopted; /* the events that take the subject of their stream */
    struct map origins; /* see feature/erasure/copies/erasure_origins.h */
    struct erasure_ids causes, sagas; /* the ids among the origins */

    /* What the final search need not report: the ids of rows, and by
     * projection and key, an index in `judged`. */
    struct map accounted;
    const struct erased_values **judged;
    size_t njudged;
    /* The tables and topics whose other rows stem from other stored events. */
    struct erasure_names explained;
    /* The consumers that may have read personal events which no run can see,
     * because they are deleted or in a source. */
    struct erasure_names blind;
    bool blind_effects; /* one of them is a saga or listener */

    /* The tables that are reported as a whole, and redacted by value. */
    struct erasure_names kept;
    /* The projections and tables that a run with other scripts has covered. */
    struct erasure_names elsewhere;
    struct map unstarted;   /* affected projections that were not subscribed */
    struct text *event_ids; /* of the subject's events, including typed ones */
    size_t nevent_ids;
    bool announces;       /* a new handler has missed subject.Forgotten */
    bool awaits;          /* a SQL projection receives subject.Forgotten */
    int64_t fresh;        /* events that no earlier run covered */
    bool covered;         /* an earlier run has erased some of the events */
    bool changed;         /* a row was written */
    struct buffer copies; /* the new value of request.copies */
};

static inline bool erasure_work_differs(const struct erasure_change *change)
{
    return !text_equal(change->before.payload, change->after.payload) ||
           !text_equal(change->before.metadata, change->after.metadata);
}

/** Whether the type declares personal members under the subject's tag. */
static inline bool erasure_work_erases(const struct erasure_work *work,
                                       const struct event_type *type)
{
    return type->personal != NULL &&
           text_equal(type->personal->subject, work->subject->tag);
}

static inline bool erasure_work_is_number(struct text id)
{
    size_t digits = 0;

    while (digits < id.len && id.data[digits] >= '0' && id.data[digits] <= '9')
        digits++;
    return digits == id.len;
}

void erasure_work_free(struct erasure_work *work);

/** Joins two texts to a key for a map. */
struct text erasure_work_pair(struct arena *arena, struct text first,
                              struct text second);

/** Adds a link, which stays shared once it has been. */
void erasure_work_add_link(struct erasure_work *work, struct text id,
                           enum erasure_link kind);
/** The same for the key of an event. */
void erasure_work_add_key(struct erasure_work *work, struct text key,
                          enum erasure_link kind);
/** Whether an id or key names only the subject, or something of the subject
 * alone. The id of a stream may be paired with its type. */
bool erasure_work_owns(const struct erasure_work *work, struct text id);
/** Also accepts an ambiguous key. That suffices to report a row, but not to
 * change it. */
bool erasure_work_may_own(const struct erasure_work *work, struct text id);

/** Keeps the final search from reporting a row again. */
void erasure_work_account_for(struct erasure_work *work, struct text id);

/** Returns the topic's list, which starts empty. */
struct erasure_topic *erasure_work_topic(struct erasure_work *work,
                                         const char *name);
/** Returns the list of a projection's own topic. */
struct erasure_topic *erasure_work_models(struct erasure_work *work,
                                          const char *projection);
/** Appends a change, whose position must be the highest so far. */
void erasure_work_add(struct erasure_work *work, struct erasure_topic *topic,
                      const struct erasure_change *change);
/** Returns the change at a position, or NULL. */
const struct erasure_change *erasure_work_at(const struct erasure_topic *topic,
                                             int64_t position);

/** Whether the message passes the declaration's filter. */
bool erasure_work_reads(const struct declaration *d,
                        const struct message *message);
/** Gives the message the links that a page read would give it. */
enum status erasure_work_link(struct erasure_work *work,
                              const struct declaration *d,
                              struct message *message,
                              struct diag *diag) MUST_CHECK;

/** Returns the rest of the next line of request.copies that starts with these
 * words, or NULL. */
const char *erasure_work_next_line(const char **lines, const char *words);

/** Adds a line to the new value of request.copies, unless it is there. */
void erasure_work_keep_line(struct erasure_work *work, const char *words,
                            struct text rest);

/** Whether work->types has the type. */
bool erasure_work_lists(const struct erasure_work *work, struct text type);

/** Reports a table whose copies cannot be counted. */
void erasure_work_remaining(struct erasure_work *work, const char *place,
                            const char *table, const char *name,
                            const char *reason);
/** The same for a table in which no erased value was found. */
void erasure_work_advise(struct erasure_work *work, const char *place,
                         const char *table, const char *name,
                         const char *reason);
/** The same for a table that only an operator can check. */
void erasure_work_unclear(struct erasure_work *work, const char *place,
                          const char *table, const char *name,
                          const char *reason);
/** Reports rows that were changed. */
void erasure_work_erased(struct erasure_work *work, const char *place,
                         const char *table, const char *name, int64_t count);
/** Reports an obstacle. Erased values are removed from the reason. */
void erasure_work_obstacle(struct erasure_work *work, const char *place,
                           const char *name, const char *format, ...)
    PRINTF_LIKE(4, 5);

/** Reports the previous version of a side-by-side rebuild. It may have read
 * other events than `d` does. */
enum status erasure_work_report_previous(struct erasure_work *work,
                                         const struct declaration *d,
                                         struct diag *diag) MUST_CHECK;

void erasure_work_add_name(struct erasure_work *work,
                           struct erasure_names *names, struct text name);
/** Ignores case. */
bool erasure_work_has_name(const struct erasure_names *names, const char *name);

/** Returns the declaration of a keyed or SQL projection, or NULL. */
const struct declaration *
erasure_work_projection(const struct erasure_work *work, const char *name);

/** Reads the first column of a statement. `param` may be NULL. */
enum status erasure_work_names(struct erasure_work *work,
                               enum sql_statement statement, const char *param,
                               struct erasure_names *names,
                               struct diag *diag) MUST_CHECK;

/** REFUSED during a side-by-side rebuild. */
enum status erasure_work_check_shadow(struct erasure_work *work,
                                      const struct declaration *d,
                                      struct diag *diag) MUST_CHECK;

/** STOPPED if a stop was requested. */
enum status erasure_work_check_stop(const struct erasure_work *work,
                                    struct diag *diag) MUST_CHECK;

enum status erasure_work_has_table(struct erasure_work *work, const char *table,
                                   bool *exists, struct diag *diag) MUST_CHECK;

/** Returns a statement in which `source` replaces its only table. `source` is a
 * name or a subquery. */
struct db_sql erasure_work_sql(struct erasure_work *work,
                               enum sql_statement statement,
                               const char *source);

/** Copies a column to the work's arena; TEXT_NONE for NULL. */
struct text erasure_work_text(struct erasure_work *work, struct db_rows *row,
                              size_t column);
/** Copies a row of position, id, key, type, revision, payload, metadata and
 * time. */
struct message erasure_work_message(struct erasure_work *work,
                                    struct db_rows *row);

/** The event's causation id, or TEXT_NONE. */
struct text erasure_work_cause(struct arena *arena,
                               const struct message *event);

/** Writes the payloads and metadata that differ to a table of messages. If
 * `only` is not NULL, it selects the messages by their table. */
enum status erasure_work_write(struct erasure_work *work, const char *place,
                               const char *table,
                               const struct erasure_topic *topic,
                               const char *(*only)(const struct erasure_work *,
                                                   const struct message *),
                               struct diag *diag) MUST_CHECK;

/** Queues the update of one text column of a row. */
enum status erasure_work_update(struct erasure_work *work, const char *table,
                                const char *key, struct uuid id,
                                const char *column, struct text value,
                                struct diag *diag) MUST_CHECK;

/** Whether a step of this saga has a `call`. NULL stands for any saga. */
bool erasure_work_has_calls(const struct script *script, const char *saga_type);

#endif
