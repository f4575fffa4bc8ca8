#include "model/typed/typed_codec.h"

#include "base/clock.h"
#include "base/json.h"
#include "base/map.h"
#include "model/empty_lists.h"
#include "model/field_value.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#define EXACT_MAX 9007199254740992.0
#define ITEMS_MAX 100000

struct codec {
    const struct typed_layout *layout;
    struct typed_rows *rows;
    struct arena *arena;
    struct buffer text;
    size_t items;
    bool strict;
    struct diag *diag;
};

/* Where a value is, in the payload and in the tables. */
struct place {
    const struct place *parent;
    const char *name; /* NULL for an item of a list or set */
    size_t index;
    struct db_value *row;
    int64_t item; /* the row's TYPED_ITEM; 0 in the event's table */
};

struct typed_rows *typed_rows_new(const struct typed_layout *layout,
                                  struct arena *arena)
{
    return arena_alloc_zero(arena, layout->ntables * sizeof(struct typed_rows));
}

struct db_value *typed_rows_add(struct typed_rows *rows,
                                const struct typed_table *table,
                                struct arena *arena)
{
    size_t size = table->ncolumns * sizeof(*rows->values);

    /* Unlike arena_grow, start with room for one row, because most events need
     * only one. */
    if ((rows->count & (rows->count - 1)) == 0) {
        void *grown = arena_alloc_zero(
            arena, (rows->count > 0 ? 2 * rows->count : 1) * size);

        rows->values = rows->count > 0
                           ? memcpy(grown, rows->values, rows->count * size)
                           : grown;
    }
    return rows->values + rows->count++ * table->ncolumns;
}

static struct place member_of(const struct place *parent, const char *name)
{
    return (struct place){parent, name, 0, parent->row, parent->item};
}

/* Starts an error message with the path of the value. */
static struct diag *at(struct codec *c, const struct place *place)
{
    if (place->parent == NULL)
        diag_set(c->diag, STATUS_INVALID, "payload");
    else if (place->name != NULL)
        diag_append(at(c, place->parent), ".%s", place->name);
    else
        diag_append(at(c, place->parent), "[%zu]", place->index);
    return c->diag;
}

static enum status absent(struct codec *c, const struct place *place,
                          const struct declaration_field *field)
{
    if (field->optional)
        return STATUS_OK;
    return diag_append(at(c, place), ": missing; expected %s",
                       declaration_field_word(field->type));
}

static enum status mismatch(struct codec *c, const struct place *place,
                            const char *wanted, struct text got)
{
    size_t shown = text_utf8_prefix(got, 60);

    return diag_append(at(c, place), ": expected %s, got %.*s%s", wanted,
                       (int)shown, got.data, shown < got.len ? "..." : "");
}

/* --- from JSON to rows ---------------------------------------------------- */

static bool encode_number(struct codec *c, enum field_type type,
                          struct json_value json, struct db_value *value)
{
    int64_t integer;
    double number;

    if (type == FIELD_INTEGER && json_decode_int64(json, &integer)) {
        *value = db_integer(integer);
        return true;
    }
    buffer_append_text(&c->text, json.raw);
    number = strtod(c->text.data, NULL);
    if (type == FIELD_DOUBLE) {
        *value = db_number(
            number == 0 ? 0 : number); /* not every database keeps -0 */
        return isfinite(number);
    }
    if (fabs(number) >= EXACT_MAX || number != floor(number))
        return false;
    *value = db_integer((int64_t)number);
    return true;
}

static enum status encode_scalar(struct codec *c, const struct place *place,
                                 const struct typed_node *node,
                                 struct json_value json)
{
    const struct declaration_field *field = node->field;
    const char *wanted = declaration_field_word(field->type);
    struct db_value *value = &place->row[node->column];
    char decimal[64];
    bool good = false;

