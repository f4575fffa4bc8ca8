/*
 * Dispatch buffer -- the commands of one transaction, decided on streams that
 * were read together, and appended together. Each command sees the events of
 * the earlier ones, so the results equal those of aggregate_dispatch.
 *
 * The buffer shares the memory of its `struct aggregates`. Write and clear it
 * before any other use of that, and before any statement that could read or
 * append events.
 */
#ifndef HOST_MODEL_AGGREGATE_DISPATCH_BUFFER_H
#define HOST_MODEL_AGGREGATE_DISPATCH_BUFFER_H

#include "base/map.h"
#include "model/aggregate/aggregate.h"
#include "model/aggregate/contention.h"
#include "model/aggregate/second_streams.h"

struct buffered_stream;
struct buffered_command;

/** Starts as zero. The owner may set the guess of `seconds`; the rest is
 * private. */
struct dispatch_buffer {
    struct map places; /* type and id -> index in `streams` */
    struct buffered_stream **streams;
    size_t nstreams;
    struct map ids; /* command id -> whether it is unused */
    struct buffered_command *commands;
    size_t count, written;
    bool active; /* it uses the memory of the aggregates */
    struct second_streams seconds;
    struct contention contention;
    bool in_batch;             /* it serves a consumer */
    bool lockless, dispatches; /* of the transaction */
};

void dispatch_buffer_free(struct dispatch_buffer *buffer);

/** Forgets all that was read, and any unwritten commands. */
void dispatch_buffer_clear(struct dispatch_buffer *buffer);

/** Call it for each transaction. `lockless`: its handlers may wait for a
 * service, so no other transaction must wait for its turn. */
void dispatch_buffer_begin(struct dispatch_buffer *buffer, bool lockless);

/** Call it before reading for a command that must follow unsent row writes. The
 * transaction then takes no turn that would lock the position counter first. */
void dispatch_buffer_follow_rows(struct dispatch_buffer *buffer,
                                 const struct db *db);

/** Call these around an aggregate_dispatch that bypasses the buffer. */
enum status dispatch_buffer_lock(struct dispatch_buffer *buffer,
                                 struct aggregates *aggregates, struct db *db,
                                 struct diag *diag) MUST_CHECK;
void dispatch_buffer_note(struct dispatch_buffer *buffer,
                          const struct aggregate_command *command,
                          const struct aggregate_outcome *outcome,
                          enum status status, const struct diag *diag);

/** Sets whether it may take a further command of this aggregate. It takes none
 * if a user's trigger or foreign key could notice a late append. Statuses as
 * db_query. */
enum status dispatch_buffer_admits(const struct dispatch_buffer *buffer,
                                   const struct aggregates *aggregates,
                                   struct db *db,
                                   const struct declaration *declaration,
                                   bool *admits, struct diag *diag) MUST_CHECK;

bool dispatch_buffer_has_stream(const struct dispatch_buffer *buffer,
                                const struct declaration *declaration,
                                struct text id);
/** Reads distinct streams that it does not have, and adds their size to *bytes.
 * It may leave some out. */
enum status dispatch_buffer_read_streams(struct dispatch_buffer *buffer,
                                         struct aggregates *aggregates,
                                         struct db *db,
                                         const struct declaration *declaration,
                                         const struct text *ids, size_t count,
                                         size_t *bytes,
                                         struct diag *diag) MUST_CHECK;
/** Whether the command has begun enough streams for dispatch_buffer_assume. */
bool dispatch_buffer_trusts(const struct dispatch_buffer *buffer,
                            const struct aggregates *aggregates,
                            const struct aggregate_command *command);
/** For a stream that it does not have: takes it to be empty without a read,
 * unless a recent transaction has conflicted. A wrong assumption repeats the
 * transaction, so its handlers must have no effect outside the database. */
enum status dispatch_buffer_assume(struct dispatch_buffer *buffer,
                                   struct aggregates *aggregates, struct db *db,
                                   const struct declaration *declaration,
                                   const struct aggregate_command *command,
                                   bool *assumed, struct diag *diag) MUST_CHECK;
/** For a stream that it has: returns the size that was read, or 0 if this
 * function has already been called for the stream. */
size_t dispatch_buffer_use(struct dispatch_buffer *buffer,
                           const struct declaration *declaration,
                           struct text id);

/** These find and read command ids, which are UUIDs in lower case. */
bool dispatch_buffer_has_id(const struct dispatch_buffer *buffer,
                            struct text id);
enum status dispatch_buffer_read_ids(struct dispatch_buffer *buffer,
                                     struct aggregates *aggregates,
                                     struct db *db, const struct text *ids,
                                     size_t count,
                                     struct diag *diag) MUST_CHECK;

/**
 * Like aggregate_dispatch, for a command whose stream and id were read. The
 * outcome has no events. *taken is false if the command needs
 * aggregate_dispatch instead. Nothing has happened then, and a failure is that
 * of a read.
 */
enum status dispatch_buffer_add(struct dispatch_buffer *buffer,
                                struct aggregates *aggregates, struct db *db,
                                const struct declaration *declaration,
                                const struct aggregate_command *command,
                                struct aggregate_outcome *outcome, bool *taken,
                                struct failure *failure,
                                struct diag *diag) MUST_CHECK;

/** Gives *outcome the events of the command that was taken last. A position or
 * sequence number is negative if only the append assigns it. */
void dispatch_buffer_preview(struct dispatch_buffer *buffer,
                             struct aggregate_outcome *outcome);

/** For a caller that has used aggregates_begin and aggregates_preload, and will
 * call aggregate_write itself: reads the streams of the commands. */
enum status dispatch_buffer_preload(struct dispatch_buffer *buffer,
                                    struct aggregates *aggregates,
                                    struct db *db,
                                    struct aggregate_command *const *commands,
                                    size_t count, struct diag *diag) MUST_CHECK;
/** Returns the command that was taken last. Its write will complete *outcome.
 */
struct dispatch *dispatch_buffer_last(struct dispatch_buffer *buffer,
                                      struct aggregate_outcome *outcome);

/** The stream of the last command was read for that command, not ahead of it.
 * A result without events then needs no check of the stream's end. */
void dispatch_buffer_note_current(struct dispatch_buffer *buffer);

/** Cancels the unwritten commands after the first `count`. They still count,
 * because the write checks their streams. */
void dispatch_buffer_undo(struct dispatch_buffer *buffer, size_t count);

/** Writes the first `count` commands, and sets *appended if one has events.
 * If a stream has changed since it was read, this call or the one that sends
 * the queue returns CONFLICT. No failure is attributed to a command. A stream
 * is checked only once, so clear the buffer before adding more commands. */
enum status dispatch_buffer_write(struct dispatch_buffer *buffer, size_t count,
                                  bool *appended, struct diag *diag) MUST_CHECK;

#endif
