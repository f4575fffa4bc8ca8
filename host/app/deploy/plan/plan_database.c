#include "app/deploy/plan/plan_database.h"

#include "app/deploy/plan/needed_rights.h"
#include "app/moved.h"
#include "app/optional_tables.h"
#include "app/tagging.h"
#include "model/tags/tag_trigger.h"
#include "store/schema/keys.h"
#include "store/schema/rights.h"
#include "store/schema/routines.h"
#include "store/schema/schema.h"

/* The privileges of a user who only reads say nothing about the hosts. */
static enum status require_host_user(const struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    bool writes = true;
    enum status status = STATUS_OK;

    if (plan->occasion == PLAN_PREVIEW && plan->user == NULL)
        status = rights_held(app->db,
                             app->settings->names.table[TABLE_CHECKPOINTS],
                             RIGHT_UPDATE, &writes, diag);
    if (status != STATUS_OK || writes)
        return status;
    diag_set(diag, STATUS_PERMANENT,
             "this user cannot run a host; name the hosts' user with --user");
    diag->denied = true;
    return STATUS_PERMANENT;
}

static void add_grants(struct plan *plan, const struct needed_rights *found,
                       const char *missing)
{
    const char *optional = found->optional.len > 0 ? found->optional.data : "";
    const char *create = plan->app->settings->schema_create
                             ? ""
                             : "create any missing tables, and ";

    if (missing != NULL) {
        plan_add(plan, CHANGE_ENVIRONMENT, NULL, "%s%s%s%s%s", missing,
                 found->required.len > 0 ? "; then run: " : "",
                 buffer_text(&found->required).data, *optional ? " " : "",
                 optional);
        plan->findings[plan->count - 1].status = STATUS_CONFIG;
    } else if (found->required.len > 0) {
        plan_add(plan, CHANGE_GRANTS, NULL,
                 "the database user lacks privileges that a host needs; "
                 "%srun: %s%s%s",
                 create, found->required.data, *optional ? " " : "", optional);
    } else if (*optional) {
        plan_add(plan, CHANGE_OPTIONAL_GRANTS, NULL,
                 "some features are off or will fail, because the database "
                 "user lacks privileges; %srun: %s",
                 create, optional);
    }
}

enum status plan_database_tables(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;
    size_t count;
    const struct declaration *list = script_declarations(plan->script, &count);
    const bool creates = app->settings->schema_create;
    struct needed_rights found;
    struct diag rights_diag;
    enum status rights = needed_rights_survey(app, plan->script, plan->user,
                                              &found, &rights_diag);
    enum status status;
    bool missing;

    if (rights == STATUS_OK)
        rights = require_host_user(plan, &rights_diag);
    if (rights != STATUS_OK) {
        buffer_clear(&found.required);
        buffer_clear(&found.optional);
    }
    status = creates ? STATUS_OK : optional_tables_safeguard(app, false, diag);
    if (status == STATUS_OK)
        status = optional_tables_check(
            app, found.tables & ~(creates ? found.absent : 0), diag);
    missing = status == STATUS_CONFIG;
    if (missing && (found.absent & TABLE_BIT(TABLE_INBOX)) != 0)
        diag_wrap(diag, "inbox \"%s\"",
                  script_inboxes(plan->script)->items[0].name);
    if (missing && (found.absent & TABLE_BIT(TABLE_SAGA_ROUNDS)) != 0)
        diag_wrap(diag, "a saga has a step with `call`");
    add_grants(plan, &found, missing ? diag->message : NULL);
    buffer_free(&found.required);
    buffer_free(&found.optional);
    if (status == STATUS_OK)
        status = keys_require(
            app->db, &app->settings->names, needed_rights_keys(list, count),
            plan->occasion == PLAN_PREVIEW ? NULL : &app->log, diag);
    /* A host has made this check when it opened the database. */
    if (status == STATUS_OK && plan->occasion == PLAN_PREVIEW)
        status = moved_check(app, diag);
    if (!missing)
        status = plan_take(plan, CHANGE_ENVIRONMENT, NULL, status, diag);
    if (rights == STATUS_OK || (!missing && status != STATUS_OK))
        return missing ? STATUS_OK : status;
    *diag = rights_diag;
    return diag_wrap(diag, "the hosts' privileges");
}

enum status plan_database_routines(struct plan *plan, struct diag *diag)
{
    struct application *app = plan->app;

    /* A start has repaired or reported them when it opened the database. */
    if (plan->occasion == PLAN_START)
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

void plan_database_explain(struct application *app, struct diag *diag)
{
    struct plan plan = {.app = app};
    struct needed_rights found;
    struct diag other;

    if (application_connect(app->settings, true, &app->db, &other) != STATUS_OK)
        return;
    if (needed_rights_survey(app, app->script, NULL, &found, &other) ==
        STATUS_OK)
        add_grants(&plan, &found, NULL);
    if (plan_refusal(&plan, &other) != STATUS_OK) {
        diag_append(diag, "; %s", other.message);
        plan_name_refusal(diag, other.constraint);
    }
    buffer_free(&found.required);
    buffer_free(&found.optional);
    plan_free(&plan);
    application_disconnect(app);
}
