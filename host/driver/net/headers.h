/*
 * Headers -- the custom headers of an outgoing message, as a JSON object of
 * strings. The headers of publishers and routes are templates, in which {id}
 * and similar placeholders stand for the message's attributes.
 */
#ifndef HOST_DRIVER_NET_HEADERS_H
#define HOST_DRIVER_NET_HEADERS_H

#include "driver/net/cloudevent.h"

#define HEADERS_MAX 64

/** INVALID: a name or value is malformed, or the name is reserved. */
enum status headers_check(struct text json, bool templates,
                          struct diag *diag) MUST_CHECK;

/** Returns the event's headers, plus the expanded templates whose names the
 * event does not use. A template that needs a missing attribute is left out. */
struct text headers_fill(const struct cloudevent *event, struct text templates,
                         struct arena *arena);

/** Appends at most 3 * HEADERS_MAX headers; names and values end with NUL. */
void headers_append(struct text json, struct arena *arena,
                    struct wire_header *headers, size_t *count);

/** OUTBOX has no column for headers, so they are staged in the metadata. */
struct text headers_stage(struct text metadata, struct text headers,
                          struct arena *arena);
/** Moves staged headers from the event's metadata to its headers. */
void headers_unstage(struct cloudevent *event, struct arena *arena);

#endif
