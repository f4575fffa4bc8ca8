/* Reads the routes and gaps that releases up to 0.7.0 kept for job handlers. */
#include "store/migration/conversions.h"

#include "base/json.h"

#include <inttypes.h>
#include <string.h>

/* The value has a version and the listener's former names, each followed by a
 * newline. */
enum status convert_job_route(struct migration_page *page, struct db_rows *row,
                              struct diag *diag)
{
    const char *value = arena_string(migration_arena(page),
                                     db_get_text(row, 2));
    const char *first = strchr(value, '\n'), *end;
    struct buffer json = BUFFER_EMPTY;

    (void)diag;
    buffer_append_string(&json, "{\"release\":\"\",\"former\":[");
    for (const char *at = first;
         at != NULL && (end = strchr(at + 1, '\n')) != NULL; at = end) {
        if (at != first)
            buffer_append_char(&json, ',');
        json_write_string(&json, (struct text){at + 1, (size_t)(end - at - 1)});
    }
    buffer_append_string(&json, "],\"missed\":[]}");
    migration_write(page, "store",
                    (struct db_value[]){db_text_value(db_get_text(row, 0)),
                                        db_text_value(db_get_text(row, 1)),
                                        db_text_value(buffer_text(&json))},
                    3);
    buffer_free(&json);
    return STATUS_OK;
}

/* The name is the listener. A gap without an end lasts until now. */
enum status convert_job_gap(struct migration_page *page, struct db_rows *row,
                            struct diag *diag)
{
    struct arena *arena = migration_arena(page);
    const struct db_value key[] = {
        db_text_value(arena_copy(arena, db_get_text(row, 0))),
        db_text_value(arena_copy(arena, db_get_text(row, 1)))};
    const struct text value = arena_copy(arena, db_get_text(row, 2));
    const int64_t until = json_integer_member(value, "until");
    struct buffer type = BUFFER_EMPTY, period = BUFFER_EMPTY;
    struct db_value values[3];
    struct json_value member;

    (void)diag;
    if (json_check(value, NULL, NULL) != STATUS_OK ||
        !json_find(json_first(value), TEXT_LITERAL("type"), &member) ||
        member.kind != JSON_STRING || member.raw.len == 2)
        return STATUS_OK;
    json_decode_string(member, &type);
    buffer_printf(&period, "\"missed\":[%" PRId64 ",%" PRId64 ",",
                  json_integer_member(value, "since"),
                  until != 0 ? until : db_get_timestamp(row, 3));
    values[0] = db_text_value(buffer_text(&type));
    values[1] = key[0];
    values[2] = db_text_value(buffer_text(&period));
    migration_write(page, "subscribe", values, 2);
    migration_write(page, "store", values, 3);
    migration_write(page, "forget", key, 2);
    buffer_free(&type);
    buffer_free(&period);
    return STATUS_OK;
}
