/*
 * Test source -- if the test has no table for a source, substitutes a table in
 * the test's own database, which host:insert fills.
 */
#ifndef HOST_FRONT_KIT_TEST_SOURCE_H
#define HOST_FRONT_KIT_TEST_SOURCE_H

#include "app/application.h"

/** Sets app->source_stand_ins for the current scripts and creates their tables.
 * The declarations are in `arena`, which is reset. */
enum status test_source_prepare(struct application *app, struct arena *arena,
                                struct diag *diag) MUST_CHECK;

#endif
