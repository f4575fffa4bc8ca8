/*
 * Totals -- checks that a changed consumer counts no message twice if it keeps
 * its data.
 */
#ifndef HOST_APP_DEPLOY_FACTS_TOTALS_H
#define HOST_APP_DEPLOY_FACTS_TOTALS_H

#include "app/application.h"
#include "engine/rows/registry.h"

/** REFUSED if the consumer would apply the same rows again under another name.
 * Read models count twice only in totals. */
enum status totals_check_sources(struct application *app, const char *id,
                                 const struct declaration *d,
                                 struct diag *diag) MUST_CHECK;

/** REFUSED if the projection's totals would be wrong without a rebuild. */
enum status totals_check(struct application *app, const struct declaration *d,
                         const struct consumer_row *row,
                         const struct fingerprint_change *change,
                         struct diag *diag) MUST_CHECK;

#endif
