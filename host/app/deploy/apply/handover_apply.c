#include "app/deploy/apply/handover_apply.h"

#include "app/deploy/facts/progress.h"
#include "app/deploy/plan/handover.h"
#include "sql_statements.h"

/* All partitions go to the lowest target first, which may lie behind them. */
static enum status seek(const struct taker *t, size_t index, struct diag *diag)
{
    struct application *app = t->moves->app;
    const char *source = t->party->d->sources[index];
    const struct checkpoints to = {app->settings->partitions,
                                   t->targets[index]};
    const int64_t lowest = checkpoints_lowest(&to);
    struct consumer_row row;
    enum status status = registry_subscribe(
        app->db, app->catalog, &t->party->name, source, to.partitions,
        &app->ids, clock_now(&app->clock), &row, diag);

    if (status == STATUS_OK)
        status = db_execute(
            app->db, catalog_sql(app->catalog, SQL_CHECKPOINT_SEEK),
            (struct db_value[]){db_string(row.id), db_string(source),
                                db_integer(lowest)},
            3, NULL, diag);
    for (int64_t p = 0; status == STATUS_OK && p < to.partitions; p++) {
        if (to.position[p] > lowest)
            status = checkpoint_advance(app->db, app->catalog, row.id, source,
                                        &p, 1, to.position[p], diag);
        if (status == STATUS_OK)
            status = db_flush(app->db, NULL, diag);
    }
    if (status == STATUS_OK)
        status = owner_write(app->db, app->catalog, row.id,
                             t->party->d->version, true, diag);
    return status == STATUS_OK ? db_flush(app->db, NULL, diag) : status;
}

/* No scripts own a removed giver, so only a deployment runs it again. */
static enum status stop_giver(const struct deployment *deployment,
                              const struct party *giver, struct diag *diag)
{
    struct application *app = deployment->app;
    struct owner owner = giver->former.owner;
    enum status status = STATUS_OK;

    owner_mark_retired(owner.version);
    if (giver->d == NULL)
        status = owner_write(app->db, app->catalog, owner.consumer_id,
                             owner.version, true, diag);
    return status == STATUS_OK
               ? deployment_fence(deployment, &giver->name, true, diag)
               : status;
}

static enum status hand_over(const struct deployment *deployment,
                             const struct taker *t, struct diag *diag)
{
    struct application *app = deployment->app;
    const struct moves *m = t->moves;
    const struct party *p = t->party;
    const bool held = p->is_new && p->row.exists;
    enum status status = STATUS_OK;

    if (t->move == NULL && !(held && p->d->starts_now))
        return STATUS_OK;
    if (t->obstacle != OBSTACLE_NONE && !deployment->accept)
        return held && t->may_halt ? STATUS_OK
                                   : diag_set(diag,
                                              deployment->script == app->script
                                                  ? STATUS_CONFLICT
                                                  : STATUS_REFUSED,
                                              "%s", handover_describe(t));
    for (size_t i = 0; status == STATUS_OK && i < p->d->nsources; i++)
        if (t->move != NULL && t->obstacle == OBSTACLE_NONE &&
            t->targets[i] != NULL)
            status = seek(t, i, diag);
    for (size_t i = 0; status == STATUS_OK && i < m->count; i++)
        if (m->list[i].to == p && !m->list[i].doubtful)
            status = stop_giver(deployment, m->list[i].from, diag);
    if (status == STATUS_OK && held)
        status = registry_set_state(app->db, app->catalog, &p->row,
                                    CONSUMER_RUNNING, HALT_NONE,
                                    clock_now(&app->clock), diag);
    return status == STATUS_OK
               ? deployment_fence(deployment, &p->name, true, diag)
               : status;
}

enum status handover_apply(const struct claims *claims, const struct moves *m,
                           struct diag *diag)
{
    struct taker *takers = arena_alloc(m->arena,
                                       (m->nparties + 1) * sizeof(*takers));
    enum status status = STATUS_OK;

    /* A taker may also give, so no checkpoint moves until all are judged. */
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++) {
        takers[i] = (struct taker){.moves = m, .party = &m->parties[i]};
        status = handover_judge(&takers[i], diag);
        for (size_t c = 0; c < claims->count; c++)
            if (claims->list[c].uneven ||
                strcmp(claims->list[c].version, OWNER_ANY) == 0)
                handover_object_to_waiting(&takers[i],
                                           claims->list[c].declaration->name);
    }
    if (status == STATUS_OK)
        status = moves_record(m, diag);
    for (size_t i = 0; status == STATUS_OK && i < m->nparties; i++)
        status = hand_over(claims->deployment, &takers[i], diag);
    return status;
}
