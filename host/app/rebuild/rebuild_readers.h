/*
 * Rebuild readers -- the listeners, sagas and routes that act again when a
 * projection is rebuilt, because each rebuilt state is a new message.
 */
#ifndef HOST_APP_REBUILD_REBUILD_READERS_H
#define HOST_APP_REBUILD_REBUILD_READERS_H

#include "script/script.h"

/** `source` is the projection whose topic the reader reads: the rebuilt one, or
 * one that derives from it. */
typedef void (*rebuild_reader_fn)(void *arg, const struct declaration *reader,
                                  const char *source);

/** Calls `fn` once for each such consumer of the scripts. */
void rebuild_readers_each(const struct script *script, const char *projection,
                          rebuild_reader_fn fn, void *arg);

#endif
