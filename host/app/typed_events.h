/*
 * Typed events -- makes the database ready for the typed events of a script,
 * and accepts a changed type only if its waiting jobs can still be read.
 */
#ifndef HOST_APP_TYPED_EVENTS_H
#define HOST_APP_TYPED_EVENTS_H

#include "app/application.h"
#include "model/typed/typed_store.h"

/** `script` may be NULL. */
struct typed_env typed_events_env(struct application *app,
                                  const struct script *script,
                                  struct arena *arena);

/** Runs the typed-event checks that need no database. */
enum status typed_events_check_names(struct application *app,
                                     const struct script *script,
                                     struct diag *diag) MUST_CHECK;

/** Compares the tables and reads every waiting job, changing nothing. CONFIG
 * names the first problem. */
enum status typed_events_check(struct application *app, int64_t *checked,
                               struct diag *diag) MUST_CHECK;

/** Returns the refusal of typed_events_prepare, and only reads. */
enum status typed_events_inspect(struct application *app,
                                 const struct script *script,
                                 struct diag *diag) MUST_CHECK;

/** Prepares the database for the script's typed events, unless this script was
 * the last one prepared. No transaction may be open. */
enum status typed_events_prepare(struct application *app,
                                 const struct script *script,
                                 struct diag *diag) MUST_CHECK;

/** The steps of typed_events_prepare before and after the listeners' `tables`
 * files. The first only creates tables. */
enum status typed_events_create(struct application *app,
                                const struct script *script,
                                struct diag *diag) MUST_CHECK;
enum status typed_events_record(struct application *app,
                                const struct script *script,
                                struct diag *diag) MUST_CHECK;

#endif
