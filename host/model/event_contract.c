#include "model/event_contract.h"

#include "base/json.h"
#include "base/json_member.h"

static struct declaration_field root_of(const struct event_type *type)
{
    return (struct declaration_field){.type = FIELD_RECORD,
                                      .extra_fields = type->extra_fields,
                                      .inner = type->fields,
                                      .ninner = type->nfields};
}

/* --- writing ------------------------------------------------------------- */

/* The item of a list or set is a field with an empty name. */
static void write_field(const struct declaration_field *field,
                        struct buffer *out)
{
    bool first = true, first_inner = true;

    buffer_append_char(out, '{');
    json_member_string(out, &first, "type",
                       declaration_field_word(field->type));
    if (field->optional)
        json_member_bool(out, &first, "optional", true);
    if (field->extra_fields)
        json_member_bool(out, &first, "extra_fields", true);
    if (field->max > 0)
        json_member_int64(out, &first, "max", field->max);
    if (field->type == FIELD_DECIMAL) {
        json_member_int64(out, &first, "precision", field->precision);
        json_member_int64(out, &first, "scale", field->scale);
    }
    if (field->values != NULL || field->ninner > 0) {
        json_write_key(out, &first, field->values != NULL ? "words" : "fields");
        buffer_append_char(out, '{');
        for (size_t i = 0; field->values != NULL && field->values[i]; i++)
            json_member_bool(out, &first_inner, field->values[i], true);
        for (size_t i = 0; i < field->ninner; i++) {
            json_write_key(out, &first_inner, field->inner[i].name);
            write_field(&field->inner[i], out);
        }
        buffer_append_char(out, '}');
    }
    buffer_append_char(out, '}');
}

void event_contract_write(const struct event_type *type, struct buffer *out)
{
    const struct declaration_field root = root_of(type);

    write_field(&root, out);
}

/* --- reading ------------------------------------------------------------- */

static struct json_members members_of(struct json_value value)
{
    return json_members_of(
        value.kind == JSON_OBJECT ? value : json_first(TEXT_LITERAL("{}")));
}

/* JSON_NULL if there is no such member. */
static struct json_value member(struct json_value object, const char *name)
{
    struct json_members members = members_of(object);
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text key;
    bool found = false;

    while (!found && json_members_next(&members, &scratch, &key, &value))
        found = text_equal(key, text_of(name));
    buffer_free(&scratch);
    return found ? value : (struct json_value){.kind = JSON_NULL};
}

static int64_t number(struct json_value object, const char *name)
{
    const struct json_value value = member(object, name);
    int64_t result;

    return value.kind == JSON_NUMBER && json_decode_int64(value, &result) &&
                   result >= 0 && result <= INT32_MAX
               ? result
               : 0;
}

static bool type_of(struct json_value field, enum field_type *type)
{
    const struct json_value word = member(field, "type");

    if (word.kind != JSON_STRING)
        return false;
    for (*type = FIELD_TEXT; *type <= FIELD_RECORD; (*type)++)
        if (text_equal((struct text){word.raw.data + 1, word.raw.len - 2},
                       text_of(declaration_field_word(*type))))
            return true;
    return false;
}

/* --- comparing ----------------------------------------------------------- */

struct comparison {
    struct buffer path;
    struct buffer *out;
};

/* Starts a message about the field at the current path. */
static struct buffer *report(struct comparison *c)
{
    buffer_printf(c->out, "%s%s", c->out->len > 0 ? "; " : "", c->path.data);
    return c->out;
}

/* Whether type `now` accepts every JSON value that type `before` accepts, and
 * other values too. */
static bool widens(enum field_type before, enum field_type now)
{
    switch (before) {
    case FIELD_INTEGER:
        return now == FIELD_DOUBLE;
    case FIELD_SET:
        return now == FIELD_LIST;
    case FIELD_DATE:
    case FIELD_TIME:
    case FIELD_TIMESTAMP:
    case FIELD_UUID:
    case FIELD_ENUM:
    case FIELD_BYTES:
        return now == FIELD_TEXT;
    default:
        return false;
    }
}

static bool has_word(const struct declaration_field *field, struct text word)
{
    for (size_t i = 0; field->values[i] != NULL; i++)
        if (text_equal(word, text_of(field->values[i])))
            return true;
    return false;
}

static bool has_inner(const struct declaration_field *field, struct text name)
{
    for (size_t i = 0; i < field->ninner; i++)
        if (text_equal(name, text_of(field->inner[i].name)))
            return true;
    return false;
}

/* Reports the enum values or record fields that were removed. */
static void compare_names(struct comparison *c, struct json_value before,
                          const struct declaration_field *now)
{
    const bool words = now->type == FIELD_ENUM;
    struct json_members members = members_of(
        member(before, words ? "words" : "fields"));
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value ignored;
    struct text name;

    while (json_members_next(&members, &scratch, &name, &ignored)) {
        if (words && !has_word(now, name))
            buffer_printf(report(c), " no longer allows \"" TEXT_FORMAT "\"",
                          TEXT_ARGS(name));
        else if (!words && !has_inner(now, name))
            buffer_printf(report(c), "." TEXT_FORMAT " was removed",
                          TEXT_ARGS(name));
    }
    buffer_free(&scratch);
}

static void compare(struct comparison *c, struct json_value before,
                    const struct declaration_field *now);

static void compare_inner(struct comparison *c, struct json_value before,
                          const struct declaration_field *now)
{
    const struct json_value fields = member(before, "fields");
    const size_t len = c->path.len;

    for (size_t i = 0; i < now->ninner; i++) {
        const struct declaration_field *field = &now->inner[i];
        const struct json_value earlier = member(fields, field->name);

        buffer_printf(&c->path, "%s%s", now->type == FIELD_RECORD ? "." : "[]",
                      field->name);
        if (earlier.kind == JSON_OBJECT)
            compare(c, earlier, field);
        else if (!field->optional)
            buffer_append_string(report(c), " is new and required");
        c->path.len = len;
        c->path.data[len] = '\0';
    }
}

static void compare(struct comparison *c, struct json_value before,
                    const struct declaration_field *now)
{
    const int64_t max = number(before, "max"), scale = number(before, "scale");
    enum field_type type;

    if (!type_of(before, &type))
        return;
    if (type != now->type && !widens(type, now->type)) {
        buffer_printf(report(c), " changed from %s to %s",
                      declaration_field_word(type),
                      declaration_field_word(now->type));
        return;
    }
    if (member(before, "optional").kind == JSON_TRUE && !now->optional)
        buffer_append_string(report(c), " is now required");
    if (now->max > 0 && (max == 0 || max > now->max))
        buffer_printf(report(c), " is now limited to %d characters", now->max);
    if (type == FIELD_DECIMAL &&
        (scale > now->scale ||
         number(before, "precision") - scale > now->precision - now->scale))
        buffer_append_string(report(c), " has fewer digits");
    if (member(before, "extra_fields").kind == JSON_TRUE && !now->extra_fields)
        buffer_append_string(report(c), " no longer allows extra fields");
    if (now->type == FIELD_ENUM ||
        (now->type == FIELD_RECORD && !now->extra_fields))
        compare_names(c, before, now);
    compare_inner(c, before, now);
}

void event_contract_compare(struct text earlier, const struct event_type *type,
                            struct buffer *out)
{
    const struct declaration_field root = root_of(type);
    struct comparison c = {.path = BUFFER_EMPTY, .out = out};

    if (json_check(earlier, NULL, NULL) != STATUS_OK)
        return;
    buffer_append_string(&c.path, "payload");
    compare(&c, json_first(earlier), &root);
    buffer_free(&c.path);
}
