/*
 * Mark hold -- tells a lasting hold of a high-water mark from the brief ones
 * that every appending transaction causes.
 */
#ifndef HOST_STORE_TOPIC_MARK_HOLD_H
#define HOST_STORE_TOPIC_MARK_HOLD_H

#include "store/topic/high_water_mark.h"

/**
 * Whether one transaction has held the mark for a second, or the sequence's
 * CACHE holds it. If the server does not show that time, this watches the
 * transaction for up to a second. Call it outside a transaction, and only after
 * high_water_mark_blocker has found a reason.
 */
enum status mark_hold_lasts(struct db *db, const char *topic, bool *lasts,
                            struct diag *diag) MUST_CHECK;

#endif
