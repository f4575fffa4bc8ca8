#include "ops/dead_letter_state.h"

#include "base/json.h"
#include "db/table_rows.h"
#include "ops/dead_letter_events.h"
#include "ops/replay.h"
#include "script/call/sql_text.h"
#include "topic/event_stream.h"
#include "topic/previous_messages.h"
#include "topic/read_model_topic.h"

#include <inttypes.h>
#include <strings.h>

#define SCRIPT_BYTES ((size_t)64 << 20)
/* Up to this many times --rows related rows and events are exported. */
#define RELATED_FACTOR 10

struct selection {
    struct op_call *call;
    struct application *app;
    const struct letter *letter;
    const struct declaration *declaration;
    struct spec_text *spec;
    struct op_notes *notes;
    struct buffer code;  /* the declaration's file and the shared modules */
    struct map known;    /* maps each of `values` to the `scan` that found it */
    struct text *values; /* values that may identify a row or a stream */
    size_t nvalues;
    /* Number of the table being read; 0 while the message and its state are
     * read. */
    int64_t scan;
    struct text *tables; /* in reverse order of insertion */
    size_t ntables;
    struct map owners; /* other sagas that hold an exported association */
    struct text *owner_ids;
};

enum choice {
    ROWS_OF_KEY,
    ROWS_OF_SAGA,
    ROWS_OF_OWNER,   /* like ROWS_OF_SAGA, for another saga */
    ROWS_ASSOCIATED, /* the saga's associations, and those of known values */
    ROWS_RESULTS,    /* of commands with a known id or aggregate id */
    ROWS_RELATED,    /* a unique column has a known value */
    /* Like ROWS_OWN, but without the row of the dead letter's key. */
    ROWS_RIVALS,
    ROWS_OWN,   /* all rows, or only the related rows of a large table */
    ROWS_NAMED, /* like ROWS_OWN, and the spec creates the table */
};

struct table {
    struct selection *of;
    enum choice choice;
    struct db_shape shape;
    bool whole;
    int64_t count, limit;
    struct buffer out;
};

static bool has_class(const struct selection *s, const char *prefix)
{
    return strncmp(s->letter->reason, prefix, strlen(prefix)) == 0;
}

static void learn_value(struct selection *s, struct text value)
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

/* Adds the values of a JSON document to the known values. Text that is not JSON
 * is added as one value. */
