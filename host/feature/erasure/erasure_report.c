#include "feature/erasure/erasure_report.h"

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
    for (size_t k = 0; id.data != NULL && k < own->nids; k++)
        if (text_equal(text_of(own->ids[k]), id))
            return;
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

static void entry_members(struct result *r, const void *value)
{
    const struct erasure_entry *entry = value;

    result_string(r, "place", entry->place);
    result_string(r, "table|null", entry->table);
    result_string(r, "name|null", entry->name);
    result_integer_if(r, "count|null", entry->count > 0, entry->count);
    result_string(r, "reason|null", entry->reason);
    result_bool(r, "advisory", entry->advisory);
    result_bool(r, "unclear", entry->unclear);
    result_words(r, "ids", entry->ids, entry->nids);
}

static void entries_member(struct result *r, const char *key,
                           const struct erasure_entries *list)
{
    result_list(r, key, RESULT_AS("ErasureEntry", *list->items, entry_members),
                list->items, list->count);
}

static void report_members(struct result *r, const void *value)
{
    const struct erasure_report *report = value;

    result_bool(r, "dry_run", report->dry_run);
    result_bool(r, "refused", report->refused);
    result_bool(r, "complete",
                report->remaining.count + report->obstacles.count == 0);
    result_bool(r, "partial", report->partial);
    result_integer(r, "events", report->events);
    entries_member(r, "erased", &report->erased);
    entries_member(r, "notified", &report->notified);
    entries_member(r, "remaining", &report->remaining);
    entries_member(r, "obstacles", &report->obstacles);
    entries_member(r, "warnings", &report->warnings);
    result_words(r, "unsearched", report->unsearched, report->nunsearched);
    result_string(r, "subject", report->subject);
}

const struct result_type erasure_report_type = RESULT(
    NULL, struct erasure_report, report_members);
