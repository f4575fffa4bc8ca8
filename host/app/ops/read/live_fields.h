/*
 * Live fields -- filtering and sorting a query table that belongs to another
 * version of the declaration, as during a side-by-side rebuild.
 */
#ifndef HOST_APP_OPS_READ_LIVE_FIELDS_H
#define HOST_APP_OPS_READ_LIVE_FIELDS_H

#include "app/application.h"
#include "model/projection/read_model.h"

/** If the stored shape is not the declared one, replaces request->declaration
 * with a copy in `arena` that has the table's columns as fields. FAILED for a
 * declared field that the table lacks. */
enum status live_fields_adapt(struct application *app,
                              struct read_model_request *request,
                              struct arena *arena,
                              struct diag *diag) MUST_CHECK;

#endif
