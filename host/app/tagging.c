#include "app/tagging.h"

#include "app/archived_reads.h"
#include "app/tag_changes.h"
#include "app/tries.h"

#define CATCH_UP_US CLOCK_SECOND

bool tagging_has_form(const struct script *script, enum tag_form form)
{
    const struct event_types *types = script != NULL
                                          ? script_event_types(script)
                                          : NULL;

    for (size_t i = 0; types != NULL && i < types->count; i++)
        for (size_t k = 0; k < types->items[i].ntags; k++)
            if (types->items[i].tags[k].form == form)
                return true;
    return false;
}

bool tagging_is_used(const struct script *script)
{
    return tagging_has_form(script, TAG_TEXT) ||
           tagging_has_form(script, TAG_TYPE);
}

struct tag_index tagging_rules(struct application *app,
                               const struct script *script)
{
    return (struct tag_index){
        .db = app->db,
        .names = &app->settings->names,
        .store = app->store,
        .types = script_event_types(script),
    };
}

struct tag_index tagging_index(struct application *app, struct script *script)
{
    struct tag_index index = tagging_rules(app, script);

    index.handler = script_handler(script);
    return index;
}

struct changing {
    struct application *app;
    const struct script *script;
    enum tag_change how;
    size_t changed;
};

static enum status change_once(void *arg, struct diag *diag)
{
    struct changing *c = arg;
    struct tag_index index = tagging_rules(c->app, c->script);

    return tag_rules_change(&index, c->how, &c->changed, diag);
}

static enum status check_once(void *arg, struct diag *diag)
{
    const struct changing *c = arg;
    const struct tag_index index = tagging_index(c->app, c->app->script);
    struct arena arena = ARENA_EMPTY;
    struct tag_rules rules;
    enum status status = tag_rules_read(&index, &arena, &rules, diag);

    if (status == STATUS_OK)
        status = tag_changes_check(&index, &rules, c->how, diag);
    arena_free(&arena);
    return status;
}

enum status tagging_change(struct application *app, const struct script *script,
                           enum tag_change how, size_t *changed,
                           struct diag *diag)
{
    struct changing c = {app, script, how, 0};
    enum status status = STATUS_OK;

    /* Other scripts come from a reload, whose plan has made this check. */
    if (script == app->script && (how == TAGS_ADD || how == TAGS_DECLARE))
        status = tries_run(app->db, check_once, &c, diag);
    if (status == STATUS_OK)
        status = tries_run(app->db, change_once, &c, diag);
    /* An archive that begins later sees the stored rules. */
    if (status == STATUS_OK)
        status = archived_reads_check_tags(app, script, diag);
    event_tags_expect(app->store);
    *changed = c.changed;
    return status;
}

enum status tagging_prepare(struct application *app,
                            const struct script *script, struct diag *diag)
{
    size_t changed;

    return tagging_is_used(script)
               ? tagging_change(app, script, TAGS_DECLARE, &changed, diag)
               : STATUS_OK;
}

enum status tagging_add(struct application *app, const struct script *script,
                        struct diag *diag)
{
    size_t changed;

    return tagging_is_used(script)
               ? tagging_change(app, script, TAGS_ADD, &changed, diag)
               : STATUS_OK;
}

struct updating {
    struct tag_index *index;
    int64_t for_us;
    bool done;
};

static enum status update_once(void *arg, struct diag *diag)
{
    struct updating *u = arg;

    return tag_index_update(u->index, clock_monotonic() + u->for_us, &u->done,
                            diag);
}

enum status tagging_update(struct tag_index *index, int64_t for_us, bool *done,
                           struct diag *diag)
{
    struct updating u = {index, for_us, false};
    enum status status = tries_run(index->db, update_once, &u, diag);

    *done = u.done;
    return status;
}

enum status tagging_catch_up(struct application *app, struct diag *diag)
{
    struct tag_index index = tagging_index(app, app->script);
    enum status status = tagging_add(app, app->script, diag);
    bool done;

    return status == STATUS_OK && tagging_is_used(app->script)
               ? tagging_update(&index, CATCH_UP_US, &done, diag)
               : status;
}
