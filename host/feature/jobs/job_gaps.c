/*
 * Two gaps of one handler are never merged. The events between them have had
 * jobs, and a replay would repeat those that were deleted or cancelled.
 */
#include "feature/jobs/job_gaps.h"

#include "base/shell.h"
#include "feature/jobs/job_gap_store.h"
#include "feature/jobs/job_past.h"
#include "model/typed/job_store.h"

#include <assert.h>

#define KEPT_US (INT64_C(7) * 86400 * CLOCK_SECOND)

/* --- opening -------------------------------------------------------------- */

static bool has_route(const struct job_routes *stored, const char *type,
                      const struct declaration *d)
{
    for (size_t i = 0; i < stored->count; i++)
        if (strcmp(stored->items[i].type, type) == 0 &&
            (job_belongs_to(stored->items[i].listener.name, d) ||
             job_belongs_to(d->name, &stored->items[i].listener)))
            return true;
    return false;
}

/* Finds a deferred listener that gains the type, other than `except`. */
static enum status find_successor(const struct typed_env *env,
                                  const struct state_table *state,
                                  const char *type, const char *except,
                                  const struct declaration **successor,
                                  struct diag *diag)
{
    struct event_types bare = *env->types;
    struct typed_env all = *env;
    struct job_routes stored;
    enum status status;

    bare.nlisteners = 0; /* so that no route is left out */
    all.types = &bare;
    status = job_routes_list(&all, state, &stored, diag);
    *successor = NULL;
    for (size_t i = 0; status == STATUS_OK && i < env->types->nlisteners; i++) {
        const struct declaration *d = &env->types->listeners[i];

        if (d->delivery.mode == DELIVERY_DEFERRED &&
            declaration_reads(d, text_of(type)) && !job_belongs_to(except, d) &&
            !has_route(&stored, type, d))
            *successor = d;
    }
    return status;
}

enum status job_gaps_losses(const struct typed_env *env,
                            const struct state_table *state,
                            struct job_losses *losses, struct diag *diag)
{
    struct job_routes lost = {.count = 0};
    enum status status = job_routes_list(env, state, &lost, diag);

    *losses = (struct job_losses){
        arena_alloc(env->arena, lost.count * sizeof(struct job_loss) + 1), 0};
    for (size_t i = 0; status == STATUS_OK && i < lost.count; i++) {
        struct job_loss *loss = &losses->items[losses->count++];

        loss->route = lost.items[i];
        status = find_successor(env, state, loss->route.type,
                                loss->route.listener.name, &loss->successor,
                                diag);
    }
    return status;
}

/* A listener that becomes synchronous misses no event. */
static const struct declaration *namesake_of(const struct event_types *types,
                                             const struct job_gap *gap)
{
    for (size_t i = 0; i < types->nlisteners; i++)
        if (strcmp(types->listeners[i].name, gap->listener) == 0 &&
            declaration_reads(&types->listeners[i], text_of(gap->type)))
            return &types->listeners[i];
    return NULL;
}

/* A listener's return closes its gap in a later transaction, which may have
 * failed. */
static bool is_open(const struct job_gaps *gaps, const struct job_gap *gap)
{
    for (size_t i = 0; i < gaps->count; i++)
        if (gaps->items[i].until == 0 &&
            strcmp(gaps->items[i].listener, gap->listener) == 0 &&
            strcmp(gaps->items[i].type, gap->type) == 0)
            return true;
    return false;
}

/* Adds what the scripts mean for a gap that stays open. */
static enum status update(const struct typed_env *env,
                          const struct state_table *state, struct job_gap *gap,
                          struct diag *diag)
{
    const struct event_type *type = typed_find(env->types, text_of(gap->type));
    const struct declaration *successor = NULL;
    enum status status;

    if (type == NULL || gap->until != 0)
        return STATUS_OK;
    status = find_successor(env, state, gap->type, gap->listener, &successor,
                            diag);
    if (status != STATUS_OK ||
        (successor == NULL && (type->recorded || !gap->recorded)))
        return status;
    gap->recorded &= type->recorded;
    if (successor != NULL)
        gap->successor = successor->name;
    return job_gap_store_put(state, gap, diag);
}

