#include "app/deploy/plan/plan_consumer.h"

#include "app/deploy/facts/key_change.h"
#include "app/deploy/facts/totals.h"
#include "app/deploy/plan/consumer_rename.h"
#include "app/deploy/plan/plan_projection.h"
#include "app/deploy/plan/plan_sagas.h"
#include "app/deploy/plan/saga_ids.h"
#include "app/deploy/plan/saga_names.h"
#include "app/deploy/plan/undeclared.h"
#include "app/deploy/plan/unhandled.h"

/* One declaration, and what the database holds about it. */
struct subject {
    struct plan *plan;
    const struct declaration *d;
    const char *title; /* "FILE:LINE: KIND 'NAME'" */
    struct predecessor former;
    const char *stored_name; /* until a pending rename is applied */
    bool rekeys;
    struct declaration stored; /* with stored_name */
};

static const char *previous_entry(const struct subject *s, const char *key)
{
    return s->former.version[0] != '\0'
               ? manifest_get(&s->plan->previous, s->stored_name, key)
               : NULL;
}

/* The fingerprint shows that the key has changed, but not why. */
static void explain_strict(const struct subject *s)
{
    const char *previous = previous_entry(s, MANIFEST_STRICT);
    const bool strict = script_is_strict(s->plan->script);

    if (s->former.version[0] != '\0' &&
        !predecessor_keeps_key_text(&s->former, s->d) &&
        strict != (previous != NULL && strcmp(previous, "true") == 0))
        plan_add(s->plan, CHANGE_KEY_CODE, s->d->name,
                 "%s: strict is now %s, which changes the values that its key "
                 "reads; %s",
                 s->title, strict ? "on" : "off",
                 declaration_is_projection(s->d) ? "rebuild it"
                 : s->d->kind == DECLARATION_SAGA
                     ? "later events miss the sagas whose ids were spelled "
                       "differently"
                     : "deploy only while it has no lag");
}

/* Saga ids are stored, so a new function may miss the active instances. */
static enum status inspect_ids(const struct subject *s,
                               const struct declaration *prior, bool warns,
                               struct diag *diag)
{
    struct plan *plan = s->plan;
    const struct declaration *d = s->d;
    int64_t active;
    enum status status = undeclared_sagas(
        plan->app, declaration_consumer_type(d), s->stored_name, &active, diag);

    if (status != STATUS_OK || active == 0)
        return status;
    if (warns)
        plan_add(plan, CHANGE_SAGA_IDS, d->name,
                 "%s has %s, and %lld in progress; an event that now gives "
                 "another id misses its saga, so keep their ids (`moontide "
                 "sagas list %s` shows them)",
                 s->title,
                 predecessor_keeps_key_text(&s->former, d)
                     ? "an id function that depends on changed code or values"
                     : "a new id function",
                 (long long)active, d->name);
    if (prior == NULL && plan->former != NULL)
        plan_add(plan, CHANGE_FORMER, d->name,
                 "%s: its former id function needs a library that the current "
                 "release may not load here, so the ids cannot be compared; "
                 "set deploy.key, or run `moontide deploy --accept`",
                 s->title);
    return prior != NULL && !plan->for_status
               ? saga_ids_inspect(plan, prior, d, diag)
               : STATUS_OK;
}

static enum status inspect_key(struct subject *s, struct diag *diag)
{
    struct plan *plan = s->plan;
    const struct declaration *d = s->d;
    const struct key_change change = {
        plan->app, plan->former, plan->script,
        d,         &s->former,   plan->accepts == RELEASE_ACCEPTS_ALL};
    const struct declaration *prior = key_change_prior(&change);
    const bool reaches = predecessor_has_other_key(&s->former, d) &&
                         predecessor_keeps_key_text(&s->former, d);
    bool differs = true;
    enum status status = key_change_detect(&change, &s->rekeys, diag);

    explain_strict(s);
    if (status == STATUS_OK && reaches && prior != NULL)
        status = key_change_sample(&change, prior, &differs, diag);
    if (status == STATUS_OK && s->rekeys && d->kind == DECLARATION_SAGA) {
        plan_sagas_inspect_payloads(plan, d, s->stored_name);
        status = inspect_ids(
            s, prior, differs && !plan_has(plan, CHANGE_KEY_CODE, d->name),
            diag);
    }
    if (status == STATUS_OK && s->rekeys)
        status = key_change_check(&change, diag);
    s->rekeys |= reaches;
    if (reaches && differs)
        plan_add(plan, CHANGE_KEY_CODE, d->name,
                 "%s: code or values that its key depends on have changed, so "
                 "messages %s other keys; %s",
                 s->title, prior != NULL ? "get" : "may get",
                 declaration_is_projection(d)
                     ? "rebuild it"
                     : "deploy only while it has no lag");
    return plan_take(plan, CHANGE_KEY, d->name, status, diag);
}

