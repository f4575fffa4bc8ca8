/*
 * Application steps -- the parts of application_reach, for a caller that shares
 * connections among several applications.
 */
#ifndef HOST_APP_APPLICATION_STEPS_H
#define HOST_APP_APPLICATION_STEPS_H

#include "app/application.h"
#include "store/schema/schema.h"

/** The options of a connection for these APPLICATION_ flags. */
struct db_options application_db_options(const struct settings *settings,
                                         unsigned needs);
struct schema_options application_schema(const struct settings *settings);
/** Checks the schema, and returns the statuses of schema_verify. */
enum status application_verify(const struct settings *settings, struct db *db,
                               struct diag *diag) MUST_CHECK;
/** Completes the opening with a verified connection. The application owns `db`;
 * after a failure, call application_disconnect. */
enum status application_attach(struct application *app, struct db *db,
                               struct diag *diag) MUST_CHECK;
/** Like application_attach, but it reads no table. The installation and the
 * first names stay unknown. */
enum status application_attach_unchecked(struct application *app, struct db *db,
                                         struct diag *diag) MUST_CHECK;
/** Call it when the verified connection may lead to another server. */
enum status application_reconnected(struct application *app,
                                    struct diag *diag) MUST_CHECK;

#endif