enum status job_gaps_open(const struct typed_env *env,
                          const struct state_table *state, struct diag *diag)
{
    struct job_losses losses = {.count = 0};
    struct job_gaps gaps;
    enum status status;

    if (env->types->count == 0)
        return STATUS_OK;
    status = job_gap_store_read(env, state, &gaps, diag);
    for (size_t i = 0; status == STATUS_OK && i < gaps.count; i++)
        if (namesake_of(env->types, &gaps.items[i]) == NULL)
            status = update(env, state, &gaps.items[i], diag);
    if (status == STATUS_OK)
        status = job_gaps_losses(env, state, &losses, diag);
    for (size_t i = 0; status == STATUS_OK && i < losses.count; i++) {
        const struct job_loss *loss = &losses.items[i];
        struct job_gap gap = {
            .listener = loss->route.listener.name,
            .type = loss->route.type,
            .recorded = typed_find(env->types, text_of(loss->route.type))
                            ->recorded,
            .successor = loss->successor != NULL ? loss->successor->name
                                                 : NULL};

        if (namesake_of(env->types, &gap) != NULL || is_open(&gaps, &gap))
            continue;
        status = job_gap_store_now(env, &gap.since, diag);
        if (status == STATUS_OK)
            status = job_gap_store_put(state, &gap, diag);
    }
    return status;
}

/* --- closing -------------------------------------------------------------- */

/* A gap's handler in the scripts, under any of the listener's names. */
struct handler_found {
    const struct declaration *listener; /* NULL: the scripts lack it */
    struct job_past past;
};

static enum status find_handler(const struct typed_env *env,
                                const struct job_gap *gap,
                                struct handler_found *found, struct diag *diag)
{
    enum status status = STATUS_OK;

    *found = (struct handler_found){.listener = NULL};
    for (size_t i = 0; status == STATUS_OK && found->listener == NULL &&
                       i < env->types->nlisteners;
         i++) {
        const struct declaration *d = &env->types->listeners[i];

        if (d->delivery.mode != DELIVERY_DEFERRED ||
            !declaration_reads(d, text_of(gap->type)))
            continue;
        status = job_past_read(env, d->name, &found->past, diag);
        if (status == STATUS_OK &&
            job_past_has_name(&found->past, gap->listener))
            found->listener = d;
    }
    if (found->listener == NULL)
        *found = (struct handler_found){
            .listener = namesake_of(env->types, gap)};
    return status;
}

static bool has_expired(const struct job_gap *gap, int64_t now)
{
    return gap->until != 0 && now - gap->until > KEPT_US;
}

static enum status close_gap(const struct typed_env *env,
                             const struct state_table *state,
                             const struct job_gap *gap, int64_t now,
                             struct diag *diag)
{
    struct handler_found found;
    struct job_gap closed = *gap;
    enum status status = find_handler(env, gap, &found, diag);

    if (status != STATUS_OK || found.listener == NULL)
        return status;
    closed.until = now;
    status = db_begin(env->db, diag);
    if (status == STATUS_OK)
        status = job_gap_store_delete(state, gap, diag);
    if (status == STATUS_OK)
        status = job_gap_store_put(state, &closed, diag);
    return db_end(env->db, status, diag);
}

enum status job_gaps_close(const struct typed_env *env,
                           const struct state_table *state, struct diag *diag)
{
    struct job_gaps gaps = {.count = 0};
    enum status status = env->types->count > 0
                             ? job_gap_store_read(env, state, &gaps, diag)
                             : STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < gaps.count; i++)
        if (gaps.items[i].until == 0)
            status = close_gap(env, state, &gaps.items[i], gaps.now, diag);
        else if (has_expired(&gaps.items[i], gaps.now))
            status = job_gap_store_delete(state, &gaps.items[i], diag);
    return status;
}

/* --- reporting and filling ------------------------------------------------ */

static bool can_replay(const struct typed_env *env, const struct job_gap *gap,
                       const struct declaration *listener)
{
    return gap->recorded && listener->delivery.mode == DELIVERY_DEFERRED &&
           typed_find(env->types, text_of(gap->type))->recorded;
}

static void append_time(struct buffer *out, const char *lead, int64_t time)
{
    char text[CLOCK_TEXT_SIZE];

    clock_format(time, text);
    buffer_printf(out, " %s %s", lead, text);
}

static void append_command(struct buffer *out, const struct job_gap *gap,
                           const char *listener)
{
    buffer_printf(out, "; %s`moontide jobs replay ",
                  gap->until == 0 ? "after the deployment, " : "");
    shell_append_word(out, text_of(listener));
    buffer_append_string(out, " --missing --type ");
    shell_append_word(out, text_of(gap->type));
    append_time(out, "--since", gap->since);
    if (gap->until != 0)
        append_time(out, "--until", gap->until);
    buffer_append_string(out, "` creates them");
}

