/*
 * Draft -- an event, command or message that a program outside the hosts is
 * about to send. Its texts stay valid until the run ends.
 */
#ifndef SPEC_SIMULATOR_DRAFT_H
#define SPEC_SIMULATOR_DRAFT_H

#include "base/buffer.h"
#include "model/aggregate/aggregate.h"
#include "store/topic/events/append.h"

struct draft {
    int n;
    const char *type, *key;
    struct buffer payload, metadata; /* metadata.data is NULL if it is absent */
};

/** The payload begins with the member `n`. */
struct draft draft_begin(int n, const char *type, const char *key);

/** These add a member to an unfinished payload or metadata. */
void draft_add_text(struct buffer *object, const char *name, struct text text);
void draft_add_number(struct buffer *object, const char *name, int number);

/** Adds a few members with awkward names and values, or none. */
void draft_add_awkward(struct buffer *object);

/** Closes and respells both objects, and records them in the table `sent`. */
void draft_finish(struct draft *draft);

struct append_event draft_event_of(const struct draft *draft,
                                   const char *aggregate);
struct aggregate_command draft_command_of(const struct draft *draft,
                                          const char *aggregate);

#endif
