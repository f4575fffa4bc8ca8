#include "app/ops/letters/dead_letter_rows.h"

#include "base/json.h"
#include "driver/db/table_rows.h"

#include <inttypes.h>

struct table {
    struct dead_letter_rows *of;
    enum dead_letter_choice choice;
    struct db_shape shape;
    bool whole;
    int64_t count, limit;
    struct buffer out;
};

void dead_letter_rows_learn_value(struct dead_letter_rows *s, struct text value)
{
    struct arena *arena = &s->call->arena;
    bool added;

    if (value.len == 0 || !text_utf8_valid(value) ||
        text_utf8_length(value) > MESSAGE_KEY_MAX ||
        memchr(value.data, '\0', value.len) != NULL ||
        map_get(&s->known, value) != MAP_ABSENT)
        return;
    s->values = arena_grow(arena, s->values, s->nvalues, sizeof(value));
    s->values[s->nvalues] = arena_copy(arena, value);
    map_put(&s->known, s->values[s->nvalues++], s->scan, &added);
}

void dead_letter_rows_learn(struct dead_letter_rows *s, struct text text)
{
    struct buffer decoded = BUFFER_EMPTY;
    struct text scalar;
    struct diag ignored;
    bool is_name;

    if (text.len == 0 || json_check(text, NULL, &ignored) != STATUS_OK) {
        dead_letter_rows_learn_value(s, text);
        return;
    }
    while (spec_text_next_scalar(&text, &scalar, &is_name)) {
        buffer_clear(&decoded);
        if (scalar.data[0] == '"')
            json_decode_string(json_first(scalar), &decoded);
        dead_letter_rows_learn_value(
            s, scalar.data[0] == '"' ? buffer_text(&decoded) : scalar);
    }
    buffer_free(&decoded);
}

static struct text text_of_cell(const struct db_value *v, char digits[24])
{
    if (v->type != DB_INT64)
        return v->type == DB_TEXT ? v->as.text : TEXT_LITERAL("");
    snprintf(digits, 24, "%" PRId64, v->as.integer);
    return text_of(digits);
}

/* Whether the error quotes this value as a duplicate key. The handler may have
 * computed the value, so it can be missing from the message. */
static bool is_duplicate(const struct dead_letter_rows *s, struct text value)
{
    const char *at = s->letter->reason, *end;

    if (value.len == 0 || !failure_class_is(s->letter->class, "unique"))
        return false;
    end = at + strlen(at);
    while ((at = memmem(at + 1, (size_t)(end - at - 1), value.data,
                        value.len)) != NULL)
        if (strchr("('", at[-1]) != NULL &&
            strchr(")',-", at[value.len]) != NULL)
            return true;
    return false;
}

static struct text cell_named(const struct table *t, const struct db_value *row,
                              const char *name)
{
    for (size_t i = 0; i < t->shape.ncolumns; i++)
        if (strcmp(t->shape.columns[i].name, name) == 0)
            return row[i].as.text;
    return TEXT_NONE;
}

static bool is_of_saga_type(const struct table *t, const struct db_value *row)
{
    return text_equal(cell_named(t, row, "saga_type"),
                      text_of(t->of->declaration->name));
}

/* An association counts only while its saga exists, so that saga is noted. */
static bool takes_association(const struct table *t, const struct db_value *row)
{
    struct dead_letter_rows *s = t->of;
    struct arena *arena = &s->call->arena;
    struct text value = cell_named(t, row, "value");
    struct text owner = cell_named(t, row, "saga_id");
    size_t count = s->owners.count;
    bool added;

    if (!is_of_saga_type(t, row))
        return false;
    if (text_equal(owner, s->letter->key))
        return true;
    if (map_get(&s->known, value) == MAP_ABSENT && !is_duplicate(s, value))
        return false;
    s->owner_ids = arena_grow(arena, s->owner_ids, count, sizeof(owner));
    s->owner_ids[count] = arena_copy(arena, owner);
    map_put(&s->owners, s->owner_ids[count], 0, &added);
    return true;
}

static bool names_command(const struct table *t, const struct db_value *row)
{
    const char *reason = t->of->letter->reason;
    struct text id = cell_named(t, row, "id");

    return map_get(&t->of->known, id) == 0 ||
           (id.len > 0 &&
            memmem(reason, strlen(reason), id.data, id.len) != NULL);
}

static bool takes_command(const struct table *t, const struct db_value *row)
{
    struct text stream = cell_named(t, row, "aggregate_id");

    return names_command(t, row) ||
           (stream.len > 0 && map_get(&t->of->known, stream) == 0);
}

/*
 * A value from the message or its state selects a row if it matches any column
 * of a key. Values from other tables' rows must match a whole key, as foreign
 * keys do; otherwise a shared column, such as a month, would select most of the
 * table.
 */
static bool is_wanted(const struct table *t, const struct db_value *row)
{
    const struct dead_letter_rows *s = t->of;
    bool keyed = false, by_key = false, by_any = false;
    size_t nprimary = 0, nmatching = 0;
    char digits[24];

    if (t->choice == ROWS_OF_SAGA || t->choice == ROWS_OF_OWNER)
        return is_of_saga_type(t, row);
    if (t->choice == ROWS_ASSOCIATED)
        return takes_association(t, row);
    if (t->choice == ROWS_RESULTS)
        return takes_command(t, row);
    for (size_t i = 0; i < t->shape.ncolumns; i++) {
        const struct db_shape_column *c = &t->shape.columns[i];
        struct text value = text_of_cell(&row[i], digits);
        int64_t scan = map_get(&s->known, value);
        bool own = scan == 0;
        bool known = own || (scan != MAP_ABSENT && scan < s->scan);

        if (t->choice == ROWS_OF_OTHER_KEYS && c->primary &&
            text_equal(value, s->letter->key))
            return false;
        if (c->primary || c->unique) {
            keyed = true;
            by_key |= own || (known && !c->primary) || is_duplicate(s, value);
        }
        nprimary += c->primary;
        nmatching += c->primary && known;
        by_any |= own;
    }
    by_key |= nprimary > 0 && nmatching == nprimary;
    return t->whole || (keyed ? by_key : by_any);
}

