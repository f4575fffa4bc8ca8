/*
 * Recovery -- how a consumer continues in partitions that it took from an
 * expired instance. A message may have crashed that instance together with its
 * supervisor, so that nobody recorded the attempt
 * (engine/recovery/crash_record.h). Recovery therefore commits a count before
 * it makes an attempt.
 *
 * Most crashes have other causes, so a page is first counted as a whole
 * (engine/recovery/recovery_page.h). A count left by another process reveals
 * a second crash. Messages are then counted and applied one by one.
 *
 * The transaction that applies a message deletes its count. It also counts the
 * next message, if that follows in the same step. No count remains between
 * steps, because another consumer could crash the process then.
 *
 * Recovery ends after the suspect messages: one page after the checkpoint, and
 * the retries that were due (engine/recovery/recovery_retry.h).
 */
#ifndef HOST_ENGINE_RECOVERY_RECOVERY_H
#define HOST_ENGINE_RECOVERY_RECOVERY_H

#include "engine/core/consumer.h"
#include "engine/core/poll.h"

/* Maximum duration of a step that applies messages one by one. */
#define RECOVERY_STEP_US (CLOCK_SECOND / 5)

/** Whether any owned partition is recovering. */
bool recovery_is_on(const struct consumer *consumer);

/** Whether the next page, up to `upto`, is a recovery page. Recovering
 * partitions take turns with the others. */
bool recovery_take_turn(struct consumer *consumer, int64_t upto);

/** Starts recovery in a partition that was taken over. */
void recovery_begin(struct consumer *consumer, int partition);

/** Ends recovery in partitions that have passed their suspect messages or
 * reached the mark. */
void recovery_end_passed(struct consumer *consumer, int64_t mark);

/** Whether any partition of the page is recovering. */
bool recovery_is_of(const struct consumer *consumer, const struct poll *poll);

/** Reads the page of `poll` again, and counts an attempt of the page or of its
 * first message in a separate transaction. *go is false if nothing can be
 * applied, for example after a pause. Statuses as page_apply. */
enum status recovery_begin_page(struct consumer *consumer,
                                const struct poll *poll, bool *go,
                                struct diag *diag) MUST_CHECK;

/** If the last transaction counted the attempt of the next message, reduces the
 * page to that message and sets *go. */
enum status recovery_next(struct consumer *consumer, const struct poll *poll,
                          bool *go, struct diag *diag) MUST_CHECK;

/** The position up to which a page must read undelivered rows. */
int64_t recovery_reads_to(const struct consumer *consumer);

/** At the end of one message's transaction: queues the attempt count of the
 * next message, if that message follows in this step. */
enum status recovery_count_next(struct consumer *consumer,
                                const struct poll *poll,
                                const struct undelivered_recorded *rows,
                                size_t count, struct diag *diag) MUST_CHECK;

/** In the attempt's transaction: queues the deletion of its count, and removes
 * that row from `rows`. A failure is then recorded as usual. */
enum status recovery_undo_count(struct consumer *consumer,
                                struct undelivered_recorded *rows,
                                size_t *count, struct diag *diag) MUST_CHECK;

/** Updates the recovery state after the commit of a page. */
void recovery_passed(struct consumer *consumer, const struct poll *poll,
                     int64_t through);

/** Before a stop or a stall: undoes the count of an attempt that will not be
 * made. A retry's row stays, because it is the only record of the message. */
enum status recovery_end(struct consumer *consumer,
                         struct diag *diag) MUST_CHECK;

/** Call it after any crash. The next acquisitions of aliases leave their parked
 * messages to retries, in which a crash counts as an attempt. */
void recovery_suspect_parked(struct consumer *consumer);

#endif
