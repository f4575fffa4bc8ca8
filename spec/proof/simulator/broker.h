/*
 * Broker -- the destination of every publisher, and the queue that the inbox
 * reads. It replaces base/module.c, so no connector uses the network.
 */
#ifndef SPEC_SIMULATOR_BROKER_H
#define SPEC_SIMULATOR_BROKER_H

#include "draft.h"

/** Adds a finished draft to the queue. The id is copied. */
void broker_offer(const char *id, const struct draft *draft);

#endif
