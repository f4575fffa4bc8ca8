#include "app/deploy/plan/plan_values.h"

#include "app/tag_changes.h"
#include "app/tagging.h"
#include "model/tags/tag_spelling.h"

static void judge_spellings(struct plan *plan, const struct tag_rules *rules)
{
    for (size_t i = 0; i < rules->count; i++) {
        const struct text tag = rules->items[i].name;
        const int trend = tag_spelling_trend(
            rules, script_event_types(plan->script), tag);

        if (trend == 0 || (i > 0 && text_equal(tag, rules->items[i - 1].name)))
            continue;
        plan_add(
            plan, CHANGE_SPELLING, NULL,
            "strict %s values for the decisions with tag '" TEXT_FORMAT "'; %s",
            trend > 0 ? "now converts" : "no longer converts", TEXT_ARGS(tag),
            trend > 0 ? "hosts that could miss their events will refuse them"
                      : "those that could miss an event are refused until "
                        "`moontide tags prune`");
    }
}

static enum status inspect_tags(struct plan *plan,
                                const struct tag_index *index,
                                struct diag *diag)
{
    struct tag_rules rules;
    enum status status = db_begin_read(index->db, diag);

    if (status == STATUS_OK)
        status = tag_rules_read(index, &plan->arena, &rules, diag);
    db_rollback(index->db);
    if (status != STATUS_OK)
        return status;
    judge_spellings(plan, &rules);
    return tag_changes_check(index, &rules, TAGS_DECLARE, diag);
}

static enum status inspect_arguments(struct plan *plan,
                                     const struct tag_index *index,
                                     const struct declaration *d,
                                     struct diag *diag)
{
    const struct text spelling = tag_spelling_of_arguments(d, &plan->arena);
    const char *previous = manifest_get(&plan->previous, d->name,
                                        MANIFEST_SPELLING);

    if (!script_is_strict(plan->script)) {
        if (previous != NULL && spelling.len > 0 && strcmp(previous, "-") != 0)
            plan_add(plan, CHANGE_SPELLING, d->name,
                     "%s:%d: strict no longer converts the arguments of '%s', "
                     "so `==` can find them different from equal values in "
                     "stored events",
                     d->file, d->line, d->name);
        return STATUS_OK;
    }
    return tag_spelling_covers(text_of(previous != NULL ? previous : ""),
                               spelling)
               ? STATUS_OK
               : tag_changes_check_undeclared(index, d, spelling, diag);
}

enum status plan_values(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    struct tag_index index = tagging_index(app, plan->script);
    size_t count;
    const struct declaration *list = script_aggregates(plan->script, &count);
    enum status status = STATUS_OK;

    index.brief = plan->for_status;
    if (tagging_is_used(plan->script))
        status = inspect_tags(plan, &index, diag);
    for (size_t i = 0; status == STATUS_OK && i < count; i++)
        status = inspect_arguments(plan, &index, &list[i], diag);
    return plan_take(plan, CHANGE_MISSED_EVENTS, NULL, status, diag);
}
