/*
 * Publisher use -- the publishers that a host with these settings sends to.
 */
#ifndef HOST_APP_PUBLISHER_USE_H
#define HOST_APP_PUBLISHER_USE_H

#include "app/application.h"

/** Whether the host relays the messages that handlers stage for it. */
bool publisher_use_relays(const struct application *app,
                          const struct publisher *publisher);
/** Whether it has a relay, a route or another program's outbox. */
bool publisher_use_sends(const struct application *app,
                         const struct script *script,
                         const struct publisher *publisher);
bool publisher_use_any(const struct application *app,
                       const struct script *script);

#endif
