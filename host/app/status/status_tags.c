#include "app/status/status_tags.h"

#include "app/optional_tables.h"
#include "app/status/status_word.h"
#include "app/tagging.h"
#include "base/map.h"

static const char *const REASONS[] = {
    [TAGGING_FREE] =
        "the existing events are indexed; a host or `moontide tags "
        "index` does that",
    [TAGGING_OLD_ROUTINES] = "the SQL routines are upgraded; run `moontide "
                             "schema upgrade`",
    [TAGGING_OLDER_HOST] =
        "no host before 0.4.0 runs; a host that started "
        "without the table MOONTIDE_STATE also counts as one",
};

static void add_note(struct status_report *report, const struct event_tag *tag,
                     const char *reason)
{
    struct buffer sentence = BUFFER_EMPTY;

    if (tag->spelling.len > 0)
        buffer_printf(&sentence,
                      "decisions with the tag '" TEXT_FORMAT "' wait until %s",
                      TEXT_ARGS(tag->tag), REASONS[TAGGING_FREE]);
    else
        buffer_printf(&sentence,
                      "tag '" TEXT_FORMAT
                      "' is compared as text instead of as a %s until %s",
                      TEXT_ARGS(tag->tag), canonical_word(tag->kind), reason);
    status_word_keep(report, false, CODE_TAG_PENDING, &sentence);
    buffer_free(&sentence);
}

static void add_notes(struct status_report *report,
                      const struct event_types *types,
                      const struct tag_rules *rules,
                      enum tagging_obstacle obstacle)
{
    struct map noted = MAP_EMPTY;

    for (size_t i = 0; i < types->count; i++)
        for (size_t k = 0; k < types->items[i].ntags; k++) {
            const struct event_tag *tag = &types->items[i].tags[k];
            bool added = false;

            if (tag->form == TAG_VALUE &&
                !tag_rules_are_ready(rules, types, tag->name))
                map_put(&noted, tag->name, 0, &added);
            if (added)
                add_note(report, tag,
                         REASONS[tag_rules_have(rules, tag->name) ? TAGGING_FREE
                                                                  : obstacle]);
        }
    map_free(&noted);
}

enum status status_tags_read(struct status_reading *reading, struct diag *diag)
{
    struct application *app = reading->app;
    const struct status_request *request = reading->request;
    struct status_report *report = reading->report;
    const struct script *script = request->script != NULL ? request->script
                                                          : app->script;
    enum tagging_obstacle obstacle;
    struct tag_index index;
    struct tag_rules rules;
    enum status status;

    if (!tagging_has_form(script, TAG_VALUE) ||
        !optional_tables_can_read(app, TABLE_TAG_RULES) ||
        !optional_tables_can_read(app, TABLE_EVENT_TAGS))
        return STATUS_OK;
    index = tagging_rules(app, script);
    status = db_begin_read(app->db, diag);
    if (status == STATUS_OK)
        status = tag_rules_read(&index, &report->arena, &rules, diag);
    if (status == STATUS_OK)
        status = tagging_obstacle(app, &obstacle, diag);
    if (status == STATUS_OK)
        add_notes(report, index.types, &rules, obstacle);
    db_rollback(app->db);
    /* Decisions report a changed or lost key. */
    return status == STATUS_CONFLICT || status == STATUS_PERMANENT ? STATUS_OK
                                                                   : status;
}
