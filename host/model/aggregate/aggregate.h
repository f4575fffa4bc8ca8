/*
 * Aggregate -- runs commands in the caller's transaction. It loads an aggregate
 * from its latest snapshot and later events, calls the declared command, and
 * appends the resulting events. A decision (declaration.by_tags) runs in the
 * same way, but loads the events that its query selects.
 *
 * This module never begins, commits or rolls back. `moontide command` gives a
 * command its own transaction (app/command/command_run.c). Listeners and sagas
 * call aggregate_dispatch in theirs.
 */
#ifndef HOST_MODEL_AGGREGATE_AGGREGATE_H
#define HOST_MODEL_AGGREGATE_AGGREGATE_H

#include "base/clock.h"
#include "base/log.h"
#include "base/telemetry/telemetry.h"
#include "model/event_types.h"
#include "model/handler.h"
#include "store/schema/names.h"
#include "store/topic/events/event_stream.h"

struct snapshot;      /* model/aggregate/snapshot.h */
struct tag_selection; /* model/tags/tag_selection.h */
struct aggregates;    /* model/aggregate/aggregate.c */

/** All pointers are borrowed and must outlive the struct aggregates. */
struct aggregates_options {
    const struct declaration *declarations; /* aggregates and decisions */
    size_t count;
    const struct event_types *types;
    struct handler handler;
    const char *application, *release; /* the digest of these scripts */
    const char *dialect;
    const struct names *names;
    struct event_store *store;
    struct uuid_source *ids;
    const struct clock *clock;
    const struct log *log;
    struct telemetry telemetry;
    int64_t payload_limit;   /* bytes, limits.payload */
    bool strict;             /* see command_digest.h */
    bool erasable;           /* some event type has personal members */
    struct effects *effects; /* NULL unless handlers send the commands */
};

enum status aggregates_open(const struct aggregates_options *options,
                            struct aggregates **aggregates,
                            struct diag *diag) MUST_CHECK;
void aggregates_close(struct aggregates *aggregates); /* NULL is allowed */

/** Finds an aggregate by name. USAGE, suggesting the nearest name, if none. */
enum status aggregate_find(const struct declaration *declarations, size_t count,
                           struct text name,
                           const struct declaration **declaration,
                           struct diag *diag) MUST_CHECK;

/** USAGE, suggesting the nearest name, if the aggregate lacks the command. */
enum status aggregate_has_command(const struct declaration *declaration,
                                  struct text name, bool from_http,
                                  struct diag *diag) MUST_CHECK;

/** INVALID unless `id` is a valid aggregate id. */
enum status aggregate_check_id(struct text id, struct diag *diag) MUST_CHECK;

/** A command to run. Borrowed for the call. */
struct aggregate_command {
    struct text aggregate; /* type: the declaration's name */
    struct text id;        /* aggregate id; 1 to 255 characters */
    struct text name;      /* command name */
    struct text args;      /* JSON; if .data is NULL, {} is used */
    struct text metadata;  /* a JSON object; .data is NULL if absent */
    /** A command with an id runs only once; see command_results.h. A command
     * without an id is given a unique one. */
    bool has_command_id;
    struct uuid command_id;
    bool has_cause; /* `cause` is the message being handled */
    struct uuid cause;
    /* In a handler: an id that a repetition of the call has too; see
     * model/cause.h. */
    bool has_origin;
    struct uuid origin;
    bool fresh_id; /* command_id is known to have no result */
    const struct event_stream *preloaded; /* NULL if not preloaded */
    const struct snapshot
        *snapshot;   /* with which `preloaded` begins, or NULL */
    bool lacks_twin; /* its id has no stream in the other case; see uuid_twin */
    bool by_tags;    /* the command is for a decision */
    struct tag_selection *selection; /* NULL if not preloaded */
    bool retried;                    /* a decision then excludes all others */
    bool from_http;                  /* internal commands are refused */
    /* The tables of typed events may be missing. If the command returns such an
     * event, it is neither buffered nor written by aggregate_dispatch. */
    bool unprepared;
    const struct unit *charged; /* see struct handler_call */
    bool has_expected;
    int64_t expected; /* expected last sequence number; -1: no events */
};

/** Returns the command that runs a decision, without arguments. */
struct aggregate_command aggregate_decision(struct text name);

/** Like aggregate_find, but finds a decision if the command is for one. */
enum status aggregate_find_for(const struct declaration *declarations,
                               size_t count,
                               const struct aggregate_command *command,
                               const struct declaration **declaration,
                               struct diag *diag) MUST_CHECK;

