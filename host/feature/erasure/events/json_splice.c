#include "feature/erasure/events/json_splice.h"

#include <stdlib.h>

static void each_item(struct json_value array, json_splice_fn fn, void *arg)
{
    const char *at = array.raw.data + 1, *end = text_end(array.raw) - 1;

    while (at < end) {
        struct json_value item;

        if (strchr(" \t\r\n,", *at) != NULL) {
            at++;
            continue;
        }
        item = json_first((struct text){at, (size_t)(end - at)});
        fn(arg, item);
        at = text_end(item.raw);
    }
}

void json_splice_children(struct json_value value, json_splice_fn fn, void *arg)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct text key;

    if (value.kind == JSON_ARRAY)
        each_item(value, fn, arg);
    if (value.kind != JSON_OBJECT)
        return;
    members = json_members_of(value);
    while (json_members_next(&members, &scratch, &key, &value))
        fn(arg, value);
    buffer_free(&scratch);
}

struct visit {
    struct text path;
    json_splice_fn fn;
    void *arg;
};

static void visit_leaves(void *arg, struct json_value value)
{
    const struct visit *visit = arg;

    if (value.kind == JSON_OBJECT || value.kind == JSON_ARRAY)
        json_splice_children(value, visit_leaves, arg);
    else
        visit->fn(visit->arg, value);
}

void json_splice_parts(struct json_value value,
                       void (*fn)(void *arg, struct text name,
                                  struct json_value part),
                       void *arg)
{
    struct buffer scratch = BUFFER_EMPTY;
    struct text name = TEXT_NONE;
    struct json_members members;
    struct json_value part;

    if (value.kind != JSON_OBJECT && value.kind != JSON_ARRAY)
        return;
    members = json_members_of(value);
    while (value.kind == JSON_OBJECT
               ? json_members_next(&members, &scratch, &name, &part)
               : json_items_next(&members, &part))
        fn(arg, name, part);
    buffer_free(&scratch);
}

void json_splice_leaves(struct json_value value, json_splice_fn fn, void *arg)
{
    visit_leaves(&(struct visit){TEXT_NONE, fn, arg}, value);
}

static void visit_path(void *arg, struct json_value value)
{
    const struct visit *visit = arg;
    const struct text path = visit->path;
    struct buffer scratch = BUFFER_EMPTY;
    struct json_members members;
    struct text key;

    if (value.kind == JSON_ARRAY)
        each_item(value, visit_path, arg);
    if (value.kind != JSON_OBJECT)
        return;
    members = json_members_of(value);
    while (json_members_next(&members, &scratch, &key, &value)) {
        struct visit inner = *visit;

        if (text_equal(key, path))
            visit->fn(visit->arg, value);
        if (key.len >= path.len || path.data[key.len] != '.' ||
            !text_equal(key, (struct text){path.data, key.len}))
            continue;
        inner.path = (struct text){path.data + key.len + 1,
                                   path.len - key.len - 1};
        visit_path(&inner, value);
    }
    buffer_free(&scratch);
}

void json_splice_find(struct json_value value, struct text path,
                      json_splice_fn fn, void *arg)
{
    visit_path(&(struct visit){path, fn, arg}, value);
}

void json_splice_add(struct json_splice *splice, struct text span,
                     struct text with)
{
    splice->edits = arena_grow(splice->arena, splice->edits, splice->count,
                               sizeof(*splice->edits));
    splice->edits[splice->count++] = (struct json_edit){span, with};
}

static int by_place(const void *a, const void *b)
{
    const char *left = ((const struct json_edit *)a)->span.data;
    const char *right = ((const struct json_edit *)b)->span.data;

    return left < right ? -1 : left > right;
}

struct text json_splice_apply(struct json_splice *splice, struct text json)
{
    struct buffer out = BUFFER_EMPTY;
    const char *at = json.data;

    if (splice->count == 0)
        return json;
    qsort(splice->edits, splice->count, sizeof(*splice->edits), by_place);
    for (size_t i = 0; i < splice->count; i++) {
        const struct json_edit *edit = &splice->edits[i];

        if (edit->span.data < at)
            continue;
        buffer_append(&out, at, (size_t)(edit->span.data - at));
        buffer_append_text(&out, edit->with);
        at = text_end(edit->span);
    }
    buffer_append(&out, at, (size_t)(text_end(json) - at));
    json = arena_copy(splice->arena, buffer_text(&out));
    buffer_free(&out);
    return json;
}
