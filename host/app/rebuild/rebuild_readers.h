/*
 * Rebuild readers -- the listeners, sagas and routes that get the states which
 * a rebuild changes.
 */
#ifndef HOST_APP_REBUILD_REBUILD_READERS_H
#define HOST_APP_REBUILD_REBUILD_READERS_H

#include "app/application.h"

/** `source` is the projection whose topic the reader reads: the rebuilt one, or
 * one that derives from it. */
typedef void (*rebuild_reader_fn)(void *arg, const struct declaration *reader,
                                  const char *source);

/** Calls `fn` once for each such consumer that has no `on_rebuild`. */
void rebuild_readers_each(const struct script *script, const char *projection,
                          rebuild_reader_fn fn, void *arg);

/** REFUSED if the rebuild adds a field, which changes every row, and a listener
 * or saga of `script` has not said whether it wants those. */
enum status rebuild_readers_check(struct application *app,
                                  const struct script *script,
                                  const struct declaration *d,
                                  struct diag *diag) MUST_CHECK;

#endif
