#include "engine/core/acting_owner.h"

#include "engine/rows/reservation.h"
#include "sql_statements.h"

#define CHECK_US CLOCK_SECOND

static enum status stop(struct consumer *c, struct diag *diag)
{
    c->acting_owner.stopped = c->declaration.superseded = true;
    c->declaration.unchecked = true;
    return diag_set(diag, STATUS_REFUSED,
                    "%s '%s' has reached an event that only later scripts "
                    "handle, and waits until a host can run those; if none has "
                    "them, deploy them again, or run `moontide reload` on this "
                    "host or restart it to go back to its scripts",
                    c->name.type, c->name.name);
}

enum status acting_owner_wait(struct consumer *c, struct diag *diag)
{
    struct consumer_acting_owner *s = &c->acting_owner;

    if (!s->only_reserved)
        return stop(c, diag);
    if (!s->wait_logged)
        log_write(
            c->env->log, LOG_WARN,
            &(struct log_about){.consumer = c->name.name, .topic = c->source},
            "waits before position %lld, " RESERVATION_REMEDY,
            (long long)s->clear_through + 1);
    s->wait_logged = true;
    return STATUS_OK;
}

/* The other workers leave the consumer. Unlike a new assignment, that needs no
 * agreement: a worker that knows no reservations just keeps its share. */
static enum status leave_to_one(struct consumer *c, struct diag *diag)
{
    const struct consumer_env *env = c->env;
    int64_t one;
    bool other = false;
    enum status status = db_query_int64(
        env->db,
        SQL(MEMBER_PRECEDES, db_string(c->name.type), db_string(c->name.name),
            db_string(env->instance)),
        &one, &other, diag);

    if (status != STATUS_OK || !other)
        return status;
    c->declaration.superseded = c->declaration.unchecked = true;
    return diag_set(
        diag, STATUS_REFUSED,
        "another worker runs all partitions of %s '%s' while a restarted host "
        "has older "
        "scripts with another key function, so that a rollback stays possible",
        c->name.type, c->name.name);
}

enum status acting_owner_load(struct consumer *c, const struct owner *owner,
                              struct diag *diag)
{
    struct consumer_acting_owner *s = &c->acting_owner;
    struct reservation all = {.single_owner = false};
    const struct state_table state = state_table_of(c->env->db, c->env->names);
    enum status status;

    if (s->stopped && owner->is_acting)
        return stop(c, diag);
    arena_free(&s->arena);
    *s = (struct consumer_acting_owner){.only_reserved = !owner->is_acting,
                                        .wait_logged = s->wait_logged &&
                                                       s->count > 0};
    if (!owner->is_acting && !owner->is_reserved)
        return STATUS_OK;
    status = owner_awaited_read(&state, owner, &s->arena, &all.awaited, diag);
    if (status == STATUS_OK && s->only_reserved)
        status = reservation_read(&state, owner, c->declaration.version,
                                  &s->arena, &all, diag);
    s->types = all.awaited.types;
    s->count = all.awaited.count;
    s->clear_through = all.awaited.after;
    s->single_owner = all.single_owner;
    if (s->only_reserved && !reservation_is_empty(&all))
        s->check_at = clock_monotonic() + CHECK_US;
    return status == STATUS_OK && s->single_owner && c->env->live
               ? leave_to_one(c, diag)
               : status;
}

bool acting_owner_is_outdated(const struct consumer *c)
{
    return c->acting_owner.check_at != 0 &&
           clock_monotonic() >= c->acting_owner.check_at;
}

bool acting_owner_awaits(const struct consumer *c, struct text name,
                         struct failure *failure)
{
    for (size_t i = 0; i < c->acting_owner.count; i++)
        if (text_equal(c->acting_owner.types[i], name)) {
            failure_set(failure, false, "held",
                        "only %s scripts handle '" TEXT_FORMAT
                        "'; deploy them again",
                        c->acting_owner.only_reserved ? "older" : "later",
                        TEXT_ARGS(name));
            failure->waits = true;
            return true;
        }
    return false;
}

enum status acting_owner_limit(struct consumer *c, int64_t *upto,
                               struct diag *diag)
{
    struct consumer_acting_owner *s = &c->acting_owner;
    const struct event_filter filter = {
        .types = s->types,
        .ntypes = s->count,
        .aggregates = c->options.filter.aggregates,
        .naggregates = c->options.filter.naggregates};
    struct event_page page = {.count = 0};
    int64_t lowest = *upto;
    enum status status = STATUS_OK;

    if (s->count == 0)
        return STATUS_OK;
    for (size_t i = 0; i < c->leases.count; i++)
        if (c->checkpoints.reached.position[c->leases.mine[i]] < lowest)
            lowest = c->checkpoints.reached.position[c->leases.mine[i]];
    if (lowest > s->clear_through) {
        s->clear_through = lowest;
        s->found = false;
    }
    while (status == STATUS_OK && !s->found && s->clear_through < *upto) {
        const struct event_range range = {s->clear_through, *upto, 1, 1};

        status = event_page_read(c->topic, c->env->db, &filter, &range, &page,
                                 diag);
        s->found = status == STATUS_OK && page.count > 0;
        if (status == STATUS_OK)
            s->clear_through = s->found ? page.messages[0].position - 1
                                        : page.through;
    }
    event_page_free(&page);
    if (s->clear_through < *upto)
        *upto = s->clear_through;
    return status;
}
