#include "store/source/source_declaration.h"

const char *const source_role_names[SOURCE_ROLES] = {
    [SOURCE_POSITION] = "position",
    [SOURCE_ID] = "id",
    [SOURCE_KEY] = "key",
    [SOURCE_TYPE] = "type",
    [SOURCE_PAYLOAD] = "payload",
    [SOURCE_METADATA] = "metadata",
    [SOURCE_OCCURRED_AT] = "occurred_at",
    [SOURCE_REVISION] = "revision",
    [SOURCE_AGGREGATE_TYPE] = "aggregate_type",
    [SOURCE_SEQUENCE] = "sequence",
    [SOURCE_TENANT] = "tenant",
    [SOURCE_KIND] = "kind",
    [SOURCE_ARCHIVED] = "archived",
    [SOURCE_SKIPPED] = "skipped",
    [SOURCE_BINARY_PAYLOAD] = "binary_payload",
    [SOURCE_STREAM] = "stream",
};

const char *const source_text_names[SOURCE_TEXTS] = {
    [SOURCE_NAME] = "name",
    [SOURCE_FILE] = "file",
    [SOURCE_LAYOUT] = "layout",
    [SOURCE_SIGNATURE] = "signature",
    [SOURCE_DATABASE] = "database",
    [SOURCE_TABLES] = "tables",
    [SOURCE_POSITION_SEQUENCE] = "sequence",
    [SOURCE_COUNTER] = "counter",
    [SOURCE_MARKS] = "marks",
    [SOURCE_MARKS_TOPIC] = "topic",
    [SOURCE_DEFAULT_TENANT] = "default_tenant",
    [SOURCE_EVENT_KIND] = "event_kind",
    [SOURCE_TOMBSTONE] = "tombstone",
    [SOURCE_NULL_PAYLOAD] = "null_payload",
    [SOURCE_CATEGORY_END] = "category_end",
    [SOURCE_ROW_SECURITY] = "row_security",
};

const struct source_declaration *
source_declaration_find(const struct source_declarations *all, const char *name)
{
    for (size_t i = 0; i < all->count; i++)
        if (strcmp(all->items[i].text[SOURCE_NAME], name) == 0)
            return &all->items[i];
    return NULL;
}

struct source_declaration
source_declaration_copy(const struct source_declaration *from,
                        struct arena *arena)
{
    struct source_declaration copy = *from;

    for (int i = 0; i < SOURCE_TEXTS; i++)
        copy.text[i] = arena_string(arena, text_of(from->text[i]));
    for (int i = 0; i < SOURCE_ROLES; i++)
        copy.columns[i] = arena_string(arena, text_of(from->columns[i]));
    return copy;
}
