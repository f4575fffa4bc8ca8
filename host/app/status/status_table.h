/*
 * Status table -- finds consumers whose tables are missing or incomplete. Such
 * a consumer stalls without any failed message. Part of status.c.
 */
#ifndef HOST_APP_STATUS_STATUS_TABLE_H
#define HOST_APP_STATUS_STATUS_TABLE_H

#include "app/status/status_part.h"

/**
 * Fills table_problem of the report's consumers. Call it outside a transaction.
 */
enum status status_tables_read(struct status_reading *reading,
                               struct diag *diag) MUST_CHECK;

#endif
