#include "app/ops/read/read_where.h"

#include "base/json.h"

#define IN " " READ_MODEL_IN " "

static void add_value(struct read_model_where *where, struct text value,
                      struct arena *arena)
{
    const char **values = arena_grow(arena, (void *)where->values, where->count,
                                     sizeof(*values));

    values[where->count++] = arena_string(arena,
                                          value.len > 0 ? value : text_of(""));
    where->values = values;
}

static bool add_array(struct read_model_where *where, struct text array,
                      struct arena *arena)
{
    struct buffer decoded = BUFFER_EMPTY;
    struct json_members items;
    struct json_value item;
    bool valid = true;

    if (json_check(array, NULL, NULL) != STATUS_OK)
        return false;
    items = json_members_of(json_first(array));
    while (valid && json_items_next(&items, &item)) {
        struct text value = item.raw;

        if (item.kind == JSON_STRING) {
            buffer_clear(&decoded);
            json_decode_string(item, &decoded);
            value = buffer_text(&decoded);
        }
        valid = item.kind != JSON_ARRAY && item.kind != JSON_OBJECT &&
                (value.len == 0 || memchr(value.data, 0, value.len) == NULL);
        add_value(where, value, arena);
    }
    buffer_free(&decoded);
    return valid;
}

static enum status add_list(struct read_model_where *where, const char *list,
                            struct arena *arena, struct diag *diag)
{
    if (list[0] == '[')
        return add_array(where, text_of(list), arena)
                   ? STATUS_OK
                   : diag_set(diag, STATUS_USAGE,
                              "--where: '%.200s' is not a JSON array of single "
                              "values, such as [\"a\", \"b\"]",
                              list);
    /* An empty or padded item, or SQL's ('a','b'), would silently match other
     * rows than meant. */
    for (size_t len;; list += len + 1) {
        len = strcspn(list, ",");
        if (len == 0 || strchr(" ('\"{", list[0]) != NULL ||
            list[len - 1] == ' ')
            return diag_set(
                diag, STATUS_USAGE,
                "--where: write the values of `in` as a,b without "
                "spaces, quotes, brackets or empty items, or as a JSON array");
        add_value(where, (struct text){list, len}, arena);
        if (list[len] == '\0')
            return STATUS_OK;
    }
}

enum status read_where_parse(const char *given, struct arena *arena,
                             struct read_model_where *where, struct diag *diag)
{
    /* Longer spellings come first, so that a prefix does not match instead. */
    static const struct {
        const char *spelling, *compare; /* NULL: refused */
    } operators[] = {
        {"<=>", NULL},       {"=>", NULL},
        {"=<", NULL},        {"!==", "!="},
        {"!=", "!="},        {"<>", "!="},
        {"==", "="},         {"=", "="},
        {"<=", "<="},        {">=", ">="},
        {"<", "<"},          {">", ">"},
        {IN, READ_MODEL_IN}, {READ_MODEL_PREFIX, READ_MODEL_PREFIX},
    };
    const size_t len = strcspn(given, "=!<>^ ");

    for (size_t i = 0; len > 0 && i < sizeof(operators) / sizeof(*operators);
         i++) {
        const char *spelling = operators[i].spelling, *value;

        if (strncmp(given + len, spelling, strlen(spelling)) != 0)
            continue;
        if (operators[i].compare == NULL)
            return diag_set(
                diag, STATUS_USAGE,
                "--where has no operator %s in '%.200s'; use <= or >=, or "
                "FIELD==VALUE for a value that starts with =, < or >",
                spelling, given);
        value = given + len + strlen(spelling);
        *where = (struct read_model_where){
            .field = arena_string(arena, (struct text){given, len}),
            .compare = operators[i].compare};
        if (strcmp(spelling, IN) == 0)
            return add_list(where, value, arena, diag);
        add_value(where, text_of(value), arena);
        return STATUS_OK;
    }
    return diag_set(diag, STATUS_USAGE,
                    "--where takes FIELD=VALUE or a comparison like "
                    "FIELD>=VALUE, FIELD^=PREFIX or 'FIELD in A,B', not "
                    "'%.200s'",
                    given);
}
