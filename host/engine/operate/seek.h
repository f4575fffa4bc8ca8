/*
 * Seek -- moves a stopped consumer to another position of one source. Messages
 * are counted first, without a lock. One transaction then changes everything
 * that depends on the position. The consumer's state does not change.
 */
#ifndef HOST_ENGINE_OPERATE_SEEK_H
#define HOST_ENGINE_OPERATE_SEEK_H

#include "engine/operate/operate.h"
#include "store/topic/event_page.h"

/** All pointers are borrowed. */
struct seek_order {
    struct consumer_name name;
    const struct topics *topics;
    const char *source;
    struct event_filter filter; /* the messages that the consumer handles */
    int partitions;
    bool own_key;     /* a message may belong to any partition */
    bool applies_all; /* the consumer must skip no message */
    int64_t position; /* the consumer continues after it */
    bool new_ids;     /* also if no restore has halted the consumer */
    bool dry_run;
    const struct log *log;
};

struct seek_result {
    bool changed;
    enum consumer_state state;
    enum halt_reason reason;
    int64_t before;      /* the highest checkpoint */
    int64_t skipped;     /* unread messages up to the position */
    int64_t repeated;    /* messages at the positions that are read again */
    int64_t undelivered; /* messages whose undelivered rows are deleted */
    bool incomplete;     /* the consumer is marked as incomplete */
    bool new_ids;        /* see engine/rows/renewed_ids.h */
};

/** REFUSED if the consumer or the position does not allow it. On failure
 * nothing has changed, except that after LOST the change may have committed. */
enum status seek_run(const struct operate_env *env,
                     const struct seek_order *order, struct seek_result *result,
                     struct diag *diag) MUST_CHECK;

#endif