/** An event that a command produced. */
struct aggregate_event {
    struct uuid id;
    struct text aggregate_type, aggregate_id;
    struct text type;
    int revision;
    struct text payload;  /* JSON */
    struct text metadata; /* JSON; .data is NULL if absent */
    int64_t occurred_at;
    int64_t sequence;
    int64_t position;
};

/** A command's result. Its data lives until the next dispatch. */
struct aggregate_outcome {
    struct uuid command_id;
    bool repeated; /* the command ran before; nothing was written */
    bool rejected;
    bool invalid; /* FAILED because the arguments are invalid */
    bool closed; /* REFUSED because the stream is closed; nothing was written */
    struct text reason;  /* rejected: readable text */
    struct text details; /* if rejected: JSON; .data is NULL if absent */
    const struct aggregate_event *events;
    size_t nevents;
    /* The caller emits these after the write; see model/effect/command_emit.h.
     * A repeated command has none. */
    const struct append_event *typed;
    size_t ntyped;
    bool synchronous; /* one of them has a synchronous listener */
    int64_t version;  /* last sequence number of the stream; -1: no events */
    int64_t loaded;   /* number of events read; not set if `repeated` */
    int64_t snapshot; /* sequence number of the snapshot used; -1: none */
};

/** Whether the command is `unprepared`, and has returned a typed event. */
bool aggregate_needs_tables(const struct aggregate_command *command,
                            const struct aggregate_outcome *outcome);

/**
 * Runs one command in the caller's transaction.
 *
 * OK: *outcome is accepted or rejected, and the queue has been sent. FAILED: a
 * script error, in *failure. CONFLICT: another writer was faster; repeat the
 * transaction. REFUSED: the id belongs to another command. INVALID: a field is
 * invalid. USAGE: no such aggregate or command. After any failure, the caller
 * must roll back at least to before the call.
 */
enum status aggregate_dispatch(struct aggregates *aggregates, struct db *db,
                               const struct aggregate_command *command,
                               struct aggregate_outcome *outcome,
                               struct failure *failure,
                               struct diag *diag) MUST_CHECK;

/* aggregate_decide and aggregate_write are the two halves of
 * aggregate_dispatch, for commands that share a transaction. Dispatches and
 * outcomes live until aggregates_reset. */
struct dispatch;

/** The declaration that the command names, or NULL. */
const struct declaration *
aggregates_find(const struct aggregates *aggregates,
                const struct aggregate_command *command);

/** Queues the query that sets `fresh_id`; send it before aggregate_decide. All
 * commands must have ids. Also locks and selects the events of decisions, which
 * need a transaction that lasts until aggregate_write. */
enum status aggregates_preload(struct aggregates *aggregates, struct db *db,
                               struct aggregate_command **commands,
                               size_t count, struct diag *diag) MUST_CHECK;
/** Whether a decision since the last reset has returned an event that this
 * preloaded decision may have to see. It must then wait for the next reset. */
bool aggregates_invalidate(const struct aggregates *aggregates,
                           const struct aggregate_command *command);
/** Call before aggregates_preload and aggregate_decide. It begins the
 * transaction if the command needs locks while it reads: a decision excludes
 * other writers, and any command delays erasures. The caller ends it, even
 * after a failure. */
enum status aggregates_begin(struct aggregates *aggregates, struct db *db,
                             const struct aggregate_command *command,
                             struct diag *diag) MUST_CHECK;

/** Loads the aggregate and runs the command, without writing. Only a decision
 * needs a transaction. Also returns REFUSED if `expected` is wrong. */
enum status aggregate_decide(struct aggregates *aggregates, struct db *db,
                             const struct aggregate_command *command,
                             struct aggregate_outcome *outcome,
                             struct failure *failure,
                             struct dispatch **dispatch,
                             struct diag *diag) MUST_CHECK;
/** Writes decisions, which must not be `repeated`. Those of one aggregate must
 * follow from each other. A failure is attributed to a command only if `count`
 * is 1. */
enum status aggregate_write(struct dispatch **dispatches, size_t count,
                            struct diag *diag) MUST_CHECK;
/**
 * Like aggregate_write, but the writes may wait in the connection's queue; see
 * store/topic/events/append_queue.h. If another writer was faster, the call
 * that sends them returns CONFLICT and sets *lost. `lost` may be NULL.
 *
 * The outcomes are complete, except that a position may be -1. With
 * `positions`, sending the queue sets it; send or drop the queue before
 * aggregates_reset.
 */
enum status aggregate_write_queue(struct dispatch **dispatches, size_t count,
                                  bool positions, bool *lost,
                                  struct diag *diag) MUST_CHECK;
void aggregates_reset(struct aggregates *aggregates);
/** Like aggregates_reset, but gives the caller the memory of the outcomes, so
 * that they outlive further commands. */
struct arena aggregates_detach(struct aggregates *aggregates);

#endif
