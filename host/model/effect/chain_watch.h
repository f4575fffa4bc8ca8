/*
 * Chain watch -- selects the events whose chain of causes is worth measuring.
 *
 * Events carry no hop count, and a chain may cross hosts. Each worker therefore
 * counts the rounds in which a correlation id caused further events. A high
 * count only makes a suspect; the stored causation ids decide.
 */
#ifndef HOST_MODEL_EFFECT_CHAIN_WATCH_H
#define HOST_MODEL_EFFECT_CHAIN_WATCH_H

#include "base/buffer.h"
#include "store/topic/message.h"

#define CHAIN_HOPS 300

struct chain_watch;

struct chain_suspect {
    struct uuid id;
    struct buffer consumer, type;
};

struct chain_watch *chain_watch_new(void);
void chain_watch_free(struct chain_watch *watch);

/** The consumer's handler for `cause` has emitted or dispatched. */
void chain_watch_see(struct chain_watch *watch, const char *consumer,
                     const struct message *cause);

/** Ends a round of the host. Returns the suspect, or NULL. It stays the same
 * until chain_watch_measured. */
const struct chain_suspect *chain_watch_round(struct chain_watch *watch);

/** Reports the suspect's number of hops, from 1 to CHAIN_HOPS. */
void chain_watch_measured(struct chain_watch *watch, int hops);

#endif
