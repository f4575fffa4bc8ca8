#include "feature/erasure/erasure_report.h"

#include "base/json.h"
#include "base/json_member.h"

static bool is_same(const struct erasure_entry *a,
                    const struct erasure_entry *b)
{
    return strcmp(a->place, b->place) == 0 &&
           text_equal(text_of(a->table), text_of(b->table)) &&
           text_equal(text_of(a->name), text_of(b->name)) &&
           text_equal(text_of(a->reason), text_of(b->reason));
}

void erasure_report_add(struct erasure_report *report,
                        struct erasure_entries *list,
                        const struct erasure_entry *entry, struct text id)
{
    struct arena *arena = report->arena;
    struct erasure_entry *own;
    size_t i = 0;

    while (i < list->count && !is_same(&list->items[i], entry))
        i++;
    if (i == list->count) {
        list->items = arena_grow(arena, list->items, list->count++,
                                 sizeof(*list->items));
        for (; !entry->advisory && i > 0 && list->items[i - 1].advisory; i--)
            list->items[i] = list->items[i - 1];
        list->items[i] = (struct erasure_entry){
            .place = entry->place,
            .advisory = entry->advisory,
            .unclear = entry->unclear,
            .permanent = entry->permanent,
            .table = arena_string(arena, text_of(entry->table)),
            .name = arena_string(arena, text_of(entry->name)),
            .reason = arena_string(arena, text_of(entry->reason)),
        };
    }
    own = &list->items[i];
    own->unclear &= entry->unclear;
    own->count += entry->count;
    if (id.data != NULL && own->nids < ERASURE_IDS_MAX)
        own->ids[own->nids++] = arena_string(arena, id);
}

bool erasure_report_is_open(const struct erasure_report *report, bool accept)
{
    for (size_t i = 0; i < report->remaining.count; i++) {
        const struct erasure_entry *entry = &report->remaining.items[i];

        if (!entry->advisory && !entry->permanent &&
            !(entry->unclear && accept))
            return true;
    }
    return report->obstacles.count > 0;
}

static void write_entries(struct buffer *out, const char *key,
                          const struct erasure_entries *list)
{
    buffer_printf(out, ",\"%s\":[", key);
    for (size_t i = 0; i < list->count; i++) {
        const struct erasure_entry *entry = &list->items[i];
        bool first = true;

        buffer_append_string(out, i > 0 ? ",{" : "{");
        json_member_string(out, &first, "place", entry->place);
        json_member_string(out, &first, "table", entry->table);
        json_member_string(out, &first, "name", entry->name);
        json_member_int64_if(out, &first, "count", entry->count > 0,
                             entry->count);
        json_member_string(out, &first, "reason", entry->reason);
        json_member_bool(out, &first, "advisory", entry->advisory);
        json_member_bool(out, &first, "unclear", entry->unclear);
        buffer_append_string(out, ",\"ids\":[");
        for (size_t n = 0; n < entry->nids; n++) {
            buffer_append_string(out, n > 0 ? "," : "");
            json_write_string(out, text_of(entry->ids[n]));
        }
        buffer_append_string(out, "]}");
    }
    buffer_append_char(out, ']');
}

void erasure_report_write(const struct erasure_report *report,
                          struct buffer *out)
{
    bool first = true;

    buffer_append_char(out, '{');
    json_member_bool(out, &first, "dry_run", report->dry_run);
    json_member_bool(out, &first, "refused", report->refused);
    json_member_bool(out, &first, "complete",
                     report->remaining.count + report->obstacles.count == 0);
    json_member_int64(out, &first, "events", report->events);
    write_entries(out, "erased", &report->erased);
    write_entries(out, "notified", &report->notified);
    write_entries(out, "remaining", &report->remaining);
    write_entries(out, "obstacles", &report->obstacles);
    write_entries(out, "warnings", &report->warnings);
    buffer_append_char(out, '}');
}
