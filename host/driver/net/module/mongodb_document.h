/*
 * MongoDB document -- reads an outbox document for the relay. The results
 * borrow from the document and the arena. A row's id is the BSON of {_id: ...},
 * because _id can have any type.
 */
#ifndef HOST_DRIVER_NET_MODULE_MONGODB_DOCUMENT_H
#define HOST_DRIVER_NET_MODULE_MONGODB_DOCUMENT_H

#include "driver/net/collection.h"

#include <bson/bson.h>

struct relay_candidate mongodb_document_candidate(const bson_t *document,
                                                  struct arena *arena);
struct relay_row mongodb_document_row(const bson_t *document,
                                      const char *content_type,
                                      struct arena *arena);
struct collection_counts mongodb_document_counts(const bson_t *summary);

/** The filter {_id: {$in: ids}}, which the caller destroys. */
bson_t *mongodb_document_filter(const struct text *ids, size_t count);

#endif
