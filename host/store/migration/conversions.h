/*
 * Conversions -- the functions of the steps that SQL alone cannot do. They hold
 * the only decoders of old formats, so they depend on no higher layer.
 */
#ifndef HOST_STORE_MIGRATION_CONVERSIONS_H
#define HOST_STORE_MIGRATION_CONVERSIONS_H

#include "driver/db/db.h"

struct migration_page; /* store/migration/migration_step.c */

/** Receives each row of the step's statement `page`. */
typedef enum status conversion_fn(struct migration_page *page,
                                  struct db_rows *row, struct diag *diag);

/** Runs a statement of the same step after the page was read. It copies the
 * values, but not the items of a list. */
void migration_write(struct migration_page *page, const char *statement,
                     const struct db_value *values, size_t count);

/** Memory that lasts until the page is written. */
struct arena *migration_arena(struct migration_page *page);

/** The function of a step, such as "210-job-errors", or NULL. */
conversion_fn *conversions_find(const char *step);

conversion_fn convert_saga_steps;
conversion_fn convert_job_errors;
conversion_fn convert_job_route;
conversion_fn convert_job_gap;
conversion_fn convert_failure_class;
conversion_fn convert_stack_trace;
conversion_fn convert_fingerprint;
conversion_fn convert_awaited_type;
conversion_fn convert_left_type;
conversion_fn convert_missed_range;

#endif
