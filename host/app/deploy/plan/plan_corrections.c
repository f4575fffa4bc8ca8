#include "app/deploy/plan/plan_corrections.h"

#include "model/event_correction.h"
#include "store/topic/topic_lookup.h"

struct search {
    struct plan *plan;
    const struct event_type *type;
    const struct uuid *id;
    char id_text[UUID_TEXT_LEN + 1];
    bool found;        /* an event with this id may have the type */
    const char *other; /* the type of another event with this id, or NULL */
};

static enum status search_topic(struct search *s, const char *name,
                                struct diag *diag)
{
    struct application *app = s->plan->app;
    struct event_page page = {.count = 0};
    enum status status = topic_lookup(topics_find(&app->topics, name), app->db,
                                      &(struct event_filter){.ntypes = 0},
                                      s->id, &page, diag);

    if (status == STATUS_OK && page.count > 0) {
        s->found = text_equal(page.messages->type, text_of(s->type->name));
        s->other = arena_string(&s->plan->arena, page.messages->type);
    }
    event_page_free(&page);
    return status;
}

static enum status take_archived(void *arg, size_t index, struct db_rows *row,
                                 struct diag *diag)
{
    (void)index, (void)row, (void)diag;
    ((struct search *)arg)->found = true;
    return STATUS_OK;
}

/* An archived event needs its correction again after a restore. Its type is
 * only in the archive's file. */
static enum status search_archives(struct search *s, struct diag *diag)
{
    static const struct db_column columns[] = {
        {"event_id", DB_UUID, DB_KEY},
        {"global_position", DB_INT64, DB_SET},
    };
    struct application *app = s->plan->app;
    const struct db_table table = {
        app->settings->names.table[TABLE_ARCHIVED_EVENTS], columns, 2, DB_HOST};
    const struct text id = text_of(s->id_text);

    return db_lookup(app->db, &table, &id, 1, take_archived, s, diag);
}

/* Another program's table has no index of ids, so it cannot be searched. */
static bool may_be_in_source(const struct search *s)
{
    size_t count;
    const struct declaration *all = script_declarations(s->plan->script,
                                                        &count);

    for (const struct declaration *d = all; d < all + count; d++)
        for (size_t i = 0; i < d->nsources; i++)
            if (topic_table_source(d->sources[i]) != NULL &&
                declaration_reads(d, text_of(s->type->name)))
                return true;
    return false;
}

static enum status inspect(struct search *s, struct diag *diag)
{
    const struct event_type *type = s->type;
    enum status status = search_topic(s, TOPIC_EVENT_STORE, diag);

    uuid_format(s->id, s->id_text);
    if (status == STATUS_OK && !s->found)
        status = search_topic(s, TOPIC_EVENT_CAPTURE, diag);
    if (status == STATUS_OK && s->other == NULL)
        status = search_archives(s, diag);
    if (status != STATUS_OK || s->found)
        return status;
    if (s->other != NULL)
        plan_add(s->plan, CHANGE_CORRECTION, type->name,
                 "%s:%d: the correction of %s has no effect, because that "
                 "event is stored as '%s'; move it from event type '%s' to "
                 "that type",
                 type->file, type->line, s->id_text, s->other, type->name);
    else if (!may_be_in_source(s))
        plan_add(s->plan, CHANGE_CORRECTION, type->name,
                 "%s:%d: the correction of %s in event type '%s' has no "
                 "effect, because no stored event has that id; `moontide "
                 "events --json` shows the ids",
                 type->file, type->line, s->id_text, type->name);
    return STATUS_OK;
}

enum status plan_corrections(struct plan *plan, struct diag *diag)
{
    const struct event_types *types = script_event_types(plan->script);
    enum status status = STATUS_OK;

    for (size_t t = 0; t < types->count; t++) {
        const struct event_type *type = &types->items[t];

        for (size_t i = 0; status == STATUS_OK && i < type->ncorrections; i++)
            status = inspect(&(struct search){.plan = plan,
                                              .type = type,
                                              .id = &type->corrections[i].id},
                             diag);
    }
    return status;
}
