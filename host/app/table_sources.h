/*
 * Table sources -- connects store/source/source.h to an application's settings
 * and scripts.
 */
#ifndef HOST_APP_TABLE_SOURCES_H
#define HOST_APP_TABLE_SOURCES_H

#include "app/application.h"

/** Adds the sources to app->topics. Call it once the database is open. */
void table_sources_open(struct application *app);
void table_sources_close(struct application *app);
/** See source_list_wait_briefly. */
void table_sources_wait_briefly(struct application *app);

typedef enum status (*table_sources_fn)(void *arg, struct diag *diag);

/** Calls `fn` while app->topics has the sources of `script`, which is not
 * running yet. The sources of the running consumers do not change. */
enum status table_sources_preview(struct application *app,
                                  struct script *script, table_sources_fn fn,
                                  void *arg, struct diag *diag) MUST_CHECK;

/** Does not connect. CONFIG if a URL in `databases` needs a missing module. */
enum status table_sources_check(const struct application *app,
                                struct diag *diag) MUST_CHECK;

/** USAGE unless the scripts declare a source for this topic. */
enum status table_sources_require(struct application *app, const char *topic,
                                  struct diag *diag) MUST_CHECK;

/** Closes the connections of the sources until they are read again. */
void table_sources_rest(struct application *app);

/** CONFIG if `databases` lacks the database of one of the script's sources. */
enum status table_sources_check_named(struct application *app,
                                      const struct script *script,
                                      struct diag *diag) MUST_CHECK;

#endif
