/*
 * Test database -- a scratch database on a server that test hosts use one after
 * another. It keeps the host's own tables and a connection, and nothing else.
 * lua/moontide/testing_databases.lua decides when to reuse it.
 */
#ifndef HOST_FRONT_KIT_TEST_DATABASE_H
#define HOST_FRONT_KIT_TEST_DATABASE_H

#include "app/application.h"

struct scratch_run;   /* driver/db/scratch_run.h */
struct test_database; /* front/kit/test_database.c */

/** `run` is borrowed. The caller must call test_database_free. */
enum status test_database_create(struct scratch_run *run,
                                 struct test_database **database,
                                 struct diag *diag) MUST_CHECK;
const char *test_database_url(const struct test_database *database);
/** Drops it on the server, even while a host is open. */
enum status test_database_drop(struct test_database *database,
                               struct diag *diag) MUST_CHECK;
void test_database_free(struct test_database *database); /* NULL is allowed */

/** application_reach for the first host of a new or reset database. After OK,
 * call test_database_give_back before application_close. */
enum status test_database_reach(struct test_database *database,
                                struct application *app, unsigned needs,
                                struct diag *diag) MUST_CHECK;
void test_database_give_back(struct test_database *database,
                             struct application *app);

/** Gives up reusing it, and closes the connection unless a host has it. */
void test_database_forget(struct test_database *database);

/** Removes everything that the last spec has left. Returns false if the
 * database must be dropped instead. */
bool test_database_reset(struct test_database *database);

/** Call it before anyone but the first host may use the database. That host
 * then checks its tables itself. Without a host, the tables that the database
 * has kept are dropped, unless someone has written to it. */
enum status test_database_share(struct test_database *database,
                                struct diag *diag) MUST_CHECK;

#endif
