/*
 * Hashes the values of a command's arguments, rather than their JSON text.
 *
 * Invariant: spelling does not affect the digest, but structure does. Members
 * are sorted, the last duplicate counts, and null in a declared optional field
 * is left out. Numbers and declared times, decimals and UUIDs are normalized.
 * Each value starts with its kind, and each object or list has an end marker.
 *
 * Example: `price` is a declared decimal. A client sends {"price":"1.5","n":2},
 * and retries with {"n":2.0,"price":"01.50"}. The digests are equal; a hash of
 * the text would refuse this retry. Integers from 2^53 keep their digits, since
 * a double cannot tell 9007199254740993 from 9007199254740992.
 */
#include "model/aggregate/command_digest.h"

#include "base/json.h"
#include "model/field_value.h"

#include <math.h>
#include <stdlib.h>

#define EXACT_MAX 9007199254740992.0

/* --- computing ------------------------------------------------------------ */

struct walk {
    struct digest digest;
    struct buffer text;
    struct arena arena;
};

struct member {
    struct text name;
    struct json_value value;
};

static void add_value(struct walk *w, const struct declaration_field *field,
                      struct json_value value);

static int compare_members(const void *a, const void *b)
{
    const struct member *left = a, *right = b;
    const int order = text_compare(left->name, right->name);

    if (order != 0)
        return order;
    return left->value.raw.data < right->value.raw.data ? -1 : 1;
}

static const struct declaration_field *
find_field(const struct declaration_field *record, struct text name)
{
    for (size_t i = 0; record != NULL && i < record->ninner; i++)
        if (text_equal(text_of(record->inner[i].name), name))
            return &record->inner[i];
    return NULL;
}

static void add_object(struct walk *w, const struct declaration_field *record,
                       struct json_value object)
{
    struct json_members members = json_members_of(object);
    struct member *list = NULL, next;
    size_t count = 0;

    while (json_members_next(&members, &w->text, &next.name, &next.value)) {
        list = arena_grow(&w->arena, list, count, sizeof(next));
        list[count++] = (struct member){arena_copy(&w->arena, next.name),
                                        next.value};
    }
    if (count > 0)
        qsort(list, count, sizeof(next), compare_members);
    for (size_t i = 0; i < count; i++) {
        const struct declaration_field *field = find_field(record,
                                                           list[i].name);

        /* The last member of a name counts. */
        if ((i + 1 < count && text_equal(list[i].name, list[i + 1].name)) ||
            (field != NULL && field->optional &&
             list[i].value.kind == JSON_NULL))
            continue;
        digest_text(&w->digest, list[i].name);
        add_value(w, field, list[i].value);
    }
    digest_text(&w->digest, TEXT_NONE);
}

static void add_list(struct walk *w, const struct declaration_field *field,
                     struct json_value list)
{
    struct json_members items = json_members_of(list);
    struct json_value item;

    while (json_items_next(&items, &item))
        add_value(w, field != NULL ? field->inner : NULL, item);
    digest_text(&w->digest, TEXT_NONE);
}

static void add_number(struct walk *w, struct json_value value)
{
    int64_t integer;
    double number;

    buffer_clear(&w->text);
    buffer_append_text(&w->text, value.raw);
    number = strtod(w->text.data, NULL);
    if (json_decode_int64(value, &integer) && fabs(number) >= EXACT_MAX) {
        digest_text(&w->digest, value.raw);
        return;
    }
    buffer_clear(&w->text);
    buffer_printf(&w->text, "%.17g", number == 0 ? 0 : number);
    digest_text(&w->digest, buffer_text(&w->text));
}

static void add_string(struct walk *w, const struct declaration_field *field,
                       struct json_value value)
{
    char canonical[CANONICAL_SIZE];
    struct text text;

    buffer_clear(&w->text);
    json_decode_string(value, &w->text);
    text = buffer_text(&w->text);
    /* A decimal is not padded, so a deployment may change its scale. */
    if (field != NULL &&
        canonical_text(field_value_kind(field), text, canonical))
        text = text_of(canonical);
    digest_text(&w->digest, text);
}

static void add_value(struct walk *w, const struct declaration_field *field,
                      struct json_value value)
{
    digest_integer(&w->digest, "{[\"0tfn"[value.kind]);
    if (value.kind == JSON_OBJECT)
        add_object(w, field, value);
    else if (value.kind == JSON_ARRAY)
        add_list(w, field, value);
    else if (value.kind == JSON_NUMBER)
        add_number(w, value);
    else if (value.kind == JSON_STRING)
        add_string(w, field, value);
}

void command_digest_compute(const struct uuid *id,
                            const struct declaration_field *declared,
                            struct text args, char out[DIGEST_LEN + 1])
{
    struct walk w = {.text = BUFFER_EMPTY, .arena = ARENA_EMPTY};

    digest_begin(&w.digest);
    digest_text(&w.digest, uuid_bytes(id));
    add_value(&w, declared, json_first(args));
    digest_end(&w.digest, out);
    buffer_free(&w.text);
    arena_free(&w.arena);
}
