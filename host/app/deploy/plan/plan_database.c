#include "app/deploy/plan/plan_database.h"

#include "app/moved.h"
#include "app/tagging.h"
#include "model/tags/tag_trigger.h"
#include "store/schema/keys.h"
#include "store/schema/routines.h"

enum status plan_database_tables(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    const bool previews = plan->occasion == PLAN_PREVIEW;
    const enum status status = keys_require(app->db, &app->settings->names,
                                            plan->absent,
                                            previews ? NULL : &app->log, diag);

    /* A host has made this check when it opened the database. */
    return status == STATUS_OK && (previews || plan->before_migration)
               ? moved_check(app, diag)
               : status;
}

enum status plan_database_routines(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;

    /* A start has checked them when it opened the database, and a migration
     * replaces them. */
    if (plan->occasion == PLAN_START || plan->before_migration)
        return STATUS_OK;
    return plan_take(plan, CHANGE_ROUTINE, NULL,
                     routines_check(app->db, &app->settings->names, diag),
                     diag);
}

static void judge_tag(struct plan *plan, const struct event_type *type,
                      const struct event_tag *tag,
                      const struct tag_rule *stored)
{
    if (stored == NULL ||
        (!stored->agrees && stored->revision <= type->revision))
        plan_add(plan, CHANGE_TAG, type->name,
                 "%s:%d: tag '" TEXT_FORMAT
                 "' of \"%s\" %s; the stored events are indexed",
                 type->file, type->line, TEXT_ARGS(tag->name), type->name,
                 stored == NULL ? "is new" : "has another definition");
    else if (!stored->agrees)
        plan_add(plan, CHANGE_OLDER_TAG, type->name,
                 "%s:%d: a later revision defines tag '" TEXT_FORMAT
                 "' of \"%s\" "
                 "differently; decisions are refused until `moontide tags "
                 "index --again`",
                 type->file, type->line, TEXT_ARGS(tag->name), type->name);
}

static void judge_tags(struct plan *plan, const struct tag_rules *rules)
{
    const struct event_types *types = script_event_types(plan->script);

    for (size_t i = 0; i < types->count; i++) {
        const struct event_type *type = &types->items[i];

        for (size_t k = 0; k < type->ntags; k++)
            judge_tag(plan, type, &type->tags[k],
                      tag_rules_find(rules, type, &type->tags[k]));
    }
    for (size_t i = 0; i < rules->count; i++)
        if (rules->items[i].declared == NULL)
            plan_add(plan, CHANGE_REMOVED_TAG, NULL,
                     "tag '" TEXT_FORMAT "' of \"" TEXT_FORMAT "\" is not "
                     "declared; run `moontide tags prune` when no host uses it",
                     TEXT_ARGS(rules->items[i].name),
                     TEXT_ARGS(rules->items[i].type));
}

enum status plan_database_tags(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    const struct tag_index index = tagging_index(app, plan->script);
    struct tag_trigger_survey survey = {.state = TAG_TRIGGER_SOUND};
    struct tag_rules rules = {.count = 0};
    enum status status = db_begin_read(app->db, diag);

    if (status == STATUS_OK)
        status = tag_rules_read(&index, &plan->arena, &rules, diag);
    /* The first rule installs the trigger. */
    if (status == STATUS_OK && rules.count > 0 && tagging_is_used(plan->script))
        status = tag_trigger_survey(&index, TAG_TRIGGER_READ, &survey, diag);
    db_rollback(app->db);
    if (status == STATUS_OK)
        judge_tags(plan, &rules);
    if (status == STATUS_OK && survey.state != TAG_TRIGGER_SOUND)
        plan_add(plan, CHANGE_TRIGGER, NULL,
                 "the trigger moontide_tags of table %s %s; decisions and "
                 "erasures wait until a host has repaired it and the tag index",
                 survey.table, tag_trigger_problem(&survey));
    return status;
}
