#include "app/deploy/apply/missed_record.h"

#include "app/deploy/plan/missed_rules.h"
#include "sql_statements.h"

/* One consumer in one source. */
struct reader {
    struct consumer_name name;
    struct consumer_row row;
    struct progress progress;
    struct missed_ranges ranges;
    struct missed_holder holder;
};

/* `d` is a declaration of that source. */
static enum status read_reader(struct activations *all, const struct moves *m,
                               struct consumer_name name,
                               const struct declaration *d, struct reader *r,
                               struct diag *diag)
{
    struct application *app = all->deployment->app;
    enum status status;

    *r = (struct reader){
        name, .progress = {.app = app, .d = d},
        .ranges = {&all->state, &r->row, d->source, .arena = &all->arena},
        .holder = {.moves = m, .d = d}};
    status = db_flush(app->db, NULL, diag);
    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &r->row, diag);
    if (status != STATUS_OK || !r->row.exists)
        return status;
    status = missed_ranges_read(&r->ranges, false, diag);
    return status == STATUS_OK
               ? progress_read(&r->progress, r->row.id, &all->arena, diag)
               : status;
}

static struct missed_holder *holder_of(struct reader *r)
{
    r->holder.checkpoints = r->progress.checkpoints;
    r->holder.ranges = r->ranges.list;
    r->holder.count = r->ranges.count;
    return &r->holder;
}

static enum status apply(const struct activations *all, const struct reader *r,
                         struct diag *diag)
{
    struct application *app = all->deployment->app;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < r->holder.nactions; i++) {
        struct missed_range range = r->holder.actions[i].range;
        char id[UUID_TEXT_LEN + 1];

        if (range.id == NULL) {
            const struct uuid uuid = uuid_v7(&app->ids, clock_now(&app->clock));

            uuid_format(&uuid, id);
            range.id = id;
        }
        status = r->holder.actions[i].deletes
                     ? missed_range_delete(&r->ranges, &range, diag)
                     : missed_range_put(&r->ranges, &range, diag);
    }
    /* The other workers of a reloading host must not finish their batches. */
    return status == STATUS_OK && r->holder.fences
               ? deployment_fence(all->deployment, &r->name, true, diag)
               : status;
}

static struct missed_change change_of(const struct activations *all,
                                      const struct activation *activation)
{
    return (struct missed_change){&activation->former, activation->next.role,
                                  activation->uneven, all->deployment->accept};
}

static enum status open_all(struct activations *all, const struct moves *m,
                            const struct party *p, struct missed_change change,
                            struct diag *diag)
{
    enum status status = STATUS_OK;

    if (change.role == OWNER_NONE && !change.accept)
        return STATUS_OK;
    for (size_t s = 0; status == STATUS_OK && s < p->d->nsources; s++) {
        struct reader r;

        status = read_reader(all, m, p->name, declaration_source(p->d, s), &r,
                             diag);
        if (status != STATUS_OK || !r.progress.subscribed)
            continue;
        missed_rules_open(holder_of(&r), p, &change);
        status = apply(all, &r, diag);
    }
    return status;
}

enum status missed_record_open(struct activations *all, const struct moves *m,
                               struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; i < m->nparties; i++)
        for (size_t c = 0; status == STATUS_OK && c < all->count; c++)
            if (all->list[c].declaration == m->parties[i].d)
                status = open_all(all, m, &m->parties[i],
                                  change_of(all, &all->list[c]), diag);
    return status;
}

static enum status close_source(struct activations *all, const struct moves *m,
                                const struct activation *activation,
                                size_t source, struct diag *diag)
{
    const struct declaration *d = activation->declaration;
    const struct missed_change change = change_of(all, activation);
    struct reader r;
    const enum status status = read_reader(
        all, m, (struct consumer_name){declaration_consumer_type(d), d->name},
        declaration_source(d, source), &r, diag);

    if (status != STATUS_OK)
        return status;
    missed_rules_close(holder_of(&r), &change);
    return apply(all, &r, diag);
}

/* A new consumer would choose its position later, but the range needs it. */
static enum status begin_now(struct reader *to, const struct progress *giver,
                             struct diag *diag)
{
    struct application *app = giver->app;
    const int64_t passed = checkpoints_highest(&giver->checkpoints);
    const int64_t now = giver->mark.mark > passed ? giver->mark.mark : passed;
    enum status status = registry_subscribe(
        app->db, &to->name, to->ranges.source, app->settings->partitions,
        &app->ids, clock_now(&app->clock), &to->row, diag);

    if (status == STATUS_OK)
        status = db_execute(app->db,
                            SQL(CHECKPOINT_BEGIN, db_string(to->row.id),
                                db_string(to->ranges.source), db_integer(now)),
                            NULL, diag);
    return status == STATUS_OK ? progress_read(&to->progress, to->row.id,
                                               to->ranges.arena, diag)
                               : status;
}

static enum status follow_move(struct activations *all, const struct moves *m,
                               const struct move *move, size_t source,
                               struct diag *diag)
{
    const struct declaration *d = declaration_source(move->to->d, source);
    struct reader from, to;
    enum status status = read_reader(all, m, move->from->name, d, &from, diag);

    if (status == STATUS_OK)
        status = missed_ranges_read(&from.ranges, true, diag);
    if (status != STATUS_OK || from.ranges.count == 0)
        return status;
    status = read_reader(all, m, move->to->name, d, &to, diag);
    /* A taker that is halted before its start has taken nothing yet. */
    if (move->to->is_new && moves_is_held(&to.row))
        return status;
    if (status == STATUS_OK && d->starts_now)
        status = begin_now(&to, &from.progress, diag);
    if (status != STATUS_OK)
        return status;
    missed_rules_follow(holder_of(&from), holder_of(&to), move);
    status = apply(all, &from, diag);
    return status == STATUS_OK ? apply(all, &to, diag) : status;
}

enum status missed_record_close(struct activations *all, const struct moves *m,
                                struct diag *diag)
{
    enum status status = STATUS_OK;

    for (const struct activation *c = all->list; c < all->list + all->count;
         c++)
        for (size_t s = 0; status == STATUS_OK && s < c->declaration->nsources;
             s++)
            if (c->next.role != OWNER_NONE &&
                !declaration_is_projection(c->declaration))
                status = close_source(all, m, c, s, diag);
    for (size_t i = 0; all->whole && i < m->count; i++)
        for (size_t s = 0;
             status == STATUS_OK && s < m->list[i].to->d->nsources; s++)
            if (!m->list[i].doubtful && m->list[i].from != m->list[i].to)
                status = follow_move(all, m, &m->list[i], s, diag);
    return status;
}