static bool starts_again(const struct dead_letter_rows *s)
{
    const struct declaration *d = s->declaration;

    for (size_t i = 0; d->restarts && i < d->ntypes; i++)
        if (d->starts[i] && text_equal(d->types[i], text_of(s->letter->type)))
            return true;
    return false;
}

static enum status take_row(void *arg, const struct db_value *row,
                            struct diag *diag)
{
    struct table *t = arg;
    char digits[24];

    (void)diag;
    if (!is_wanted(t, row) || ++t->count > t->limit)
        return STATUS_OK;
    /* The table of instances is added last. */
    if (t->choice == ROWS_OF_SAGA)
        t->of->instance = arena_copy(&t->of->call->arena,
                                     cell_named(t, row, "id"));
    buffer_append_string(&t->out, "      {");
    for (size_t i = 0; i < t->shape.ncolumns; i++) {
        const char *name = t->shape.columns[i].name;

        /* A saga that has completed since the failure would ignore the
         * message, unless the message starts it again. */
        if (t->choice == ROWS_OF_SAGA && t->of->declaration->nsteps == 0 &&
            !starts_again(t->of) && strcmp(name, "completed_at") == 0)
            continue;
        /* With the digest of another sender's command, a reader of the spec
         * could test guesses of its secrets. */
        if (t->choice == ROWS_RESULTS && strcmp(name, "digest") == 0 &&
            !names_command(t, row))
            continue;
        spec_text_member(t->of->spec, &t->out, " ", name, row[i], "");
        if (t->choice >= ROWS_OWN ||
            (t->choice <= ROWS_OF_SAGA && strncmp(name, "state", 5) == 0))
            dead_letter_rows_learn(t->of, text_of_cell(&row[i], digits));
    }
    buffer_append_string(&t->out, " },\n");
    return STATUS_OK;
}

static enum status is_small(const struct table *t, struct db *db, bool *small,
                            struct diag *diag)
{
    struct buffer text = BUFFER_EMPTY;
    int64_t count = 0;
    struct db_sql sql;
    bool found;
    enum status status;

    buffer_append_string(&text, "SELECT count(*) FROM ");
    db_print_name(db, t->shape.name, &text);
    sql = db_sql_make(buffer_text(&text), DB_HOST);
    status = db_query_int64(db, DB_BIND(&sql), &count, &found, diag);
    buffer_free(&text);
    *small = count <= op_integer(t->of->call, "rows");
    if (!*small)
        op_note(t->of->notes,
                "table %s has %" PRId64
                " rows, and only related ones are included; see --rows and "
                "--related",
                t->shape.name, count);
    return status;
}

enum status dead_letter_rows_add(struct dead_letter_rows *s, struct db *db,
                                 const char *name,
                                 enum dead_letter_choice choice,
                                 struct text key, struct diag *diag)
{
    const char *column = choice == ROWS_OF_KEY        ? "read_model_id"
                         : choice <= ROWS_OF_OWNER    ? "saga_id"
                         : choice == ROWS_OF_INSTANCE ? "instance_id"
                                                      : NULL;
    struct arena *arena = &s->call->arena;
    struct table t = {.of = s,
                      .choice = choice,
                      .whole = column != NULL,
                      .limit = DEAD_LETTER_RELATED *
                               op_integer(s->call, "rows")};
    struct buffer ddl = BUFFER_EMPTY;
    bool exists = false;
    enum status status = db_describe_table(db, name, arena, &t.shape, &exists,
                                           diag);

    if (status == STATUS_OK && !exists && choice == ROWS_NAMED)
        return diag_set(diag, STATUS_USAGE,
                        "--table: there is no table '%.100s'", name);
    if (status == STATUS_OK && exists && choice >= ROWS_OF_OTHER_KEYS)
        status = is_small(&t, db, &t.whole, diag);
    if (status != STATUS_OK || !exists)
        return status;
    s->scan += choice >= ROWS_OWN;
    if (choice == ROWS_NAMED)
        table_rows_print_create(db, &t.shape, false, &ddl);
    spec_text_member(s->spec, &t.out, "    { ", "name", db_string(name), "\n");
    spec_text_member(s->spec, &t.out, "      ", "create", db_string(ddl.data),
                     "\n");
    status = table_rows_each(db, &t.shape, column, key, take_row, &t, diag);
    buffer_append_string(&t.out, "    },\n");
    if (t.count > t.limit)
        op_note(s->notes,
                "only %" PRId64 " of %" PRId64
                " related rows of %s are included; raise --rows",
                t.limit, t.count, name);
    if (t.count > 0 || choice >= ROWS_OWN) {
        s->tables = arena_grow(arena, s->tables, s->ntables,
                               sizeof(*s->tables));
        s->tables[s->ntables++] = arena_copy(arena, buffer_text(&t.out));
    }
    buffer_free(&ddl);
    buffer_free(&t.out);
    return status;
}