    buffer_clear(&c->text);
    if (field->type == FIELD_BOOLEAN) {
        good = json.kind == JSON_TRUE || json.kind == JSON_FALSE;
        *value = db_boolean(json.kind == JSON_TRUE);
    } else if (field->type == FIELD_INTEGER || field->type == FIELD_DOUBLE) {
        good = json.kind == JSON_NUMBER &&
               encode_number(c, field->type, json, value);
    } else if (json.kind == JSON_STRING) {
        struct declaration_field limited = *field;

        limited.max = field_value_max(field, c->strict);
        json_decode_string(json, &c->text);
        good = field_value_from_text(&limited, buffer_text(&c->text), c->arena,
                                     value, &wanted);
    }
    /* The DATE of PostgreSQL has no year 0. */
    if (good && field->type == FIELD_DATE &&
        strncmp(c->text.data, "0000", 4) == 0)
        return mismatch(c, place, "a date in the years 1 to 9999", json.raw);
    if (good && (field->type == FIELD_TIME || field->type == FIELD_TIMESTAMP))
        value[1] = db_integer(clock_nanos(buffer_text(&c->text)));
    if (good)
        return STATUS_OK;
    snprintf(decimal, sizeof(decimal), "a decimal(%d, %d) as a string",
             field->precision, field->scale);
    return mismatch(c, place, field->type == FIELD_DECIMAL ? decimal : wanted,
                    json.raw);
}

static enum status encode(struct codec *c, const struct place *place,
                          const struct typed_node *node,
                          struct json_value json);

static enum status unknown_field(struct codec *c, const struct place *place,
                                 const struct typed_node *nodes, size_t count,
                                 struct text key)
{
    const char **names = arena_alloc_zero(c->arena,
                                          (count + 1) * sizeof(*names));
    const char *near;
    char shown[101];

    for (size_t i = 0; i < count; i++)
        names[i] = nodes[i].field->name;
    text_clean(key, shown, sizeof(shown));
    near = text_nearest(shown, names);
    diag_append(at(c, place), " has no field %s", shown);
    if (near != NULL)
        diag_append(c->diag, "; did you mean \"%s\"?", near);
    return STATUS_INVALID;
}

static enum status encode_record(struct codec *c, const struct place *place,
                                 const struct typed_node *nodes, size_t count,
                                 struct json_value json)
{
    struct json_value value,
        *values = arena_alloc_zero(c->arena, count * sizeof(*values) + 1);
    struct json_members members;
    enum status status = STATUS_OK;
    struct text key;

    if (json.kind != JSON_OBJECT)
        return mismatch(c, place, "an object", json.raw);
    members = json_members_of(json);
    while (json_members_next(&members, &c->text, &key, &value)) {
        size_t i = 0;

        while (i < count && !text_equal(key, text_of(nodes[i].field->name)))
            i++;
        if (i == count)
            return unknown_field(c, place, nodes, count, key);
        values[i] = value;
    }
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct place member = member_of(place, nodes[i].field->name);

        status = encode(c, &member, &nodes[i], values[i]);
    }
    return status;
}

static enum status encode_list(struct codec *c, const struct place *place,
                               const struct typed_node *node,
                               struct json_value json)
{
    const char *next = json.raw.data + 1, *end = text_end(json.raw) - 1;
    struct typed_rows *rows = &c->rows[node->items];
    struct place item = {.parent = place};
    enum status status = STATUS_OK;

    /* An empty Lua table is encoded as {}. */
    if (json.kind != JSON_ARRAY && !empty_lists_is_empty_object(json))
        return mismatch(c, place, "a list", json.raw);
    while (status == STATUS_OK && next < end) {
        struct json_value value;

        if (strchr(", \t\r\n", *next) != NULL) {
            next++;
            continue;
        }
        if (++c->items > ITEMS_MAX)
            return diag_append(at(c, place),
                               ": a typed event holds at most %d items in all "
                               "its lists and sets",
                               ITEMS_MAX);
        value = json_first((struct text){next, (size_t)(end + 1 - next)});
        next = text_end(value.raw);
        item.index++;
        item.row = typed_rows_add(rows, &c->layout->tables[node->items],
                                  c->arena);
        item.item = (int64_t)rows->count;
        item.row[TYPED_ITEM] = db_integer(item.item);
        item.row[TYPED_PARENT] = db_integer(place->item);
        status = encode(c, &item, node->inner, value);
    }
    return status;
}

