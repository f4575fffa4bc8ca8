#include "app/status/status_tags.h"

#include "app/status/status_word.h"
#include "app/tagging.h"
#include "base/map.h"

#define UNTIL                                                                  \
    "until the existing events are indexed; a host or `moontide tags index` "  \
    "does that"

static void add_note(struct status_report *report, const struct event_tag *tag)
{
    struct buffer sentence = BUFFER_EMPTY;

    if (tag->spelling.len > 0)
        buffer_printf(&sentence,
                      "decisions with the tag '" TEXT_FORMAT "' wait " UNTIL,
                      TEXT_ARGS(tag->tag));
    else
        buffer_printf(&sentence,
                      "tag '" TEXT_FORMAT
                      "' is compared as text instead of as a %s " UNTIL,
                      TEXT_ARGS(tag->tag), canonical_word(tag->kind));
    status_word_keep(report, false, CODE_TAG_PENDING, &sentence);
    buffer_free(&sentence);
}

static void add_notes(struct status_report *report,
                      const struct event_types *types,
                      const struct tag_rules *rules)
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
                add_note(report, tag);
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
    struct tag_index index;
    struct tag_rules rules;
    enum status status;

    if (!tagging_has_form(script, TAG_VALUE))
        return STATUS_OK;
    index = tagging_rules(app, script);
    status = db_begin_read(app->db, diag);
    if (status == STATUS_OK)
        status = tag_rules_read(&index, &report->arena, &rules, diag);
    if (status == STATUS_OK)
        add_notes(report, index.types, &rules);
    db_rollback(app->db);
    /* Decisions report a changed or lost key. */
    return status == STATUS_CONFLICT || status == STATUS_PERMANENT ? STATUS_OK
                                                                   : status;
}
