/*
 * New from -- plans the application that `moontide new --from URL` writes. The
 * modules moontide.adopt and moontide.adopt_files choose the layout and compose
 * the texts; this module reads the database for them.
 */
#ifndef HOST_FRONT_CLI_DEVELOP_NEW_FROM_H
#define HOST_FRONT_CLI_DEVELOP_NEW_FROM_H

#include "base/arena.h"
#include "base/status.h"
#include "front/cli/develop/template.h"

struct new_plan {
    const struct template_file *files; /* ends with a NULL path */
    const char *summary;               /* lines that describe the store */
    const char *json;                  /* the summary as a JSON object */
    const char *warnings;              /* warnings, one per line */
    const char *next;                  /* lines of suggested commands */
    const char *suggestions; /* after a failure: sources to paste, or NULL */
};

/** Fills the plan with texts in `arena`. `table` may be NULL. Returns the
 * statuses of db_open, or CONFIG unless exactly one known store is found. */
enum status new_from_plan(const char *url, const char *table,
                          struct arena *arena, struct new_plan *plan,
                          struct diag *diag) MUST_CHECK;

#endif