static void append_replay(struct buffer *out, const struct job_gap *gap,
                          const struct handler_found *found)
{
    append_command(out, gap, found->listener->name);
    /* Without an end, a replay refuses events whose jobs it cannot find. */
    if (gap->until == 0)
        buffer_append_string(out, "; if that is refused, `moontide status` "
                                  "prints the replay with the gap's end");
    if (gap->successor != NULL &&
        !job_past_has_name(&found->past, gap->successor))
        buffer_printf(out,
                      "; '%s' handled that type meanwhile, so the replay may "
                      "repeat its work",
                      gap->successor);
    /* Hosts that still had the handler created jobs for their own events. */
    if (found->past.kept_since > gap->since)
        buffer_append_string(
            out,
            "; jobs of that period that jobs.keep has deleted would run again");
}

static void describe(const struct typed_env *env, const struct job_gap *gap,
                     const struct handler_found *found, job_gaps_fn fn,
                     void *arg)
{
    struct buffer out = BUFFER_EMPTY;

    buffer_printf(&out, "listener '%s' got no jobs for events of type '%s'",
                  found->listener->name, gap->type);
    append_time(&out, gap->until != 0 ? "from" : "since", gap->since);
    if (gap->until != 0)
        append_time(&out, "to", gap->until);
    buffer_append_string(
        &out,
        ", because a rollback or another deployment had removed its handler");
    if (can_replay(env, gap, found->listener))
        append_replay(&out, gap, found);
    else
        buffer_append_string(&out, "; a replay needs a deferred listener and a "
                                   "type that was recorded");
    fn(arg, found->listener->name, out.data);
    buffer_free(&out);
}

enum status job_gaps_preview(const struct typed_env *env,
                             const struct state_table *state, job_gaps_fn fn,
                             void *arg, struct diag *diag)
{
    struct job_gaps gaps = {.count = 0};
    enum status status = env->types->nlisteners > 0
                             ? job_gap_store_read(env, state, &gaps, diag)
                             : STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < gaps.count; i++) {
        struct handler_found found = {.listener = NULL};

        if (gaps.items[i].until == 0)
            status = find_handler(env, &gaps.items[i], &found, diag);
        if (status == STATUS_OK && found.listener != NULL)
            describe(env, &gaps.items[i], &found, fn, arg);
    }
    return status;
}

enum status job_gaps_report(const struct typed_env *env,
                            const struct state_table *state, int64_t keep_us,
                            job_gaps_fn fn, void *arg, struct diag *diag)
{
    struct job_gaps gaps = {.count = 0};
    enum status status = env->types != NULL && env->types->nlisteners > 0
                             ? job_gap_store_read(env, state, &gaps, diag)
                             : STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < gaps.count; i++) {
        const struct job_gap *gap = &gaps.items[i];
        struct handler_found found = {.listener = NULL};
        struct typed_page page = {.after.stored_at = gap->since};
        bool stored;

        if (gap->until != 0 && !has_expired(gap, gaps.now))
            status = find_handler(env, gap, &found, diag);
        if (status != STATUS_OK || found.listener == NULL)
            continue;
        /* Only a complete history can show that no event was missed. */
        stored = can_replay(env, gap, found.listener) &&
                 (keep_us == 0 || gap->since >= gaps.now - keep_us);
        if (stored)
            status = typed_store_page(
                env, typed_find(env->types, text_of(gap->type)), gap->until - 1,
                &page, diag);
        if (!stored || status != STATUS_OK || page.count > 0)
            describe(env, gap, &found, fn, arg);
    }
    return status;
}

enum status job_gaps_fill(const struct typed_env *env,
                          const struct declaration *listener, const char *type,
                          const struct search *period, struct diag *diag)
{
    const struct state_table state = state_table_of(env->db, env->names);
    struct job_gaps gaps = {.count = 0};
    enum status status = job_gap_store_read(env, &state, &gaps, diag);

    assert(listener != NULL);
    for (size_t i = 0; status == STATUS_OK && i < gaps.count; i++) {
        const struct job_gap *gap = &gaps.items[i];
        struct handler_found found;

        if (gap->until == 0 || period->since > gap->since ||
            (period->until != 0 && period->until < gap->until) ||
            (type != NULL && strcmp(type, gap->type) != 0))
            continue;
        status = find_handler(env, gap, &found, diag);
        if (status == STATUS_OK && found.listener == listener &&
            can_replay(env, gap, listener))
            status = job_gap_store_delete(&state, gap, diag);
    }
    return status;
}
