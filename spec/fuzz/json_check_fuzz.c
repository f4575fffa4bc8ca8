/*
 * Text that json_check accepts can be walked and decoded within its bounds, and
 * decoded values survive a round trip. The input has an allocation of its exact
 * size, so that the sanitizer catches any overread.
 */
#include "base/json.h"
#include "store/input/json_id.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void require(bool condition)
{
    if (!condition)
        abort();
}

static void round_trip(struct text text)
{
    struct buffer json = BUFFER_EMPTY;
    struct buffer back = BUFFER_EMPTY;

    require(text_utf8_valid(text));
    json_write_string(&json, text);
    require(json_check(buffer_text(&json), NULL, NULL) == STATUS_OK);
    json_decode_string(json_first(buffer_text(&json)), &back);
    require(text_equal(buffer_text(&back), text));
    buffer_free(&back);
    buffer_free(&json);
}

/* The id of a number has the same value. */
static void same_number(struct json_value value)
{
    struct buffer raw = BUFFER_EMPTY, id = BUFFER_EMPTY;

    buffer_append_text(&raw, value.raw);
    require(strtod(json_id(value, &id).data, NULL) == strtod(raw.data, NULL));
    buffer_free(&id);
    buffer_free(&raw);
}

static void walk(struct json_value value, struct text whole)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct json_value member;
    struct text key;
    int64_t number;

    require(value.raw.len > 0 && value.raw.data >= whole.data &&
            value.raw.data + value.raw.len <= whole.data + whole.len);
    require(json_check(value.raw, NULL, NULL) == STATUS_OK);
    (void)json_decode_int64(value, &number);
    if (value.kind == JSON_NUMBER)
        same_number(value);
    if (value.kind == JSON_STRING) {
        json_decode_string(value, &scratch);
        round_trip(buffer_text(&scratch));
    }
    members = json_members_of(value);
    while (value.kind == JSON_OBJECT &&
           json_members_next(&members, &scratch, &key, &member))
        round_trip(key);
    members = json_members_of(value);
    while ((value.kind == JSON_OBJECT || value.kind == JSON_ARRAY) &&
           json_items_next(&members, &member))
        walk(member, value.raw);
    buffer_free(&scratch);
}

/* A scalar that is found is the last member of that name in a valid object. */
static void find(struct text text, struct text name)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct text raw, key, last = TEXT_NONE;
    struct json_members members;
    struct json_value member;

    if (!json_find_scalar(text, name, &raw))
        return;
    require(json_check(text, NULL, NULL) == STATUS_OK &&
            json_first(text).kind == JSON_OBJECT);
    members = json_members_of(json_first(text));
    while (json_members_next(&members, &scratch, &key, &member))
        if (text_equal(key, name))
            last = member.raw;
    require(raw.data == last.data && raw.len == last.len);
    buffer_free(&scratch);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *copy = malloc(size > 0 ? size : 1);
    struct text text = {copy, size};
    size_t offset = 0;
    struct diag diag;

    if (size > 0)
        memcpy(copy, data, size);
    if (json_check(text, &offset, &diag) == STATUS_OK) {
        require(text_utf8_valid(text));
        walk(json_first(text), text);
    } else {
        require(offset <= size && text_utf8_valid(text_of(diag.message)));
    }
    find(text, TEXT_LITERAL("a"));
    free(copy);
    return 0;
}
