/*
 * Event contract -- the `fields` of an event type as JSON, and whether a later
 * declaration still accepts every payload that this one accepted.
 */
#ifndef HOST_MODEL_EVENT_CONTRACT_H
#define HOST_MODEL_EVENT_CONTRACT_H

#include "base/buffer.h"
#include "model/event_types.h"

/** Appends the contract of a type that has fields. */
void event_contract_write(const struct event_type *type, struct buffer *out);

/** Appends the changes that make `type` refuse payloads which the `earlier`
 * contract accepted, separated by "; ". Appends nothing if `earlier` is not a
 * contract. */
void event_contract_compare(struct text earlier, const struct event_type *type,
                            struct buffer *out);

#endif
