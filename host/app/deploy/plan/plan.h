/*
 * Plan -- compares scripts with the database, and lists each change with its
 * verdict (app/deploy/plan/verdicts.h). Making a plan only reads. A start, a
 * reload and `moontide plan` make the same plan; app/deploy/apply/plan_apply.h
 * applies it.
 */
#ifndef HOST_APP_DEPLOY_PLAN_PLAN_H
#define HOST_APP_DEPLOY_PLAN_PLAN_H

#include "app/application.h"
#include "app/deploy/facts/lineage.h"
#include "app/deploy/facts/moves.h"
#include "app/deploy/facts/predecessor.h"
#include "app/deploy/facts/type_scan.h"
#include "app/deploy/plan/verdicts.h"
#include "base/result.h"
#include "engine/rows/release_row.h"
#include "store/schema/roles.h"

enum plan_occasion {
    PLAN_START, /* a host has just opened the database, and can wait */
    PLAN_DEPLOY,
    PLAN_PREVIEW, /* for `plan` and `status`; the user may be another one */
};

struct finding {
    enum change change;
    enum verdict verdict; /* see plan_excuse */
    const char *name;     /* of the declaration, or NULL */
    const char *message;  /* what was found, and the remedy */
    enum status status;   /* returned if the finding refuses the deployment */
    bool is_in_effect;    /* an earlier deployment has caused it */
};

/** The caller sets the fields before `arena`, and zeroes the rest. */
struct plan {
    struct application *app;
    struct script *script;
    enum plan_occasion occasion;
    enum release_accepts accepts;
    /* The current release, or why it does not load. If both are NULL, the plan
     * loads it. */
    struct script *former;
    const struct diag *unloaded;
    bool is_edit;       /* by `dev`, so it is no rollback */
    const char *user;   /* in a preview: the database user, or NULL */
    enum role role;     /* whose privileges that user needs */
    bool for_status;    /* skips what depends on the hosts' own environment */
    bool skips_sources; /* the caller inspects them itself */
    const struct status_report *report; /* if the caller has read one */
    struct type_scan *scan; /* of an earlier plan, to spare its searches */
    struct arena arena;
    bool before_migration; /* see plan_migration.h */
    table_bits absent;     /* the tables that the migration will create */
    struct state_table state;
    struct script *loaded; /* `former`, if the plan owns it */
                           /* The stored manifest. */
    struct manifest previous;
    struct lineage lineage;
    struct moves moves;
    struct type_scan own_scan;
    struct finding *findings;
    size_t count;
};

/** Fails only if the database cannot be read. Call it outside a transaction,
 * and call plan_free even after a failure. */
enum status plan_make(struct plan *plan, struct diag *diag) MUST_CHECK;
/** For an application that is not connected, because its database is empty. */
enum status plan_make_first(struct plan *plan, struct diag *diag) MUST_CHECK;
/** Makes only the findings of plan_projection_judge, for a polled report. */
enum status plan_make_projections(struct plan *plan,
                                  struct diag *diag) MUST_CHECK;
void plan_free(struct plan *plan);

void plan_add(struct plan *plan, enum change change, const char *name,
              const char *format, ...) PRINTF_LIKE(4, 5);

/** Takes the result of a check. REFUSED and CONFIG become a finding with the
 * message of `diag`, and the result is OK. In a preview or a refused plan, a
 * missing privilege becomes CHANGE_NOT_CHECKED. Other statuses are returned. */
enum status plan_take(struct plan *plan, enum change change, const char *name,
                      enum status status, struct diag *diag) MUST_CHECK;

/** A NULL name matches every declaration. */
bool plan_has(const struct plan *plan, enum change change, const char *name);

/** Returns the status and message of the first finding that refuses the
 * deployment, or OK. diag->constraint gets its code. */
enum status plan_refusal(const struct plan *plan, struct diag *diag) MUST_CHECK;

/** Stores `code`, unless it is NULL, in diag->constraint. The message stays as
 * it is, because JSON has it too; the command line appends the code. */
void plan_name_refusal(struct diag *diag, const char *code);

/** These carry an error to another process. The first appends its message and,
 * if it has a finding's code, that code as a last line. The second moves such a
 * line from diag->message back to diag->constraint. */
void plan_pack_refusal(const struct diag *diag, struct buffer *text);
void plan_unpack_refusal(struct diag *diag);

/** The constant text of a finding's code, such as "plan/key". */
const char *plan_code(enum change change);

/** Ends a message with " [CODE]". After statements to run, the code becomes a
 * SQL comment, so that they can still be copied to the end of the line. */
void plan_append_code(struct buffer *text, const char *code);

enum verdict plan_verdict(enum change change);

/** Lets the findings from `first` on pass, because the deployment does not
 * cause them. Only those remain that keep a host from running the scripts. */
void plan_excuse(struct plan *plan, size_t first);

/** The gravest verdict among the findings about a declaration. */
enum verdict plan_verdict_of(const struct plan *plan, const char *name);

/** Whether no finding halts a consumer, refuses or needs --accept. */
bool plan_is_deployable(const struct plan *plan);

extern const struct result_type plan_finding_type;

/** Appends the findings as a JSON array. Once it would exceed `limit` bytes, a
 * last item counts the remaining ones. */
void plan_write(const struct plan *plan, size_t limit, struct buffer *json);

/** The code of the item of such an array that `refusal` quotes, or NULL. */
const char *plan_code_of_refusal(struct text json, const char *refusal);

/** Appends the items of such an array as lines of text. Returns the code of the
 * first one that is not simply allowed, or NULL. */
const char *plan_write_lines(struct text json, struct buffer *lines);

#endif
