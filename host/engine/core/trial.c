#include "engine/core/trial.h"

static void explain(const struct trial *t, int64_t tag, const struct diag *diag,
                    struct failure *failure)
{
    const char *where = tag >= 0 ? t->applier.ops->where(t->applier.self, tag)
                                 : "";

    failure_set(failure, false,
                diag->status == STATUS_UNIQUE   ? "unique"
                : diag->status == STATUS_FAILED ? "timeout"
                                                : "sql",
                "%s%s%s", where, where[0] != '\0' ? ": " : "", diag->message);
}

enum status trial_apply(const struct trial *t, const struct unit *units,
                        size_t count, const char **reasons, struct diag *diag)
{
    const struct applier_ops *ops = t->applier.ops;
    void *self = t->applier.self;
    struct failure failure = {.reason = ""};
    int64_t tag;
    enum status status = db_begin(t->db, diag);

    if (status != STATUS_OK)
        return status;
    status = ops->begin(self, t->db, units, count, t->epoch, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        enum apply_verdict verdict = APPLY_DONE;

        status = ops->apply(self, t->db, i, &verdict, &failure, diag);
        reasons[i] = verdict == APPLY_FAILED
                         ? arena_string(t->arena, text_of(failure.reason))
                         : NULL;
        if (status == STATUS_OK && verdict == APPLY_STUCK)
            status = STATUS_FAILED;
        else
            failure.reason[0] = '\0';
    }
    if (status == STATUS_OK)
        status = ops->finish(self, t->db, &failure, diag);
    tag = db_failed_tag(t->db);
    /* the caller may create the table and repeat all units */
    if (status == STATUS_OK && *db_missing_table(t->db) != '\0' && count > 1)
        status = diag_set(diag, STATUS_PERMANENT, "a table is missing");
    if (status == STATUS_OK)
        status = db_commit(t->db, &tag, diag);
    if (applier_is_fault(status)) {
        if (failure.reason[0] == '\0')
            explain(t, tag, diag, &failure);
        reasons[0] = arena_string(t->arena, text_of(failure.reason));
        status = STATUS_FAILED;
    }
    db_rollback(t->db);
    ops->end(self);
    return status;
}
