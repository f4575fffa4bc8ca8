/*
 * Rebuild key -- rebuilds one read model of a consumer. The other read models
 * are unchanged, and the consumer keeps running.
 */
#ifndef HOST_CONSUMER_RUN_REBUILD_KEY_H
#define HOST_CONSUMER_RUN_REBUILD_KEY_H

#include "consumer/core/consumer.h"

/**
 * Rebuilds the read model of one key up to the checkpoint of its partition, in
 * one transaction, and deletes the key's undelivered messages. *applied is the
 * number of messages applied. FAILED: a handler failed, *failure gives the
 * reason, and nothing has changed. REFUSED: the key cannot be rebuilt now.
 */
enum status rebuild_key(struct consumer *consumer, struct text key,
                        int64_t *applied, struct failure *failure,
                        struct diag *diag) MUST_CHECK;

#endif
