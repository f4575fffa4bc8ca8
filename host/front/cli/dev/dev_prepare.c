#include "front/cli/dev/dev_prepare.h"

#include "app/deploy/plan/plan_aggregates.h"
#include "app/deploy/plan/plan_one_way.h"
#include "app/feature.h"
#include "engine/rows/former.h"
#include "engine/rows/shadow.h"
#include "feature/jobs/job_subscribe.h"
#include "front/cli/dev/dev_advice.h"
#include "front/cli/dev/dev_derived.h"
#include "front/cli/dev/dev_effects.h"
#include "front/cli/dev/dev_stranded.h"
#include "sql_statements.h"
#include "store/source/source_store.h"

/* One remedy can reveal another finding. */
#define ROUNDS 3

static enum status make_plan(const struct dev_change *change, struct plan *plan,
                             struct diag *diag)
{
    *plan = (struct plan){.app = change->app,
                          .script = change->app->script,
                          .occasion = PLAN_PREVIEW,
                          .is_edit = true,
                          .skips_sources = true};
    return plan_make(plan, diag);
}

struct registered {
    struct arena *arena;
    struct consumer_name *names;
    size_t count;
};

static enum status take_consumer(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct registered *all = arg;

    (void)diag;
    all->names = arena_grow(all->arena, all->names, all->count,
                            sizeof(*all->names));
    all->names[all->count++] = (struct consumer_name){
        arena_string(all->arena, db_get_text(row, 1)),
        arena_string(all->arena, db_get_text(row, 2))};
    return STATUS_OK;
}

/* A renamed projection is built again, so that it may change in the same save.
 */
static bool continues(const struct dev_change *change, const struct plan *plan,
                      const struct consumer_name *name)
{
    for (size_t i = 0; i < change->count; i++) {
        const struct declaration *d = &change->list[i];
        const bool renamed = !declaration_is_projection(d) &&
                             plan_has(plan, CHANGE_RENAMED, d->name);
        bool same = strcmp(d->name, name->name) == 0;

        for (size_t k = 0; renamed && k < d->nrenamed_from; k++)
            same |= text_equal(d->renamed_from[k], text_of(name->name));
        if (same && strcmp(declaration_consumer_type(d), name->type) == 0)
            return true;
    }
    return shadow_name_stem(name->name) > 0;
}

static enum status forget(struct dev_change *change,
                          const struct consumer_name *name, struct diag *diag)
{
    enum status status = STATUS_OK;
    bool existed;

    dev_screen_say(change->screen, DEV_PLAIN, "removed %s %s", name->type,
                   name->name);
    if (strcmp(name->type, CONSUMER_TYPE_SAGA) == 0)
        status = dev_stranded_all(change, name->name, diag);
    else if (strcmp(name->type, CONSUMER_TYPE_PROJECTION) == 0)
        status = dev_derived_clear(change, name->name, diag);
    return status == STATUS_OK
               ? dev_change_unsubscribe(change, name, &existed, diag)
               : status;
}

static enum status forget_removed(struct dev_change *change,
                                  const struct plan *plan, struct diag *diag)
{
    struct application *app = change->app;
    struct registered all = {.arena = &change->arena};
    enum status status = db_rows_each(app->db, SQL(STATUS_CONSUMERS),
                                      take_consumer, &all, diag);

    for (size_t i = 0; status == STATUS_OK && i < all.count; i++)
        if (!continues(change, plan, &all.names[i]))
            status = forget(change, &all.names[i], diag);
    return status;
}

/* A name may return after a rename, as when the user switches branches. */
static enum status free_names(struct dev_change *change,
                              const struct plan *plan, struct diag *diag)
{
    struct application *app = change->app;
    enum status status = db_begin(app->db, diag);

    for (size_t i = 0; status == STATUS_OK && i < change->count; i++) {
        const struct declaration *d = &change->list[i];
        const bool projects = declaration_is_projection(d);
        const char *name = projects
                               ? d->name
                               : former_name_of(
                                     &(struct consumer_name){
                                         declaration_consumer_type(d), d->name},
                                     &change->arena);
        const char *successor;

        status = former_read(app->db, name, &change->arena, &successor, diag);
        if (status == STATUS_OK && successor != NULL &&
            (projects || !plan_has(plan, CHANGE_RENAMED, d->name)))
            status = former_write(app->db, name, projects ? name : NULL, diag);
    }
    return db_end(change->app->db, status, diag);
}

