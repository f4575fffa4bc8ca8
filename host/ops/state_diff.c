#include "ops/state_diff.h"

#include "base/json.h"

struct walk {
    state_diff_fn fn;
    void *arg;
    struct buffer path;
};

static void compare(struct walk *walk, struct text stored,
                    struct text computed);

bool state_equal(struct text stored, struct text computed)
{
    if (stored.data == NULL || computed.data == NULL)
        return stored.data == computed.data;
    return text_equal(stored, computed);
}

static bool is_object(struct text json)
{
    return json.data != NULL && json_first(json).kind == JSON_OBJECT;
}

/* Returns the JSON of the named member; .data is NULL if there is none. */
static struct text member_of(struct text object, struct text name)
{
    struct json_members members = json_members_of(json_first(object));
    struct buffer scratch = BUFFER_EMPTY;
    struct text found = TEXT_NONE;
    struct json_value value;
    struct text key;

    while (found.data == NULL &&
           json_members_next(&members, &scratch, &key, &value))
        if (text_equal(key, name))
            found = value.raw;
    buffer_free(&scratch);
    return found;
}

/* Compares each member of `one` with `other`. With `swapped`, `one` is the
 * computed state, and only members that `other` lacks are reported. */
static void compare_members(struct walk *walk, struct text one,
                            struct text other, bool swapped)
{
    struct json_members members = json_members_of(json_first(one));
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text key;

    while (json_members_next(&members, &scratch, &key, &value)) {
        size_t len = walk->path.len;
        struct text there = member_of(other, key);

        if (swapped && there.data != NULL)
            continue; /* already compared in the first pass */
        buffer_append_string(&walk->path, len > 0 ? "." : "");
        buffer_append_text(&walk->path, key);
        if (swapped)
            compare(walk, TEXT_NONE, value.raw);
        else
            compare(walk, value.raw, there);
        walk->path.len = len;
    }
    buffer_free(&scratch);
}

static void compare(struct walk *walk, struct text stored, struct text computed)
{
    if (state_equal(stored, computed))
        return;
    if (!is_object(stored) || !is_object(computed)) {
        walk->fn(walk->arg, buffer_text(&walk->path), stored, computed);
        return;
    }
    compare_members(walk, stored, computed, false);
    compare_members(walk, computed, stored, true);
}

void state_diff(struct text stored, struct text computed, state_diff_fn fn,
                void *arg)
{
    struct walk walk = {.fn = fn, .arg = arg, .path = BUFFER_EMPTY};

    compare(&walk, stored, computed);
    buffer_free(&walk.path);
}

void state_diff_row(const struct state_row *stored,
                    const struct state_row *computed, state_diff_fn fn,
                    void *arg)
{
    struct json_members members;
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text name;

    state_diff(stored->state, computed->state, fn, arg);
    if (!is_object(stored->state) || !is_object(computed->state) ||
        state_equal(stored->columns, computed->columns))
        return;
    members = json_members_of(json_first(computed->columns));
    while (json_members_next(&members, &scratch, &name, &value)) {
        struct text column = member_of(stored->columns, name);

        if (column.data != NULL && !state_equal(column, value.raw) &&
            state_equal(member_of(stored->state, name),
                        member_of(computed->state, name)))
            fn(arg, name, column, value.raw);
    }
    buffer_free(&scratch);
}
