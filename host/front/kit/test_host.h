/*
 * Test host -- an application and its host in this process, driven step by
 * step. The testing kit is built on it.
 */
#ifndef HOST_FRONT_KIT_TEST_HOST_H
#define HOST_FRONT_KIT_TEST_HOST_H

#include "front/kit/test_database.h"
#include "front/kit/test_publisher.h"
#include "run/host/host.h"
#include "run/host/reload.h"
#include "store/topic/events/append.h"

struct test_host {
    struct settings settings; /* owned */
    struct application app;
    struct test_database *database; /* lends the connection, or NULL */
    struct test_publisher publisher;
    struct arena sources;       /* see test_source_prepare */
    struct host *host;          /* NULL: not opened yet */
    volatile sig_atomic_t stop; /* never set: a run ends when idle */
};

/**
 * Opens the application in `app_dir` with the configuration table at stack
 * index `index`. With `late`, the host opens on the first run; opening
 * registers the consumers and retries halted ones. `database` is NULL, or the
 * configuration's database, which must outlive the host. `bundle` replaces the
 * files on disk, unless it is TEXT_NONE.
 */
enum status test_host_open(struct lua_State *L, int index, const char *app_dir,
                           bool late, struct test_database *database,
                           struct text bundle, struct test_host **host,
                           struct diag *diag) MUST_CHECK;
void test_host_close(struct test_host *host); /* NULL is allowed */

/** Appends the events in one transaction; `results` receives one entry per
 * event. */
enum status test_host_append(struct test_host *host,
                             struct append_event *events, size_t count,
                             struct append_result *results,
                             struct diag *diag) MUST_CHECK;

/** Like test_host_append, for captured events. */
enum status test_host_emit(struct test_host *host, struct append_event *events,
                           size_t count, struct append_result *results,
                           struct diag *diag) MUST_CHECK;

/** Runs until idle. A halted consumer is not an error. */
enum status test_host_run(struct test_host *host,
                          struct host_progress *progress,
                          struct diag *diag) MUST_CHECK;

/** Simulates a redelivery: commits the next batch, discards the acknowledgement
 * and reconnects. If there is no next batch, forgets the latest batch instead.
 * Then runs until idle. */
enum status test_host_redeliver(struct test_host *host,
                                struct diag *diag) MUST_CHECK;

/** Closes and opens the host again, as a restart of the process would. */
enum status test_host_restart(struct test_host *host,
                              struct diag *diag) MUST_CHECK;

/**
 * Reloads the scripts from disk; see host_reload. On OK, the caller must call
 * reload_report_free.
 */
enum status test_host_reload(struct test_host *host, bool accept,
                             struct reload_report *report,
                             struct diag *diag) MUST_CHECK;

/** Finds a declaration by name. USAGE, suggesting the nearest name, if none. */
enum status test_host_declaration(struct test_host *host, const char *name,
                                  const struct declaration **declaration,
                                  struct diag *diag) MUST_CHECK;

#endif