/* The positions of a real source mean nothing in its empty stand-in. */
static enum status forget_sources(struct dev_change *change, struct diag *diag)
{
    struct application *app = change->app;
    const struct source_declarations *sources = script_sources(app->script);
    struct buffer topic = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < sources->count; i++) {
        buffer_clear(&topic);
        buffer_printf(&topic, TOPIC_TABLE "%s",
                      sources->items[i].text[SOURCE_NAME]);
        status = source_store_write(app->db, &app->settings->names, topic.data,
                                    &(struct source_stored){.mark = 0}, diag);
        if (status == STATUS_OK)
            status = source_store_write_notes(
                app->db, &app->settings->names, topic.data,
                &(struct source_notes){.lineage = 0}, diag);
    }
    buffer_free(&topic);
    return status;
}

static enum status accept_values(struct dev_change *change,
                                 const struct plan *plan, struct diag *diag)
{
    const struct manifest next = manifest_describe(plan->script,
                                                   &change->arena);
    enum status status = dev_change_run(change, "tags.index",
                                        DEV_ARGS("again", "true"), NULL, diag);

    for (size_t i = 0; status == STATUS_OK && i < next.count; i++)
        if (strcmp(next.entries[i].key, MANIFEST_SPELLING) == 0)
            status = manifest_put(&change->state, &plan->previous,
                                  &next.entries[i], diag);
    return status;
}

/* Handles the findings that do not depend on the consumers' progress. */
static enum status handle_finding(struct dev_change *change,
                                  const struct plan *plan,
                                  const struct finding *f, struct diag *diag)
{
    const struct declaration *d = dev_change_find(change, f->name);

    if (d != NULL && !declaration_is_projection(d) &&
        (f->change == CHANGE_CODE || f->change == CHANGE_RENAMED))
        dev_screen_say(change->screen, DEV_PLAIN, "%s %s %s",
                       f->change == CHANGE_CODE ? "updated" : "renamed",
                       declaration_consumer_type(d), d->name);
    /* Only a reload could compare the old ids with the new ones. */
    if (f->change == CHANGE_SAGA_IDS && d != NULL)
        return dev_stranded_sagas(change, d, plan, f->change, diag);
    if (f->change == CHANGE_ENVIRONMENT)
        return dev_stranded_typed(change, diag);
    if (f->change == CHANGE_MISSED_EVENTS || f->change == CHANGE_OLDER_TAG)
        return accept_values(change, plan, diag);
    if (f->change == CHANGE_REMOVED_TAG || f->change == CHANGE_SPELLING)
        return dev_change_run(change, "tags.prune", DEV_ARGS(NULL), NULL, diag);
    return STATUS_OK;
}

/* An aggregate or an event type may have the name of a consumer. A finding has
 * no kind, so their inspections are repeated to recognize their findings. */
static enum status drop_findings_of_events(struct plan *plan, struct diag *diag)
{
    struct finding *all = plan->findings;
    const size_t count = plan->count;
    size_t kept = 0;
    enum status status;

    plan->findings = NULL;
    plan->count = 0;
    status = plan_aggregates(plan, diag);
    if (status == STATUS_OK)
        status = plan_one_way(plan, diag);
    for (size_t i = 0; i < count; i++) {
        bool repeated = false;

        for (size_t k = 0; k < plan->count; k++)
            repeated |= strcmp(all[i].message, plan->findings[k].message) == 0;
        if (!repeated)
            all[kept++] = all[i];
    }
    plan->findings = all;
    plan->count = kept;
    return status;
}

static bool concerns_position(enum change c)
{
    return c == CHANGE_KEY || c == CHANGE_NO_MOVE ||
           c == CHANGE_LIKELY_RENAME || c == CHANGE_ARCHIVED;
}

/* The default for any finding that blocks a listener, saga or route: a saga
 * loses its stranded instances, and if that is not enough for a start, the
 * consumer starts again from now. */
