#include "engine/core/declared.h"

#include "engine/rows/code_note.h"
#include "engine/rows/release_row.h"

/* Changes the consumer's state. Locks the checkpoints first, as every state
 * change does, so that the change cannot overlap a batch or an operator
 * action. */
static enum status set_state(struct consumer *c, enum consumer_state state,
                             enum halt_reason reason, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct checkpoint_lock lock = {.epoch = 0};
    enum status status = checkpoint_lock(env->db, c->row.id, c->source,
                                         &c->checkpoints.stored, &lock, diag);

    if (status != STATUS_OK)
        return status;
    if (lock.state != c->row.state || lock.halt_reason != c->row.halt_reason)
        return diag_set(diag, STATUS_CONFLICT,
                        "the state of %s '%s' was changed concurrently",
                        c->name.type, c->name.name);
    c->row.state = state;
    c->row.halt_reason = reason;
    return registry_set_state(env->db, &c->row, state, reason,
                              clock_now(env->clock), diag);
}

static bool is_halted_by_change(const struct consumer *c)
{
    return c->row.state == CONSUMER_HALTED &&
           c->row.halt_reason == HALT_DECLARATION_CHANGED;
}

enum declared_action declared_decide(struct declared_case given)
{
    const enum fingerprint_verdict verdict = given.change->verdict;

    if (given.rebuild_on_change &&
        (verdict == FINGERPRINT_CHANGED || verdict == FINGERPRINT_REBUILD_DUE))
        return DECLARED_REBUILDING;
    if (verdict != FINGERPRINT_CHANGED)
        return given.halted ? DECLARED_RELEASED : DECLARED_NOTHING;
    return DECLARED_HALTED;
}

enum status declared_check(struct consumer *c, bool starting,
                           struct declared_outcome *outcome, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    bool halted = is_halted_by_change(c);

    *outcome = (struct declared_outcome){.kind = DECLARED_NOTHING};
    c->declaration.asks_rebuild = false;
    if (c->declaration.fingerprint == NULL)
        return STATUS_OK;
    outcome->change = fingerprint_compare(&c->row.fingerprint,
                                          c->declaration.fingerprint);
    if (outcome->change.verdict == FINGERPRINT_NEW)
        return registry_fingerprint_accept(env->db, &c->row,
                                           c->declaration.fingerprint, diag);
    if (c->row.state != CONSUMER_RUNNING && !(halted && starting))
        return STATUS_OK;
    outcome->kind = declared_decide((struct declared_case){
        .change = &outcome->change,
        .halted = halted,
        .rebuild_on_change = c->declaration.rebuild_on_change});
    c->declaration.asks_rebuild = outcome->kind == DECLARED_REBUILDING;
    if (outcome->kind == DECLARED_RELEASED)
        return set_state(c, CONSUMER_RUNNING, HALT_NONE, diag);
    if (outcome->kind == DECLARED_NOTHING || halted)
        return STATUS_OK;
    return set_state(c, CONSUMER_HALTED, HALT_DECLARATION_CHANGED, diag);
}

enum status declared_overtaken(const struct consumer *c,
                               const struct consumer_row *row,
                               struct diag *diag)
{
    struct fingerprint_change change;
    struct buffer what = BUFFER_EMPTY;

    if (c->declaration.fingerprint == NULL || code_note_is_same(&c->row, row))
        return STATUS_OK;
    change = fingerprint_compare(&row->fingerprint, c->declaration.fingerprint);
    if (change.verdict == FINGERPRINT_EQUAL ||
        change.verdict == FINGERPRINT_NEW)
        return STATUS_OK;
    fingerprint_describe(&change, &what);
    diag_set(diag, STATUS_REFUSED,
             "%s '%s' now has a different declaration than this host loaded "
             "(%s changed): run `moontide reload` or restart this host",
             c->name.type, c->name.name, what.data);
    buffer_free(&what);
    return STATUS_REFUSED;
}

