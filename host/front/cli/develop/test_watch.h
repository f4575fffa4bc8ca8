/*
 * Test watch -- the loop of `moontide test --watch`. Each run is a new process,
 * so that no module, setting or crash outlives it.
 */
#ifndef HOST_FRONT_CLI_DEVELOP_TEST_WATCH_H
#define HOST_FRONT_CLI_DEVELOP_TEST_WATCH_H

#include "base/status.h"

/** Forks now, and again after each change of the Lua and SQL files below the
 * two folders. Returns OK only in a child, which then runs the specs. The
 * parent runs until a signal ends it, or returns FAILED if it cannot fork. */
enum status test_watch(const char *folder, const char *scripts,
                       struct diag *diag) MUST_CHECK;

#endif
