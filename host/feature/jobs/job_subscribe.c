#include "feature/jobs/job_subscribe.h"

#include "app/tries.h"
#include "app/typed_events.h"
#include "base/shell.h"
#include "feature/jobs/job_operate.h"
#include "feature/jobs/job_past.h"
#include "model/saga/saga_round.h"

static bool is_active(const struct job_subscriptions *list, const char *name)
{
    JOB_SUBSCRIPTION_EACH (s, list, true)
        if (s->release != NULL && strcmp(s->listener.name, name) == 0)
            return true;
    return false;
}

/* After the rollback of a rename, the earlier name continues the work. Jobs for
 * the later name would repeat that work when it returns. */
static enum status find_listener(const struct typed_env *env,
                                 const struct job_subscriptions *list,
                                 struct job_fate *fate, struct diag *diag)
{
    const struct declaration *stored = &fate->stored.listener;
    const struct declaration *all = env->types->listeners;
    struct job_past past;
    enum status status;

    for (size_t i = 0; i < env->types->nlisteners; i++)
        if (job_subscription_is_of(&fate->stored, &all[i]))
            fate->listener = &all[i];
    if (fate->listener != NULL)
        return STATUS_OK;
    status = job_past_read(env, stored->name, &past, diag);
    for (size_t i = 0; status == STATUS_OK && i < env->types->nlisteners; i++)
        if (!is_active(list, all[i].name) &&
            (job_belongs_to(all[i].name, stored) ||
             job_past_has_name(&past, all[i].name)))
            fate->listener = &all[i];
    return status;
}

enum status job_subscribe_compare(const struct typed_env *env,
                                  const char *application,
                                  struct job_fates *fates, struct diag *diag)
{
    struct job_subscriptions list;
    enum status status = job_subscription_list(env, &list, diag);

    *fates = (struct job_fates){
        arena_alloc(env->arena, list.count * sizeof(*fates->items) + 1), 0};
    JOB_SUBSCRIPTION_EACH (s, &list, status == STATUS_OK) {
        struct job_fate fate = {.stored = *s};

        if (s->application != NULL && strcmp(s->application, application) != 0)
            continue;
        status = find_listener(env, &list, &fate, diag);
        fate.handled = fate.listener != NULL &&
                       declaration_reads(fate.listener, text_of(s->type));
        fates->items[fates->count++] = fate;
    }
    return status;
}

const struct job_subscription *job_subscribe_find(const struct job_fates *fates,
                                                  const char *listener,
                                                  const char *type)
{
    for (size_t i = 0; i < fates->count; i++) {
        const struct job_subscription *s = &fates->items[i].stored;

        if (strcmp(s->listener.name, listener) == 0 &&
            strcmp(s->type, type) == 0)
            return s;
    }
    return NULL;
}

static enum status carry_over(const struct typed_env *env,
                              const char *application,
                              const struct job_fate *fate, struct diag *diag)
{
    const struct declaration *d = fate->listener;
    struct job_subscription s = fate->stored;
    const bool renamed = d != NULL && strcmp(d->name, s.listener.name) != 0;
    /* No emitter creates the jobs of a saga's call. */
    const bool ends = fate->handled
                          ? renamed || d->delivery.mode != DELIVERY_DEFERRED
                          : strcmp(s.type, SAGA_ROUND_CALL) == 0;
    enum status status = ends || renamed
                             ? job_subscription_delete(env, &s, diag)
                             : STATUS_OK;

    if (status != STATUS_OK || ends || fate->handled ||
        (!renamed && s.release == NULL && s.application != NULL))
        return status;
    if (d != NULL)
        s.listener = *d;
    s.application = application;
    s.release = NULL;
    return job_subscription_put(env, &s, diag);
}

static enum status subscribe(const struct typed_env *env,
                             const char *application,
                             const struct job_fates *fates,
                             const struct declaration *d, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < d->ntypes; i++) {
        const struct job_subscription s = {
            .type = arena_string(env->arena, d->types[i]),
            .listener = *d,
            .application = application,
            .release = env->version};
        const struct job_subscription *stored = job_subscribe_find(
            fates, d->name, s.type);

        if (stored == NULL || stored->application == NULL ||
            !text_equal(text_of(stored->release), text_of(s.release)))
            status = job_subscription_put(env, &s, diag);
    }
    return status;
}

enum status job_subscribe_deploy(const struct typed_env *env,
                                 const char *application, struct diag *diag)
{
    const struct declaration *all = env->types->listeners;
    struct job_fates fates;
    enum status status = job_subscribe_compare(env, application, &fates, diag);

    for (size_t i = 0; status == STATUS_OK && i < fates.count; i++)
        status = carry_over(env, application, &fates.items[i], diag);
    for (size_t i = 0; status == STATUS_OK && i < env->types->nlisteners; i++)
        if (all[i].delivery.mode == DELIVERY_DEFERRED)
            status = subscribe(env, application, &fates, &all[i], diag);
    return status;
}

enum status job_subscribe_clear(struct application *app, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const struct typed_env env = typed_events_env(app, NULL, &arena);
    struct job_subscriptions list;
    enum status status = job_subscription_list(&env, &list, diag);

    JOB_SUBSCRIPTION_EACH (s, &list, status == STATUS_OK)
        status = job_subscription_delete(&env, s, diag);
    arena_free(&arena);
    return status;
}

struct ending {
    struct typed_env env;
    const struct job_subscription *subscription;
    struct job_operation jobs;
};

static enum status end_one(void *arg, struct diag *diag)
{
    struct ending *e = arg;
    enum status status = db_begin(e->env.db, diag);

    if (status == STATUS_OK)
        status = job_subscription_delete(&e->env, e->subscription, diag);
    status = db_end(e->env.db, status, diag);
    e->jobs.filter.type = e->subscription->type;
    return status == STATUS_OK ? job_operate_delete(&e->env, &e->jobs, diag)
                               : status;
}

enum status job_subscribe_end(struct application *app, const char *listener,
                              struct operate_result *result, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct ending e = {.env = typed_events_env(app, app->script, &arena),
                       .jobs.filter.listener = listener};
    struct job_subscriptions list;
    enum status status = job_subscription_list(&e.env, &list, diag);

    JOB_SUBSCRIPTION_EACH (s, &list, status == STATUS_OK) {
        if (s->release != NULL || strcmp(s->listener.name, listener) != 0)
            continue;
        e.subscription = s;
        status = tries_run(app->db, end_one, &e, diag);
    }
    if (e.subscription != NULL)
        *result = (struct operate_result){.type = OPERATE_JOB_HANDLER,
                                          .name = listener,
                                          .changed = true,
                                          .gone = !is_active(&list, listener),
                                          .undelivered = e.jobs.changed};
    arena_free(&arena);
    return status;
}

void job_subscribe_describe(const struct job_fate *fate, struct buffer *out)
{
    const struct declaration *d = fate->listener;
    const char *name = d != NULL ? d->name : fate->stored.listener.name;

    buffer_printf(out,
                  "deferred listener '%s' has no handler for events of type "
                  "'%s', but keeps getting their jobs; they are blocked%s "
                  "until the handler returns; if it is removed for good, run "
                  "`moontide unsubscribe ",
                  name, fate->stored.type,
                  d != NULL && d->delivery.ordered
                      ? ", and hold back the later jobs of their keys,"
                      : "");
    shell_append_word(out, text_of(name));
    buffer_append_char(out, '`');
}
