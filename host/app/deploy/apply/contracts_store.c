#include "app/deploy/apply/contracts_store.h"

#include "app/deploy/plan/contracts.h"

static enum status store(struct db *db, const struct contracts *changed,
                         struct diag *diag)
{
    enum status status = db_begin(db, diag);

    if (status == STATUS_OK)
        status = db_queue_bulk(db, DB_UPSERT, &changed->table, changed->rows,
                               changed->count, -1, diag);
    status = db_end(db, status, diag);
    /* Ignore a conflict: another worker is storing the same rows. */
    return status == STATUS_CONFLICT || status == STATUS_UNIQUE ? STATUS_OK
                                                                : status;
}

enum status contracts_store(struct application *app,
                            const struct script *script, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct contracts changed;
    enum status status = contracts_find_changed(app, script, &arena, &changed,
                                                diag);

    if (status == STATUS_OK && changed.count > 0)
        status = store(app->db, &changed, diag);
    arena_free(&arena);
    return status;
}
