#include "app/ops/letters/dead_letter_state.h"

#include "app/ops/letters/dead_letter_events.h"
#include "app/ops/letters/dead_letter_rows.h"
#include "app/ops/replay/replay.h"
#include "store/topic/events/event_stream.h"
#include "store/topic/previous_messages.h"
#include "store/topic/read_model_topic.h"

#include <strings.h>

#define SCRIPT_BYTES ((size_t)64 << 20)

static enum status add_table(struct dead_letter_rows *s, struct db *db,
                             const char *name, enum dead_letter_choice choice,
                             struct diag *diag)
{
    return dead_letter_rows_add(s, db, name, choice, s->letter->key, diag);
}

static enum status add_associations(struct dead_letter_rows *s,
                                    struct diag *diag)
{
    const struct names *names = &s->app->settings->names;
    enum status status = add_table(s, s->app->db,
                                   names->table[TABLE_SAGA_ASSOCIATIONS],
                                   ROWS_ASSOCIATED, diag);

    for (size_t i = 0; status == STATUS_OK && i < s->owners.count; i++)
        status = dead_letter_rows_add(
            s, s->app->db, names_saga_table(names, s->declaration->name),
            ROWS_OF_OWNER, s->owner_ids[i], diag);
    return status;
}

/* If a dead letter does not block its key, later messages may have changed the
 * read model. The state at the failure is therefore computed from the earlier
 * messages. */
static enum status add_overtaken_model(struct dead_letter_rows *s, bool *added,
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

static enum status add_state(struct dead_letter_rows *s, struct diag *diag)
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
        if (status == STATUS_OK && failure_class_is(s->letter->class, "unique"))
            status = add_table(s, s->app->db, d->table, ROWS_OF_OTHER_KEYS,
                               diag);
        return status;
    }
    /* No saga existed for the message. */
    if (failure_class_is(s->letter->class, "unknown"))
        return STATUS_OK;
    if (overtaken && (d->kind == DECLARATION_SAGA || d->tables_file != NULL))
        op_note(s->notes, "this dead letter does not block its key, so later "
                          "messages may have changed the exported state");
    for (size_t i = 0;
         status == STATUS_OK && d->kind == DECLARATION_SAGA && i < 3; i++)
        status = add_table(s, s->app->db, sagas[i], ROWS_OF_SAGA, diag);
    if (status == STATUS_OK && d->nsteps > 0 && s->instance.len > 0)
        status = dead_letter_rows_add(s, s->app->db,
                                      names->table[TABLE_SAGA_ROUNDS],
                                      ROWS_OF_INSTANCE, s->instance, diag);
    if (status == STATUS_OK && d->nassociations > 0)
        status = add_associations(s, diag);
    return status;
}

static enum status read_code(struct dead_letter_rows *s, struct diag *diag)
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

static bool mentions(const struct dead_letter_rows *s, const char *word)
{
    return strcasestr(buffer_text(&s->code).data, word) != NULL;
}

static bool is_named(const struct dead_letter_rows *s, const char *table)
{
    const char *name;

    for (size_t n = 0; (name = op_text_at(s->call, "table", n)) != NULL; n++)
        if (strcasecmp(name, table) == 0)
            return true;
    return false;
}

/* The last table is read first, so that its foreign keys select their parents.
 */
static enum status add_created(struct dead_letter_rows *s,
                               const struct declaration *d, struct map *seen,
                               struct diag *diag)
{
    bool needed = d == s->declaration;
    enum status status = STATUS_OK;

    for (size_t i = d->ntables; status == STATUS_OK && i-- > 0;) {
        const char *name = d->tables[i];
        bool added = false;

        needed |= mentions(s, name);
        if (needed && !is_named(s, name))
            map_put(seen, text_of(name), 0, &added);
        if (added)
            status = add_table(s, s->app->db, name, ROWS_OWN, diag);
    }
    return status;
}

static enum status add_tables(struct dead_letter_rows *s, struct diag *diag)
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
        status = add_created(s, d, &seen, diag);
    for (size_t n = 0; status == STATUS_OK &&
                       (name = op_text_at(s->call, "table", n)) != NULL;
         n++)
        status = add_table(s, s->app->db, name, ROWS_NAMED, diag);
    map_free(&seen);
    return status;
}

static void write_message(struct dead_letter_rows *s, const struct message *m,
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
    dead_letter_rows_learn_value(s, text_of(id));
}

static enum status write_first(struct dead_letter_rows *s, struct buffer *out,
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

static enum status write_previous(struct dead_letter_rows *s,
                                  struct buffer *out, struct diag *diag)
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

static enum status write_events(struct dead_letter_rows *s, struct buffer *out,
                                struct diag *diag)
{
    const struct names *names = &s->app->settings->names;
    struct dead_letter_events events = {
        .call = s->call,
        .notes = s->notes,
        .code = buffer_text(&s->code).data,
        .values = s->values,
        .nvalues = s->nvalues,
        .limit = DEAD_LETTER_RELATED * (size_t)op_integer(s->call, "rows")};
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
    return add_table(s, s->app->db, names->table[TABLE_COMMAND_RESULTS],
                     ROWS_RESULTS, diag);
}

static enum status write_state(struct dead_letter_rows *s, struct buffer *out,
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
    struct dead_letter_rows s = {
        .call = call,
        .app = call->context.app,
        .letter = letter,
        .declaration = op_declaration(call, letter->consumer),
        .spec = spec,
        .notes = notes};
    enum status status = db_begin_read(s.app->db, diag);

    for (size_t n = 0; op_text_at(call, "related", n) != NULL; n++)
        dead_letter_rows_learn_value(&s,
                                     text_of(op_text_at(call, "related", n)));
    dead_letter_rows_learn_value(&s, letter->key);
    dead_letter_rows_learn_value(&s, letter->message.key);
    dead_letter_rows_learn(&s, letter->message.payload);
    dead_letter_rows_learn(&s, letter->message.metadata);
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
