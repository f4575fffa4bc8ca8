#include "app/deploy/plan/plan_consumer.h"

#include "app/deploy/facts/key_change.h"
#include "app/deploy/facts/own_code.h"
#include "app/deploy/facts/runners.h"
#include "app/deploy/facts/totals.h"
#include "app/deploy/plan/consumer_rename.h"
#include "app/deploy/plan/plan_projection.h"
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

/* A release that stores no manifest may have deployed other scripts since. */
static const char *previous_entry(const struct subject *s, const char *key)
{
    const struct manifest *previous = &s->plan->previous;
    const char *version = manifest_get(previous, s->stored_name,
                                       MANIFEST_VERSION);

    return version != NULL && owner_allows(&s->former.owner, version)
               ? manifest_get(previous, s->stored_name, key)
               : NULL;
}

/* The fingerprint shows that the key has changed, but not why. */
static void explain_strict(const struct subject *s)
{
    const char *previous = previous_entry(s, MANIFEST_STRICT);
    const bool strict = script_is_strict(s->plan->script);

    if (s->former.owner.role != OWNER_NONE &&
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
static enum status warn_of_sagas(const struct subject *s, struct diag *diag)
{
    int64_t active;
    enum status status = undeclared_sagas(s->plan->app,
                                          declaration_consumer_type(s->d),
                                          s->stored_name, &active, diag);

    if (active > 0)
        plan_add(s->plan, CHANGE_SAGA_IDS, s->d->name,
                 "%s has %s, and %lld in progress; an event "
                 "that now gives another id misses its saga, so keep their ids "
                 "(`moontide sagas list %s` shows them)",
                 s->title,
                 predecessor_keeps_key_text(&s->former, s->d)
                     ? "an id function that depends on changed code or values"
                     : "a new id function",
                 (long long)active, s->d->name);
    return status;
}

static enum status inspect_key(struct subject *s, struct diag *diag)
{
    struct plan *plan = s->plan;
    const struct declaration *d = s->d;
    const struct key_change change = {plan->app, plan->script, d, &s->former,
                                      plan->accept};
    const bool reaches = predecessor_has_other_key(&s->former, d) &&
                         predecessor_keeps_key_text(&s->former, d);
    /* After a rename, the former scripts could not bring the partitions to one
     * position. */
    const bool indirect = key_change_is_indirect(&change) &&
                          !plan_has(plan, CHANGE_RENAMED, d->name);
    struct declaration *stored = arena_alloc(&plan->arena, sizeof(*stored));
    bool waits = false;
    enum status status = key_change_detect(&change, &s->rekeys, diag);

    *stored = *d;
    stored->name = s->stored_name;
    explain_strict(s);
    if (status == STATUS_OK && s->rekeys &&
        (plan->occasion != PLAN_RELOAD || indirect))
        status = runners_are_working(plan->app, stored, &waits, diag);
    if (status == STATUS_OK && s->rekeys &&
        !plan_has(plan, CHANGE_KEY_CODE, d->name))
        status = warn_of_sagas(s, diag);
    if (status == STATUS_OK && s->rekeys && !waits)
        status = key_change_check(&change, diag);
    if (status == STATUS_OK && s->rekeys) {
        plan->rekeyed = arena_grow(&plan->arena, plan->rekeyed, plan->nrekeyed,
                                   sizeof(*plan->rekeyed));
        plan->rekeyed[plan->nrekeyed++] = (struct rekeying){
            .declaration = stored,
            .waits = waits,
            .optional = indirect,
            .former = s->former};
    }
    if (reaches) {
        s->rekeys = true;
        plan_add(plan, CHANGE_KEY_CODE, d->name,
                 "%s: code or values that its key depends on have changed; if "
                 "messages get other keys, %s",
                 s->title,
                 declaration_is_projection(d)
                     ? "rebuild it"
                     : "deploy only while it has no lag");
    }
    if (plan->occasion != PLAN_RELOAD && (reaches || status == STATUS_REFUSED))
        plan_add(plan, CHANGE_NOT_CHECKED, d->name,
                 "not checked: whether the messages of '%s' keep their keys; "
                 "only a reload has both functions to compare",
                 d->name);
    return plan_take(plan, indirect ? CHANGE_UNEVEN : CHANGE_KEY, d->name,
                     status, diag);
}

/* A saga cannot be rebuilt, so its retractions must match what it added. */
static enum status check_retractions(const struct subject *s, struct diag *diag)
{
    struct application *app = s->plan->app;
    const struct key_change change = {app, s->plan->script, s->d, &s->former,
                                      false};
    enum status status = key_change_check_undoing(&change, s->rekeys, diag);

    if (status != STATUS_OK || !s->d->applies_all ||
        s->former.owner.consumer_id[0] == '\0' ||
        owner_has_declaration_of(&s->former.owner, s->d->version))
        return status;
    return totals_check_sources(app, s->former.owner.consumer_id, s->d, diag);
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
                 "%s depends on a setting, a library or a source's columns or "
                 "map that has changed, and its read models keep the earlier "
                 "results; if these differ, run `moontide rebuild %s`",
                 s->title, s->d->name);
}

static bool has_same_code(const struct subject *s)
{
    const char *version = own_code_version(previous_entry(s, OWN_CODE_KEY),
                                           s->d, &s->plan->arena);

    return predecessor_has_same_code(&s->former, s->d) ||
           (version != NULL && owner_allows(&s->former.owner, version));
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
    if (status == STATUS_OK)
        status = inspect_key(s, diag);
    if (status == STATUS_OK && d->kind == DECLARATION_SAGA)
        status = inspect_saga(s, diag);
    db_rollback(app->db);
    if (status == STATUS_OK && declaration_is_projection(d))
        status = plan_projection_tables(&projection, diag);
    if (status != STATUS_OK || has_change_since(plan, before))
        return status;
    if (s->former.owner.consumer_id[0] == '\0')
        plan_add(plan, CHANGE_ADDED, d->name, "%s is new, and starts at the %s",
                 s->title, d->starts_now ? "latest message" : "first message");
    else if (!has_same_code(s))
        note_code(s);
    else if (declaration_is_projection(d))
        warn_of_inputs(s);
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