static void learn(struct selection *s, struct text text)
{
    struct buffer decoded = BUFFER_EMPTY;
    struct text scalar;
    struct diag ignored;
    bool is_name;

    if (text.len == 0 || json_check(text, NULL, &ignored) != STATUS_OK) {
        learn_value(s, text);
        return;
    }
    while (spec_text_next_scalar(&text, &scalar, &is_name)) {
        buffer_clear(&decoded);
        if (scalar.data[0] == '"')
            json_decode_string(json_first(scalar), &decoded);
        learn_value(s, scalar.data[0] == '"' ? buffer_text(&decoded) : scalar);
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
static bool is_duplicate(const struct selection *s, struct text value)
{
    const char *at = s->letter->reason, *end;

    if (value.len == 0 || !has_class(s, "unique:"))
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
    struct selection *s = t->of;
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

/* Digests have no aggregate id, which keeps out those of other senders'
 * commands. A reader of the spec could test guesses of their secrets. */
static bool takes_command(const struct table *t, const struct db_value *row)
{
    const struct selection *s = t->of;
    const char *reason = s->letter->reason;
    struct text id = cell_named(t, row, "id");
    struct text stream = cell_named(t, row, "aggregate_id");

    return map_get(&s->known, id) == 0 ||
           (stream.len > 0 && map_get(&s->known, stream) == 0) ||
           (id.len > 0 &&
            memmem(reason, strlen(reason), id.data, id.len) != NULL);
}

/*
 * A value from the message or its state selects a row if it matches any column
 * of a key. Values from other tables' rows must match a whole key, as foreign
 * keys do; otherwise a shared column, such as a month, would select most of the
 * table.
 */
static bool is_wanted(const struct table *t, const struct db_value *row)
{
    const struct selection *s = t->of;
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

        if (t->choice == ROWS_RIVALS && c->primary &&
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

static enum status take_row(void *arg, const struct db_value *row,
                            struct diag *diag)
{
    struct table *t = arg;
    char digits[24];

    (void)diag;
    if (!is_wanted(t, row) || ++t->count > t->limit)
        return STATUS_OK;
    buffer_append_string(&t->out, "      {");
    for (size_t i = 0; i < t->shape.ncolumns; i++) {
        const char *name = t->shape.columns[i].name;

        /* A saga that has completed since the failure would ignore the
         * message. */
        if (t->choice == ROWS_OF_SAGA && t->of->declaration->nsteps == 0 &&
            strcmp(name, "completed_at") == 0)
            continue;
        spec_text_member(t->of->spec, &t->out, " ", name, row[i], "");
        if (t->choice >= ROWS_OWN ||
            (t->choice <= ROWS_OF_SAGA && strncmp(name, "state", 5) == 0))
            learn(t->of, text_of_cell(&row[i], digits));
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
    status = db_query_int64(db, &sql, NULL, 0, &count, &found, diag);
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

static enum status add_rows(struct selection *s, struct db *db,
                            const char *name, enum choice choice,
                            struct text key, struct diag *diag)
{
    const char *column = choice == ROWS_OF_KEY     ? "read_model_id"
                         : choice <= ROWS_OF_OWNER ? "saga_id"
                                                   : NULL;
    struct arena *arena = &s->call->arena;
    struct table t = {.of = s,
                      .choice = choice,
                      .whole = column != NULL,
                      .limit = RELATED_FACTOR * op_integer(s->call, "rows")};
    struct buffer ddl = BUFFER_EMPTY;
    bool exists = false;
    enum status status = db_describe_table(db, name, arena, &t.shape, &exists,
                                           diag);

    if (status == STATUS_OK && !exists && choice == ROWS_NAMED)
        return diag_set(diag, STATUS_USAGE,
                        "--table: there is no table '%.100s'", name);
    if (status == STATUS_OK && exists && choice >= ROWS_RIVALS)
        status = is_small(&t, db, &t.whole, diag);
    if (status != STATUS_OK || !exists)
        return status;
    s->scan += choice >= ROWS_OWN;
    if (choice == ROWS_NAMED)
        table_rows_print_create(db, &t.shape, &ddl);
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

static enum status add_table(struct selection *s, struct db *db,
                             const char *name, enum choice choice,
                             struct diag *diag)
{
    return add_rows(s, db, name, choice, s->letter->key, diag);
}

static enum status add_associations(struct selection *s, struct diag *diag)
{
    const struct names *names = &s->app->settings->names;
    enum status status = add_table(s, s->app->db,
                                   names->table[TABLE_SAGA_ASSOCIATIONS],
                                   ROWS_ASSOCIATED, diag);

    for (size_t i = 0; status == STATUS_OK && i < s->owners.count; i++)
        status = add_rows(s, s->app->db,
                          names_saga_table(names, s->declaration->name),
                          ROWS_OF_OWNER, s->owner_ids[i], diag);
    return status;
}

/* If a dead letter does not block its key, later messages may have changed the
 * read model. The state at the failure is therefore computed from the earlier
 * messages. */
static enum status add_overtaken_model(struct selection *s, bool *added,
                                       struct diag *diag)
{
    struct replay replay = {.call = s->call,
                            .declaration = s->declaration,
                            .key = s->letter->key,
                            .before = s->letter};
    struct scratch_projection *scratch = NULL;
    bool complete = true;
    enum status status = scratch_projection_open(s->app, s->declaration,
                                                 &scratch, diag);

    db_rollback(s->app->db);
    if (status == STATUS_OK)
        status = replay_begin(&replay, diag);
    if (status == STATUS_OK)
        status = replay_run(&replay, scratch, diag);
    for (size_t i = 0; i < replay.nsources; i++)
        complete &= replay.sources[i].deleted_through == 0 &&
                    !replay.sources[i].compacts;
    *added = status == STATUS_OK && complete && replay.later > 0;
    if (*added) {
        op_note(s->notes,
                "later messages have changed the read model, so its earlier "
                "state was recomputed with the scripts on disk");
        status = add_table(s, scratch_projection_db(scratch),
                           s->declaration->table, ROWS_OF_KEY, diag);
    } else if (!complete) {
        op_note(s->notes, "the history is incomplete, so the state is the "
                          "current one; later messages may have changed it");
    }
    scratch_projection_close(scratch);
    return status;
}

static enum status add_state(struct selection *s, struct diag *diag)
{
    const struct declaration *d = s->declaration;
    const struct names *names = &s->app->settings->names;
    const char *sagas[] = {names->table[TABLE_SAGA_DEADLINES],
                           names->table[TABLE_SAGA_STEPS],
                           names_saga_table(names, d->name)};
    bool overtaken = strcmp(s->letter->status, "DEAD_LETTER") == 0;
    bool added = false;
    enum status status = STATUS_OK;

    if (d->kind == DECLARATION_PROJECTION) {
        if (overtaken)
            status = add_overtaken_model(s, &added, diag);
        if (status == STATUS_OK && !added)
            status = add_table(s, s->app->db, d->table, ROWS_OF_KEY, diag);
        if (status == STATUS_OK && has_class(s, "unique:"))
            status = add_table(s, s->app->db, d->table, ROWS_RIVALS, diag);
        return status;
    }
    if (has_class(s, "unknown:")) /* no saga existed for the message */
        return STATUS_OK;
    if (overtaken && (d->kind == DECLARATION_SAGA || d->tables_file != NULL))
        op_note(s->notes, "this dead letter does not block its key, so later "
                          "messages may have changed the exported state");
    for (size_t i = 0;
         status == STATUS_OK && d->kind == DECLARATION_SAGA && i < 3; i++)
        status = add_table(s, s->app->db, sagas[i], ROWS_OF_SAGA, diag);
    if (status == STATUS_OK && d->nassociations > 0)
        status = add_associations(s, diag);
    return status;
}

static enum status read_code(struct selection *s, struct diag *diag)
{
    size_t nfiles = 0, count = 0;
    const struct source_digest *files = script_files(s->app->script, &nfiles);
    const struct declaration *list = script_declarations(s->app->script,
                                                         &count);
    struct buffer path = BUFFER_EMPTY;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < nfiles; i++) {
        bool shared = strstr(files[i].file, ".lua") != NULL;

        for (size_t k = 0; k < count; k++)
            shared &= strcmp(list[k].file, files[i].file) != 0;
        buffer_clear(&path);
        buffer_printf(&path, "%s/%s", s->app->settings->app_dir, files[i].file);
        if (shared || strcmp(files[i].file, s->declaration->file) == 0)
            status = buffer_read_file(&s->code, path.data, SCRIPT_BYTES, diag);
    }
    buffer_free(&path);
    return status;
}

static bool mentions(const struct selection *s, const char *word)
{
    return strcasestr(buffer_text(&s->code).data, word) != NULL;
}

static bool is_named(const struct selection *s, const char *table)
{
    const char *name;

    for (size_t n = 0; (name = op_text_at(s->call, "table", n)) != NULL; n++)
        if (strcasecmp(name, table) == 0)
            return true;
    return false;
}

/* The last table is read first, so that its foreign keys select their parents.
 */
static enum status add_created(struct selection *s, struct text ddl,
                               bool *needed, struct map *seen,
                               struct diag *diag)
{
    struct text name;
    bool added = false;
    enum status status;

    if (ddl.len == 0 || !sql_text_next_table(&ddl, &name))
        return STATUS_OK;
    status = add_created(s, ddl, needed, seen, diag);
    name = arena_copy(&s->call->arena, name);
    *needed |= mentions(s, name.data);
    if (*needed && !is_named(s, name.data))
        map_put(seen, name, 0, &added);
    return status == STATUS_OK && added
               ? add_table(s, s->app->db, name.data, ROWS_OWN, diag)
               : status;
}

static enum status add_tables(struct selection *s, struct diag *diag)
{
    size_t count = 0;
    const struct declaration *list = script_declarations(s->app->script,
                                                         &count);
    bool reads = mentions(s, ":query") || mentions(s, ":read");
    bool writes = s->declaration->kind != DECLARATION_PROJECTION;
    struct map seen = MAP_EMPTY;
    const char *name;
    enum status status = STATUS_OK;

    for (const struct declaration *d = list;
         status == STATUS_OK && d < list + count; d++)
        if (reads && d != s->declaration && d->kind == DECLARATION_PROJECTION &&
            !is_named(s, d->table) &&
            (mentions(s, d->name) || mentions(s, d->table)))
            status = add_table(s, s->app->db, d->table, ROWS_RELATED, diag);
    for (const struct declaration *d = list;
         status == STATUS_OK && (reads || writes) && d < list + count; d++)
        status = add_created(s, d->tables_sql, &(bool){d == s->declaration},
                             &seen, diag);
    for (size_t n = 0; status == STATUS_OK &&
                       (name = op_text_at(s->call, "table", n)) != NULL;
         n++)
        status = add_table(s, s->app->db, name, ROWS_NAMED, diag);
    map_free(&seen);
    return status;
}

static void write_message(struct selection *s, const struct message *m,
                          const char *before, struct buffer *out)
{
    char id[UUID_TEXT_LEN + 1], time[CLOCK_TEXT_SIZE];

    uuid_format(&m->id, id);
    clock_format(m->occurred_at, time);
    spec_text_member(s->spec, out, before, "type", db_text_value(m->type), "");
    spec_text_member(s->spec, out, before, "payload", db_text_value(m->payload),
                     "");
    spec_text_member(s->spec, out, before, "metadata",
                     db_text_value(m->metadata), "");
    spec_text_member(s->spec, out, before, "revision", db_integer(m->revision),
                     "");
    spec_text_member(s->spec, out, before, "id", db_string(id), "");
    spec_text_member(s->spec, out, before, "occurred_at", db_string(time), "");
    spec_text_member(s->spec, out, before, "aggregate_type",
                     db_text_value(m->aggregate_type), "");
    spec_text_member(s->spec, out, before, "aggregate_id",
                     db_text_value(m->aggregate_id), "");
    if (m != &s->letter->message)
        return;
    spec_text_member(s->spec, out, before, "key", db_text_value(m->key), "");
    spec_text_member(s->spec, out, before, "position", db_integer(m->position),
                     "");
    if (m->sequence != MESSAGE_NO_SEQUENCE)
        spec_text_member(s->spec, out, before, "sequence",
                         db_integer(m->sequence), "");
    learn_value(s, text_of(id));
}

static enum status write_first(struct selection *s, struct buffer *out,
                               struct diag *diag)
{
    const struct message *m = &s->letter->message;
    struct message *first = NULL;
    size_t count = 0;
    enum status status = event_stream_read(
        s->app->store, s->app->db, m->aggregate_type, m->aggregate_id, 0, 1,
        &s->call->arena, &first, &count, diag);

    if (status != STATUS_OK || count == 0 || first->sequence != 0)
        return status;
    buffer_append_string(out, "  first = {");
    write_message(s, first, "\n    ", out);
    buffer_append_string(out, "\n  },\n");
    return STATUS_OK;
}

static enum status write_previous(struct selection *s, struct buffer *out,
                                  struct diag *diag)
{
    struct message message = s->letter->message;
    enum status status = previous_messages_link_page(
        topics_find(&s->app->topics, s->letter->source), s->app->db, &message,
        1, &s->call->arena, diag);

    if (status != STATUS_OK || message.previous == NULL)
        return status;
    buffer_append_string(out, "  previous = {");
    write_message(s, message.previous, "\n    ", out);
    buffer_append_string(out, "\n  },\n");
    return STATUS_OK;
}

static enum status write_events(struct selection *s, struct buffer *out,
                                struct diag *diag)
{
    const struct names *names = &s->app->settings->names;
    struct dead_letter_events events = {
        .call = s->call,
        .notes = s->notes,
        .code = buffer_text(&s->code).data,
        .values = s->values,
        .nvalues = s->nvalues,
        .limit = RELATED_FACTOR * (size_t)op_integer(s->call, "rows")};
    enum status status = dead_letter_events_read(&events, diag);

    buffer_append_string(out, "  events = {\n");
    for (size_t i = 0; i < events.count; i++) {
        buffer_append_string(out, "    {");
        write_message(s, &events.items[i], " ", out);
        buffer_append_string(out, " },\n");
    }
    buffer_append_string(out, "  },\n");
    if (status != STATUS_OK || !mentions(s, "command_id"))
        return status;
    status = add_table(s, s->app->db, names->table[TABLE_COMMAND_RESULTS],
                       ROWS_RESULTS, diag);
    if (status != STATUS_OK || !script_is_strict(s->app->script))
        return status;
    return add_table(s, s->app->db, names->table[TABLE_COMMAND_DIGESTS],
                     ROWS_RESULTS, diag);
}

static enum status write_state(struct selection *s, struct buffer *out,
                               struct diag *diag)
{
    const struct declaration *d = s->declaration;
    size_t count = 0;
    enum status status = read_code(s, diag);

    (void)script_aggregates(s->app->script, &count);
    if (status == STATUS_OK && !s->letter->unresolved)
        status = add_state(s, diag);
    if (!declaration_is_projection(d) && mentions(s, ":http"))
        op_note(s->notes, "HTTP responses are not recorded; add host:mock_http "
                          "before host:reproduce");
    if (status == STATUS_OK && count > 0 && !declaration_is_projection(d) &&
        (d->nsteps > 0 || mentions(s, ":dispatch")))
        status = write_events(s, out, diag);
    if (status == STATUS_OK)
        status = add_tables(s, diag);
    buffer_append_string(out, "  tables = {\n");
    for (size_t i = s->ntables; i > 0; i--)
        buffer_append_text(out, s->tables[i - 1]);
    buffer_append_string(out, "  },\n");
    return status;
}

enum status dead_letter_state_write(struct op_call *call,
                                    const struct letter *letter,
                                    struct spec_text *spec,
                                    struct op_notes *notes, struct buffer *out,
                                    struct diag *diag)
{
    struct selection s = {.call = call,
                          .app = call->context.app,
                          .letter = letter,
                          .declaration = op_declaration(call, letter->consumer),
                          .spec = spec,
                          .notes = notes};
    enum status status = db_begin_read(s.app->db, diag);

    for (size_t n = 0; op_text_at(call, "related", n) != NULL; n++)
        learn_value(&s, text_of(op_text_at(call, "related", n)));
    learn_value(&s, letter->key);
    learn_value(&s, letter->message.key);
    learn(&s, letter->message.payload);
    learn(&s, letter->message.metadata);
    buffer_append_string(out, "  message = {");
    write_message(&s, &letter->message, "\n    ", out);
    buffer_append_string(out, "\n  },\n");
    if (status == STATUS_OK && s.declaration->first_field != NULL)
        status = write_first(&s, out, diag);
    if (status == STATUS_OK && s.declaration->retracts &&
        read_model_topic_projection(letter->source) != NULL)
        status = write_previous(&s, out, diag);
    if (s.declaration->kind == DECLARATION_ROUTE)
        op_note(notes,
                "the spec runs the route's `key` and `map` but sends nothing, "
                "so it cannot repeat a rejection by the destination");
    else if (status == STATUS_OK)
        status = write_state(&s, out, diag);
    db_rollback(s.app->db);
    buffer_free(&s.code);
    map_free(&s.known);
    map_free(&s.owners);
    return status;
}
