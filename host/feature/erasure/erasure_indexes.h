/*
 * Erasure indexes -- the optional indexes that spare an erasure a scan: on the
 * types of the capture topic, and on the subject of each personal typed event.
 * Only scripts that declare `personal` on such types get them.
 */
#ifndef HOST_FEATURE_ERASURE_ERASURE_INDEXES_H
#define HOST_FEATURE_ERASURE_ERASURE_INDEXES_H

#include "app/application.h"
#include "model/typed/typed_layout.h"

/** Returns the field that holds the subject of a personal typed event. */
const struct typed_node *erasure_indexes_subject(const struct event_type *type);

/** Creates the missing indexes of app->script on `db`, outside a transaction.
 * On a server, writers continue meanwhile. Appends a line per index to `report`
 * (may be NULL). */
enum status erasure_indexes_create(struct application *app, struct db *db,
                                   struct buffer *report,
                                   struct diag *diag) MUST_CHECK;

/** Creates them if schema.create allows it, and logs a warning if one stays
 * missing. Fails only if the connection is lost. */
enum status erasure_indexes_try(struct application *app,
                                struct diag *diag) MUST_CHECK;

/** Appends the changeset for the capture topic, if the scripts need it. */
enum status erasure_indexes_print(const struct application *app,
                                  const char *dialect, struct buffer *out,
                                  struct diag *diag) MUST_CHECK;

/** Appends the statements for the typed events that lack their index. */
enum status erasure_indexes_migration(struct application *app,
                                      struct buffer *out,
                                      struct diag *diag) MUST_CHECK;

#endif
