/*
 * Broker -- the destination of every publisher, and the queue that the inbox
 * reads. It replaces base/module.c, so no connector uses the network.
 */
#ifndef SPEC_SIMULATOR_BROKER_H
#define SPEC_SIMULATOR_BROKER_H

/** Adds a message to the queue. The texts are copied. */
void broker_offer(const char *id, const char *type, const char *key,
                  const char *payload);

#endif
