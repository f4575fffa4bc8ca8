#include "model/saga/saga_correlation.h"

#include "base/json_member.h"
#include "model/saga/saga_table.h"
#include "sql_statements.h"

#define MEMBER "correlation_id"

static struct text with_id(struct text metadata, struct text id,
                           struct arena *arena)
{
    struct json_members members = outgoing_members(metadata);
    struct buffer out = BUFFER_EMPTY;
    struct json_value value;
    bool first = metadata.data == NULL || !json_items_next(&members, &value);

    if (first)
        metadata = TEXT_LITERAL("{}");
    while (metadata.data[metadata.len - 1] != '}')
        metadata.len--;
    buffer_append(&out, metadata.data, metadata.len - 1);
    json_member_text(&out, &first, MEMBER, id);
    buffer_append_char(&out, '}');
    metadata = arena_copy(arena, buffer_text(&out));
    buffer_free(&out);
    return metadata;
}

static bool lacks_id(const struct message *reply, struct arena *arena)
{
    return outgoing_member(arena, reply->metadata, MEMBER).data == NULL;
}

const struct message *saga_correlation_inherit(const struct message *reply,
                                               struct text chain,
                                               struct arena *arena)
{
    const struct text id = lacks_id(reply, arena)
                               ? outgoing_member(arena, chain, MEMBER)
                               : TEXT_NONE;
    struct message *copy;

    if (id.data == NULL)
        return reply;
    copy = arena_alloc(arena, sizeof(*copy));
    *copy = *reply;
    copy->metadata = with_id(reply->metadata, id, arena);
    return copy;
}

const struct message *saga_correlation_impose(const struct message *event,
                                              struct text chain,
                                              struct arena *arena)
{
    struct json_members members = outgoing_members(event->metadata);
    struct buffer out = BUFFER_EMPTY, scratch = BUFFER_EMPTY;
    struct json_value value;
    struct message *copy;
    struct text key;

    if (outgoing_member(arena, chain, MEMBER).data == NULL)
        return event;
    while (json_members_next(&members, &scratch, &key, &value)) {
        if (text_equal(key, TEXT_LITERAL(MEMBER)))
            continue;
        buffer_append_char(&out, out.len == 0 ? '{' : ',');
        json_write_string(&out, key);
        buffer_append_char(&out, ':');
        buffer_append_text(&out, value.raw);
    }
    buffer_append_string(&out, out.len == 0 ? "{}" : "}");
    copy = arena_alloc(arena, sizeof(*copy));
    *copy = *event;
    copy->metadata = arena_copy(arena, buffer_text(&out));
    buffer_free(&scratch);
    buffer_free(&out);
    return saga_correlation_inherit(copy, chain, arena);
}

/* A duplicate for a completed saga must not cost a query. */
static bool may_accept(const struct saga_steps *steps, struct text type)
{
    const size_t step = saga_steps_of_type(steps->rules, steps->nrules, type);

    for (size_t i = 0; i < steps->nrows; i++)
        if (steps->rows[i].step == step &&
            steps->rows[i].state != SAGA_STEP_SUCCEEDED)
            return true;
    return false;
}

struct recovery {
    struct text *id;
    struct arena *arena;
};

static enum status take_id(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct recovery *r = arg;

    (void)diag;
    if (r->id->data == NULL && !db_is_null(row, 0))
        *r->id = arena_copy(r->arena, db_get_text(row, 0));
    if (r->id->data == NULL && !db_is_null(row, 1))
        *r->id = outgoing_member(r->arena, db_get_text(row, 1), MEMBER);
    return STATUS_OK;
}

enum status saga_correlation_stored(struct db *db, struct text saga_type,
                                    struct text saga_id, struct arena *arena,
                                    struct text *id, struct diag *diag)
{
    *id = TEXT_NONE;
    return db_rows_each(
        db,
        DB_BIND(saga_table_sql(db, saga_type, SQL_SAGA_STEPS_CORRELATION),
                db_text_value(saga_type), db_text_value(saga_id)),
        take_id, &(struct recovery){id, arena}, diag);
}

enum status saga_correlation_load(struct saga_batch *b, struct db *db,
                                  const struct unit *units, size_t count,
                                  struct diag *diag)
{
    const struct declaration *d = b->options.declaration;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && d->nsteps > 0 && i < count; i++) {
        const int64_t slot = units[i].alias.data == NULL
                                 ? map_get(&b->ids, units[i].key)
                                 : MAP_ABSENT;
        struct saga_slot *s = slot != MAP_ABSENT ? &b->slots[slot] : NULL;
        struct text id;

        if (s == NULL || s->steps == NULL || s->chain.data != NULL ||
            !may_accept(s->steps, units[i].message->type) ||
            !lacks_id(units[i].message, &b->arena))
            continue;
        status = saga_correlation_stored(db, text_of(d->name), s->row.saga_id,
                                         &b->arena, &id, diag);
        if (status == STATUS_OK && id.data != NULL)
            s->chain = with_id(TEXT_NONE, id, &b->arena);
    }
    return status;
}