static enum status unblock(struct dev_change *change, const struct plan *plan,
                           const struct finding *f, int round,
                           struct diag *diag)
{
    const struct declaration *d = dev_change_find(change, f->name);
    bool existed;

    if (d == NULL || declaration_is_projection(d) ||
        f->change == CHANGE_QUERY || f->change == CHANGE_ENVIRONMENT ||
        f->change == CHANGE_LISTENER_TABLE ||
        plan_verdict(f->change) < VERDICT_HALT)
        return STATUS_OK;
    if (round == 0 && d->kind == DECLARATION_SAGA &&
        !concerns_position(f->change))
        return dev_stranded_sagas(change, d, plan, f->change, diag);
    if (f->change == CHANGE_STRANDED || f->change == CHANGE_DEADLINE ||
        f->change == CHANGE_STATE)
        return STATUS_OK;
    return dev_change_unsubscribe(
        change, &(struct consumer_name){declaration_consumer_type(d), d->name},
        &existed, diag);
}

static enum status unblock_all(struct dev_change *change, struct diag *diag)
{
    enum status status = STATUS_OK;
    bool blocked = true;

    for (int round = 0; status == STATUS_OK && blocked && round < ROUNDS;
         round++) {
        struct plan plan;

        status = make_plan(change, &plan, diag);
        if (status == STATUS_OK)
            status = drop_findings_of_events(&plan, diag);
        blocked = !plan_is_deployable(&plan);
        for (size_t i = 0; status == STATUS_OK && i < plan.count; i++)
            status = unblock(change, &plan, &plan.findings[i], round, diag);
        if (status == STATUS_OK && blocked)
            status = dev_effects_start(change, diag);
        plan_free(&plan);
    }
    return status;
}

enum status dev_prepare(struct dev_change *change, struct diag *diag)
{
    struct application *app = change->app;
    struct plan plan = {.count = 0};
    /* Scripts that no database would accept must not discard anything. */
    enum status status = feature_run(FEATURE_CHECK_SETTINGS, app, app->script,
                                     diag);

    if (status == STATUS_OK)
        status = feature_run(FEATURE_CHECK_SCRIPTS, app, app->script, diag);
    /* A handler that was commented out for a while is owed no jobs. */
    if (status == STATUS_OK)
        status = job_subscribe_clear(app, diag);
    if (status == STATUS_OK && change->switched)
        status = forget_sources(change, diag);
    if (status == STATUS_OK)
        status = make_plan(change, &plan, diag);
    if (status == STATUS_OK)
        status = forget_removed(change, &plan, diag);
    if (status == STATUS_OK)
        status = dev_derived_discard(change, &plan, diag);
    if (status == STATUS_OK)
        status = free_names(change, &plan, diag);
    if (status == STATUS_OK)
        status = dev_effects_start(change, diag);
    for (size_t i = 0; status == STATUS_OK && i < plan.count; i++)
        status = handle_finding(change, &plan, &plan.findings[i], diag);
    if (status == STATUS_OK && !plan_is_deployable(&plan))
        status = unblock_all(change, diag);
    /* The job of a call can only be deleted after its saga. */
    for (size_t i = 0; status == STATUS_OK && i < plan.count; i++)
        if (plan.findings[i].change == CHANGE_REMOVED &&
            plan.findings[i].name != NULL)
            status = dev_stranded_jobs(change, plan.findings[i].name, diag);
    if (status == STATUS_OK)
        dev_advice_print(change, &plan);
    plan_free(&plan);
    return status;
}

enum status dev_prepare_retry(struct dev_change *change, struct diag *diag)
{
    static const char *const ops[] = {"dead-letters.retry", "deadlines.retry",
                                      "jobs.retry", NULL};
    enum status status = STATUS_OK;
    int64_t count = 0;

    for (size_t i = 0; status == STATUS_OK && ops[i] != NULL; i++)
        status = dev_change_run(change, ops[i], DEV_ARGS("all", "true"), &count,
                                diag);
    if (count > 0)
        dev_screen_say(change->screen, DEV_PLAIN,
                       "retrying %lld failed message%s", (long long)count,
                       count == 1 ? "" : "s");
    return status;
}
