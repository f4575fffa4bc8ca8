#include "admin/shape.h"

#include "base/json.h"

#include <assert.h>
#include <ctype.h>

#define OR_NULL "|null"

static void write_value(struct buffer *out, struct json_value shape);

static void write_word(struct buffer *out, struct text word)
{
    size_t len = word.len - strlen(OR_NULL);
    bool nullable = word.len > strlen(OR_NULL) &&
                    memcmp(word.data + len, OR_NULL, strlen(OR_NULL)) == 0;
    const char *more = "";

    if (nullable)
        word.len = len;
    if (text_equal(word, TEXT_LITERAL("any"))) {
        buffer_append_string(out, "{}");
        return;
    }
    if (word.data[0] == '=') {
        buffer_printf(out, "{\"type\":\"string\",\"const\":\"%.*s\"}",
                      (int)word.len - 1, word.data + 1);
        return;
    }
    if (isupper((unsigned char)word.data[0])) {
        buffer_printf(out, "%s{\"$ref\":\"" ADMIN_SCHEMAS "%.*s\"}%s",
                      nullable ? "{\"anyOf\":[" : "", (int)word.len, word.data,
                      nullable ? ",{\"type\":\"null\"}]}" : "");
        return;
    }
    if (text_equal(word, TEXT_LITERAL("integer")))
        more = ",\"format\":\"int64\"";
    if (text_equal(word, TEXT_LITERAL("object")))
        more = ",\"additionalProperties\":true";
    if (text_equal(word, TEXT_LITERAL("time"))) {
        more = ",\"format\":\"date-time\"";
        word = TEXT_LITERAL("string");
    }
    buffer_printf(out, "{\"type\":%s\"%.*s\"%s%s}", nullable ? "[" : "",
                  (int)word.len, word.data, nullable ? ",\"null\"]" : "", more);
}

static void write_object(struct buffer *out, struct json_value shape)
{
    struct json_members members = json_members_of(shape);
    struct buffer scratch = BUFFER_EMPTY, required = BUFFER_EMPTY;
    struct json_value value, others = {.kind = JSON_NULL};
    struct text key;
    bool first = true;

    buffer_append_string(out, "{\"type\":\"object\",\"properties\":{");
    while (json_members_next(&members, &scratch, &key, &value)) {
        if (text_equal(key, TEXT_LITERAL("*"))) {
            others = value;
            continue;
        }
        if (key.data[key.len - 1] == '?')
            key.len--;
        else
            buffer_printf(&required, "%s\"%.*s\"", required.len > 0 ? "," : "",
                          (int)key.len, key.data);
        buffer_printf(out, "%s\"%.*s\":", first ? "" : ",", (int)key.len,
                      key.data);
        write_value(out, value);
        first = false;
    }
    buffer_printf(out, "},\"required\":[%s]", buffer_text(&required).data);
    if (others.kind != JSON_NULL) {
        buffer_append_string(out, ",\"additionalProperties\":");
        write_value(out, others);
    }
    buffer_append_char(out, '}');
    buffer_free(&scratch);
    buffer_free(&required);
}

static void write_value(struct buffer *out, struct json_value shape)
{
    const struct text inside = {shape.raw.data + 1, shape.raw.len - 2};

    if (shape.kind == JSON_OBJECT) {
        write_object(out, shape);
    } else if (shape.kind == JSON_ARRAY) {
        buffer_append_string(out, "{\"type\":\"array\",\"items\":");
        write_value(out, json_first(inside));
        buffer_append_char(out, '}');
    } else {
        write_word(out, inside);
    }
}

void admin_shape_write(struct buffer *out, const char *shape)
{
    assert(json_check(text_of(shape), NULL, NULL) == STATUS_OK);
    write_value(out, json_first(text_of(shape)));
}