/* A saga cannot be rebuilt, so its retractions must match what it added. */
static enum status check_retractions(const struct subject *s, struct diag *diag)
{
    struct application *app = s->plan->app;
    const struct key_change change = {app,  s->plan->former, s->plan->script,
                                      s->d, &s->former,      false};
    enum status status = key_change_check_undoing(&change, s->rekeys, diag);

    if (status != STATUS_OK || !s->d->applies_all ||
        s->former.consumer_id[0] == '\0' ||
        strncmp(s->former.version, s->d->version, FINGERPRINT_VERSION_PREFIX) ==
            0)
        return status;
    return totals_check_sources(app, s->former.consumer_id, s->d, diag);
}

static enum status inspect_saga(const struct subject *s, struct diag *diag)
{
    enum status status = plan_take(s->plan, CHANGE_RETRACTIONS, s->d->name,
                                   check_retractions(s, diag), diag);

    if (status != STATUS_OK)
        return status;
    return saga_names_inspect(
        &(struct saga_names){s->plan, s->d->name, s->title, &s->stored,
                             previous_entry(s, MANIFEST_DEADLINES),
                             previous_entry(s, MANIFEST_REPLIES), &s->former},
        diag);
}

/* With other code, `status` already notes the older read models. */
static void warn_of_inputs(const struct subject *s)
{
    const char *previous = previous_entry(s, MANIFEST_INPUTS);

    if (previous != NULL && strcmp(previous, s->d->state_reach) != 0)
        plan_add(s->plan, CHANGE_INPUTS, s->d->name,
                 "%s depends on a library that has changed, and its read "
                 "models keep the earlier "
                 "results; if these differ, run `moontide rebuild %s`",
                 s->title, s->d->name);
}

static void note_code(const struct subject *s)
{
    const char *dropped = unhandled_types(s->plan, s->d);

    plan_add(s->plan, CHANGE_CODE, s->d->name,
             "%s has changed; later messages use the new code%s%s", s->title,
             *dropped != '\0' ? ", which no longer handles " : "", dropped);
}

static bool has_change_since(const struct plan *plan, size_t first)
{
    for (size_t i = first; i < plan->count; i++)
        if (!plan->findings[i].is_in_effect)
            return true;
    return false;
}

static enum status inspect(struct subject *s, struct diag *diag)
{
    struct plan *plan = s->plan;
    struct application *app = plan->app;
    const struct declaration *d = s->d;
    struct consumer_name name = {declaration_consumer_type(d), d->name};
    struct plan_projection projection = {
        .plan = plan, .d = d, .title = s->title, .former = &s->former};
    const size_t before = plan->count;
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = predecessor_read(&plan->state, &plan->previous, &name,
                                  &plan->arena, &s->former, diag);
    if (status == STATUS_OK && !declaration_is_projection(d))
        status = consumer_rename_inspect(plan, d, &name.name, diag);
    s->stored = *d;
    s->stored.name = s->stored_name = name.name;
    if (status == STATUS_OK && name.name != d->name)
        status = predecessor_read(&plan->state, &plan->previous, &name,
                                  &plan->arena, &s->former, diag);
    if (status == STATUS_OK && !declaration_is_projection(d))
        status = unhandled_inspect(plan, d, s->title, diag);
    if (status == STATUS_OK && declaration_is_projection(d))
        status = plan_projection_judge(&projection, diag);
    if (status == STATUS_OK && !projection.defers)
        status = inspect_key(s, diag);
    if (status == STATUS_OK && d->kind == DECLARATION_SAGA)
        status = inspect_saga(s, diag);
    db_rollback(app->db);
    if (predecessor_is(&s->former, d))
        plan_excuse(plan, before);
    if (status == STATUS_OK && declaration_is_projection(d))
        status = plan_projection_tables(&projection, diag);
    if (status != STATUS_OK || has_change_since(plan, before))
        return status;
    if (s->former.consumer_id[0] == '\0')
        plan_add(plan, CHANGE_ADDED, d->name, "%s is new, and starts at the %s",
                 s->title, d->starts_now ? "latest message" : "first message");
    else if (predecessor_is(&s->former, d) && declaration_is_projection(d))
        warn_of_inputs(s);
    else if (s->former.version[0] != '\0' && !predecessor_is(&s->former, d) &&
             !projection.keeps_code)
        note_code(s);
    return STATUS_OK;
}

enum status plan_consumers(struct plan *plan, struct diag *diag)
{
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    struct buffer title = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++) {
        buffer_clear(&title);
        buffer_printf(&title, "%s:%d: %s '%s'", d->file, d->line,
                      declaration_kind_word(d->kind), d->name);
        status = inspect(
            &(struct subject){.plan = plan, .d = d, .title = title.data}, diag);
        status = plan_take(plan, CHANGE_ENVIRONMENT, d->name, status, diag);
    }
    buffer_free(&title);
    return status;
}
