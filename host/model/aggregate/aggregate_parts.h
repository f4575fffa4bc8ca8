/*
 * Aggregate parts -- the state of a dispatch, private to the files that
 * implement model/aggregate/aggregate.h.
 */
#ifndef HOST_MODEL_AGGREGATE_AGGREGATE_PARTS_H
#define HOST_MODEL_AGGREGATE_AGGREGATE_PARTS_H

#include "base/buffer.h"
#include "model/aggregate/aggregate.h"
#include "model/aggregate/snapshot.h"

#define AGGREGATE_SLOT 0 /* one aggregate at a time */

struct aggregates {
    struct aggregates_options options;
    struct snapshots *snapshots;
    struct arena arena; /* reset for each dispatch */
    struct arena page;  /* reset for each page of a stream */
    struct buffer json;
    int64_t now_us;       /* time of all dispatches since the last reset */
    struct tag *new_tags; /* of the events that decisions have returned */
    size_t nnew_tags;
    /* By declaration and command: how many calls in a row began a stream. */
    int64_t **creations;
    bool lost; /* for a race whose caller does not ask */
};

/** Makes an erasure wait for this transaction. A command that has loaded the
 * old events could otherwise store a snapshot of them afterwards. */
enum status aggregates_hold_erasures(struct aggregates *aggregates,
                                     struct db *db,
                                     struct diag *diag) MUST_CHECK;

/* The state of a running command. */
struct dispatch {
    struct aggregates *aggregates;
    struct db *db;
    const struct declaration *declaration;
    const struct aggregate_command *command;
    struct uuid id;
    int64_t now_us;
    int64_t last;    /* sequence number of the stream's last event, -1: none */
    bool closed;     /* that event is stream.Closed */
    bool was_closed; /* `closed` before the command's events */
    bool assumed;    /* the stream was not read, but assumed to be empty */
    bool needs_stored; /* the preloaded events do not suffice, so the result is
                          void */
    bool has_gap;      /* events are missing, so the state is not valid */
    struct snapshot snapshot; /* to be written, if `found` */
    bool outdated; /* loaded from a snapshot written by different code */
    struct tag_selection *selection; /* only for a decision */
    bool needs_locks; /* a new event has a tag that the query lacks */
    struct handler_decision decision;
    struct aggregate_outcome *outcome;
    struct failure *failure;
};

/**
 * aggregate_load.c: loads the aggregate's state into the slot and sets d->last.
 */
enum status aggregate_load(struct dispatch *d, struct diag *diag) MUST_CHECK;

/**
 * Takes a snapshot if enough events were loaded. Call it before the command
 * runs, so that the snapshot has none of the command's changes.
 */
enum status aggregate_take_snapshot(struct dispatch *d) MUST_CHECK;

/**
 * Queues the snapshot. Call it after the append, because a refused append
 * identifies a concurrent writer and a refused snapshot does not.
 */
enum status aggregate_keep_snapshot(struct dispatch *d,
                                    struct diag *diag) MUST_CHECK;

struct snapshot_of aggregate_snapshot_of(const struct declaration *declaration,
                                         struct text id);

/** The position of a preloaded event that is not stored yet. */
#define AGGREGATE_UNSTORED INT64_C(-1)

/** Fills the slot with the initial state. */
enum status aggregate_restart(struct dispatch *d) MUST_CHECK;

/** The command's arguments as JSON. */
struct text aggregate_args(const struct dispatch *d);

/** Whether the event goes to the command's own stream. */
bool aggregate_owns(const struct dispatch *d, const struct append_event *event);

/** Whether the append checks the end of the command's own stream. */
bool aggregate_has_own_event(const struct dispatch *d);

/** Folds one event into the slot. */
enum status aggregate_apply(struct dispatch *d,
                            const struct message *message) MUST_CHECK;

/** Whether the stream has grown since it was loaded. */
enum status aggregate_moved(struct dispatch *d, bool *moved,
                            struct diag *diag) MUST_CHECK;

/**
 * The placeholder message for a command, and the handler call for that message
 * or for an event.
 */
struct message aggregate_command_message(const struct dispatch *d);
struct handler_call aggregate_call_of(const struct dispatch *d,
                                      const struct message *message);

/** aggregate_tags.c: the part of aggregates_preload for decisions. */
enum status aggregate_tags_preload(struct aggregates *a, struct db *db,
                                   struct aggregate_command **commands,
                                   size_t count, struct diag *diag) MUST_CHECK;

/** Like aggregate_load, for a decision. Its tags stay locked. */
enum status aggregate_tags_load(struct dispatch *d,
                                struct diag *diag) MUST_CHECK;

/** Gives a decision's new event its default stream, and notes its tags. */
enum status aggregate_tags_place(struct dispatch *d, struct append_event *event,
                                 const struct message *message) MUST_CHECK;

/** Whether preloaded decisions have already locked every tag of their events.
 */
bool aggregate_tags_are_locked(struct dispatch **all, size_t count);

/** Whether a decision has locked the position counter. */
bool aggregate_tags_hold_counter(const struct dispatch *d);

/** Call it after the append; see event_tags_decided. */
enum status aggregate_tags_decided(struct dispatch **all, size_t count,
                                   struct diag *diag) MUST_CHECK;

/**
 * aggregate_result.c: looks up a stored result by the command's id, and fills
 * the outcome from it.
 */
enum status aggregate_result_find(struct dispatch *d, bool *done,
                                  struct diag *diag) MUST_CHECK;

/** Queues the outcomes of the commands that have an id. */
enum status aggregate_result_keep(struct dispatch **all, size_t count,
                                  struct diag *diag) MUST_CHECK;

#endif