enum status declared_is_current(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct release_head head;
    enum status status;

    if (env->release_id == NULL)
        return STATUS_OK;
    status = release_read_head(&(struct releases){env->db, env->application},
                               &head, diag);
    if (status != STATUS_OK)
        return status;
    c->declaration.outdated = strcmp(head.current.id, env->release_id) != 0;
    return c->declaration.outdated
               ? diag_set(diag, STATUS_REFUSED, "another release was deployed")
               : STATUS_OK;
}

void declared_log_halted(const struct consumer *c)
{
    /* With on_change, the halt is the first step of the other host's rebuild.
     */
    if (!is_halted_by_change(c) || c->declaration.rebuild_on_change)
        return;
    log_write(c->env->log, LOG_WARN,
              &(struct log_about){.consumer = c->name.name, .topic = c->source},
              "was halted with DECLARATION_CHANGED by a host with a different "
              "declaration; give all hosts the same scripts, then run "
              "`moontide rebuild %s`, or `moontide resume %s --accept` to keep "
              "the existing data",
              c->name.name, c->name.name);
}

void declared_log(const struct consumer *c,
                  const struct declared_outcome *outcome)
{
    const struct log_about about = {.consumer = c->name.name,
                                    .topic = c->source};
    struct buffer what = BUFFER_EMPTY;
    struct diag refusal;

    buffer_append_string(&what, "");
    fingerprint_describe(&outcome->change, &what);
    switch (outcome->kind) {
    case DECLARED_NOTHING:
        break;
    case DECLARED_HALTED:
        if (fingerprint_check_accept(&outcome->change, c->name.name,
                                     &refusal) != STATUS_OK)
            log_write(c->env->log, LOG_ERROR, &about,
                      "halted with DECLARATION_CHANGED: %s", refusal.message);
        else
            log_write(
                c->env->log, LOG_ERROR, &about,
                "halted with DECLARATION_CHANGED: %s changed since its read "
                "models were derived; `moontide rebuild %s` rebuilds them, "
                "`moontide resume %s --accept` keeps them and continues",
                what.data, c->name.name, c->name.name);
        break;
    case DECLARED_RELEASED:
        log_write(c->env->log, LOG_INFO, &about,
                  "has its previous declaration again and continues");
        break;
    case DECLARED_REBUILDING:
        log_write(c->env->log, LOG_INFO, &about,
                  "is being rebuilt because of on_change: %s changed since its "
                  "read models were derived",
                  what.data);
        break;
    }
    buffer_free(&what);
}

static enum status check_fits(const struct consumer *c, struct diag *diag)
{
    const struct applier *applier = &c->applier;

    return applier->ops->fits == NULL
               ? STATUS_OK
               : applier->ops->fits(applier->self, c->env->db, diag);
}

enum status declared_check_again(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    struct declared_outcome outcome;
    struct consumer_row row;
    enum status status = db_begin(env->db, diag);

    if (status != STATUS_OK)
        return status;
    status = registry_read(env->db, &c->name, &row, diag);
    if (status == STATUS_OK && row.epoch > 0 && strcmp(row.id, c->row.id) != 0)
        status = diag_set(diag, STATUS_FENCED,
                          "a side-by-side rebuild replaced this version");
    if (status == STATUS_OK)
        status = declared_is_current(c, diag);
    if (status == STATUS_OK && !row.exists) {
        c->declaration.superseded = true;
        status = diag_set(
            diag, STATUS_REFUSED,
            "%s '%s' was renamed by a later deployment: update the scripts, "
            "then run `moontide reload` or restart this host",
            c->name.type, c->name.name);
    }
    /* If both checks refuse, report the error of declared_overtaken, which is
     * more precise. */
    if ((status == STATUS_OK || status == STATUS_REFUSED) &&
        declared_overtaken(c, &row, diag) != STATUS_OK)
        status = STATUS_REFUSED;
    if (status == STATUS_OK)
        status = check_fits(c, diag);
    if (status == STATUS_OK) {
        /* The cached epoch changes only when the checkpoints are reloaded. */
        row.epoch = c->row.epoch;
        c->row = row;
        status = declared_check(c, false, &outcome, diag);
    }
    status = db_end(env->db, status, diag);
    if (status != STATUS_OK)
        return status;
    declared_log(c, &outcome);
    c->declaration.unchecked = false;
    return STATUS_OK;
}
