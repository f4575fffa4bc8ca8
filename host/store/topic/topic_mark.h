/*
 * Topic mark -- reads the mark of any topic, whether it is stored in the host's
 * database (store/topic/high_water_mark.h) or belongs to an external topic.
 */
#ifndef HOST_STORE_TOPIC_TOPIC_MARK_H
#define HOST_STORE_TOPIC_TOPIC_MARK_H

#include "store/topic/high_water_mark.h"
#include "store/topic/topic.h"

/** As high_water_mark_read. */
enum status topic_mark_read(const struct topics *topics, struct db *db,
                            const char *topic, struct high_water_mark *mark,
                            struct diag *diag) MUST_CHECK;

/** As high_water_mark_poll. */
enum status topic_mark_poll(const struct topics *topics, struct db *db,
                            const char *topic, int64_t *upto,
                            struct diag *diag) MUST_CHECK;

#endif