static enum status encode(struct codec *c, const struct place *place,
                          const struct typed_node *node, struct json_value json)
{
    const struct declaration_field *field = node->field;
    bool present = json.raw.data != NULL && json.kind != JSON_NULL;

    if (field->ninner > 0)
        place->row[node->column] = db_boolean(present);
    if (!present)
        return absent(c, place, field);
    if (field->type == FIELD_RECORD)
        return encode_record(c, place, node->inner, field->ninner, json);
    return field->ninner > 0 ? encode_list(c, place, node, json)
                             : encode_scalar(c, place, node, json);
}

enum status typed_encode(const struct typed_layout *layout, struct text payload,
                         bool strict, struct arena *arena,
                         struct typed_rows *rows, struct diag *diag)
{
    struct codec c = {.layout = layout,
                      .rows = rows,
                      .arena = arena,
                      .strict = strict,
                      .diag = diag};
    const struct place root = {
        .row = typed_rows_add(rows, layout->tables, arena)};
    enum status status = encode_record(&c, &root, layout->fields,
                                       layout->nfields, json_first(payload));

    buffer_free(&c.text);
    return status;
}

/* --- from rows to JSON ---------------------------------------------------- */

static void write_double(struct buffer *out, double number)
{
    char text[32];

    for (int digits = 15; digits <= 17; digits++) {
        snprintf(text, sizeof(text), "%.*g", digits, number);
        if (strtod(text, NULL) == number)
            break;
    }
    /* Without a fraction, a large number would be read as an int64. */
    buffer_printf(out, "%s%s", text,
                  fabs(number) > EXACT_MAX && strpbrk(text, ".e") == NULL ? ".0"
                                                                          : "");
}

static void write_bytes(struct codec *c, struct text bytes)
{
    size_t size = sodium_base64_encoded_len(bytes.len,
                                            sodium_base64_VARIANT_ORIGINAL);

    json_write_string(
        &c->text,
        text_of(sodium_bin2base64(arena_alloc(c->arena, size), size,
                                  (const unsigned char *)bytes.data, bytes.len,
                                  sodium_base64_VARIANT_ORIGINAL)));
}

static int nanos_of(const struct db_value *value)
{
    return value[1].type == DB_INT64 && value[1].as.integer > 0
               ? (int)(value[1].as.integer % 1000)
               : 0;
}

static enum status decode_text(struct codec *c, const struct place *place,
                               const struct declaration_field *field,
                               const struct db_value *stored)
{
    struct db_value value = *stored;
    char time[] = "00:00:00.000000";
    const char *wanted;

    if ((field->type != FIELD_TEXT || field->max > 0) &&
        !field_value_from_text(field, stored->as.text, c->arena, &value,
                               &wanted))
        return mismatch(c, place, wanted, stored->as.text);
    if (field->type == FIELD_TIME && nanos_of(stored) != 0) {
        memcpy(time, value.as.text.data, value.as.text.len);
        buffer_printf(&c->text, "\"%s%03d\"", time, nanos_of(stored));
    } else {
        json_write_string(&c->text, value.as.text);
    }
    return STATUS_OK;
}

static enum status decode(struct codec *c, const struct place *place,
                          const struct typed_node *node);

static bool is_present(const struct place *place, const struct typed_node *node)
{
    const struct db_value *value = &place->row[node->column];

    return value->type != DB_NULL && (node->inner == NULL || value->as.boolean);
}

static enum status decode_record(struct codec *c, const struct place *place,
                                 const struct typed_node *nodes, size_t count)
{
    enum status status = STATUS_OK;
    bool first = true;

    buffer_append_char(&c->text, '{');
    for (size_t i = 0; status == STATUS_OK && i < count; i++) {
        const struct place member = member_of(place, nodes[i].field->name);

        if (nodes[i].field->optional && !is_present(place, &nodes[i]))
            continue;
        json_write_key(&c->text, &first, member.name);
        status = decode(c, &member, &nodes[i]);
    }
    buffer_append_char(&c->text, '}');
    return status;
}

static enum status check_distinct(struct codec *c, const struct place *item,
                                  struct map *seen, size_t start)
{
    const struct text json = {c->text.data + start, c->text.len - start};
    bool added;
    int64_t other = map_put(seen, arena_copy(c->arena, json),
                            (int64_t)item->index, &added);

    return added ? STATUS_OK
                 : diag_append(at(c, item),
                               " duplicates item %" PRId64
                               "; a set cannot contain duplicates",
                               other);
}

/* The rows are sorted by parent, and parents are visited in that order. */
static enum status decode_list(struct codec *c, const struct place *place,
                               const struct typed_node *node)
{
    size_t width = c->layout->tables[node->items].ncolumns;
    struct typed_rows *rows = &c->rows[node->items];
    struct place item = {.parent = place};
    struct map seen = MAP_EMPTY;
    enum status status = STATUS_OK;

    buffer_append_char(&c->text, '[');
    for (; status == STATUS_OK && rows->next < rows->count; rows->next++) {
        size_t start;

        item.row = rows->values + rows->next * width;
        item.item = item.row[TYPED_ITEM].as.integer;
        if (item.row[TYPED_PARENT].as.integer > place->item)
            break;
        if (item.row[TYPED_PARENT].as.integer < place->item)
            continue;
        if (item.index++ > 0)
            buffer_append_char(&c->text, ',');
        start = c->text.len;
        status = decode(c, &item, node->inner);
        if (status == STATUS_OK && node->field->type == FIELD_SET)
            status = check_distinct(c, &item, &seen, start);
    }
    buffer_append_char(&c->text, ']');
    map_free(&seen);
    return status;
}

static enum status decode(struct codec *c, const struct place *place,
                          const struct typed_node *node)
{
    const struct db_value *value = &place->row[node->column];
    char text[UUID_TEXT_LEN + 1];

    if (!is_present(place, node)) {
        buffer_append_string(&c->text, "null");
        return absent(c, place, node->field);
    }
    switch (node->field->type) {
    case FIELD_RECORD:
        return decode_record(c, place, node->inner, node->field->ninner);
    case FIELD_LIST:
    case FIELD_SET:
        return decode_list(c, place, node);
    case FIELD_INTEGER:
        buffer_printf(&c->text, "%" PRId64, value->as.integer);
        break;
    case FIELD_DOUBLE:
        write_double(&c->text, value->as.number);
        break;
    case FIELD_BOOLEAN:
        buffer_append_string(&c->text, value->as.boolean ? "true" : "false");
        break;
    case FIELD_TIMESTAMP:
        clock_format_nanos(value->as.integer, nanos_of(value), text);
        json_write_string(&c->text, text_of(text));
        break;
    case FIELD_UUID:
        uuid_format(&value->as.uuid, text);
        json_write_string(&c->text, text_of(text));
        break;
    case FIELD_BYTES:
        write_bytes(c, value->as.text);
        break;
    default:
        return decode_text(c, place, node->field, value);
    }
    return STATUS_OK;
}

enum status typed_decode(const struct typed_layout *layout,
                         struct typed_rows *rows, struct arena *arena,
                         struct text *payload, struct diag *diag)
{
    struct codec c = {
        .layout = layout, .rows = rows, .arena = arena, .diag = diag};
    const struct place root = {.row = rows->values};
    enum status status;

    for (size_t i = 0; i < layout->ntables; i++)
        rows[i].next = 0;
    status = decode_record(&c, &root, layout->fields, layout->nfields);
    *payload = status == STATUS_OK ? arena_copy(arena, buffer_text(&c.text))
                                   : TEXT_NONE;
    buffer_free(&c.text);
    return status;
}
