#include "model/saga/saga_stray.h"

#include "driver/db/db_queue_query.h"
#include "model/effect/effect_note.h"
#include "sql_statements.h"

#define KNOWN_METADATA 7 /* the column of outbox_known.sql */

struct saga_stray {
    struct text saga_id, type, sentence;
    struct uuid command_id;
    bool foreign; /* a saga of another type has sent the command */
};

void saga_stray_add(struct saga_batch *b, struct text saga_id,
                    const struct uuid *command_id, struct text type,
                    struct text sentence)
{
    b->strays = arena_grow(&b->arena, b->strays, b->nstrays,
                           sizeof(*b->strays));
    b->strays[b->nstrays++] = (struct saga_stray){saga_id, type, sentence,
                                                  *command_id, false};
}

/* With a saga id, only that saga's replies are excused. Otherwise a note would
 * depend on the other sagas of its batch. */
static void excuse(struct saga_batch *b, struct text sent, struct text saga_id)
{
    struct uuid id;

    if (!uuid_parse(sent, &id))
        return;
    for (size_t i = 0; i < b->nstrays; i++)
        if (saga_id.data == NULL || text_equal(saga_id, b->strays[i].saga_id))
            b->strays[i].foreign |= uuid_equal(&b->strays[i].command_id, &id);
}

static enum status take_message(void *arg, struct db_rows *row,
                                struct diag *diag)
{
    struct saga_batch *b = arg;
    struct text sender = TEXT_NONE;

    (void)diag;
    if (!db_is_null(row, KNOWN_METADATA))
        sender = outgoing_member(&b->arena, db_get_text(row, KNOWN_METADATA),
                                 "saga_type");
    if (sender.len > 0 &&
        !text_equal(sender, text_of(b->options.declaration->name)))
        excuse(b, db_get_text(row, 0), TEXT_NONE);
    return STATUS_OK;
}

static enum status take_step(void *arg, struct db_rows *row, struct diag *diag)
{
    (void)diag;
    excuse(arg, db_get_text(row, 1), db_get_text(row, 0));
    if (!db_is_null(row, 2))
        excuse(arg, db_get_text(row, 2), db_get_text(row, 0));
    return STATUS_OK;
}

/* The outbox knows the messages of any saga, but a relay may have deleted them.
 * The steps remain, but are indexed only by the saga's id. */
enum status saga_stray_queue(struct saga_batch *b, struct db *db,
                             struct diag *diag)
{
    const size_t count = b->nstrays;
    struct text *commands, *sagas;
    enum status status;

    if (count == 0)
        return STATUS_OK;
    commands = arena_alloc(&b->arena, count * sizeof(*commands));
    sagas = arena_alloc(&b->arena, count * sizeof(*sagas));
    for (size_t i = 0; i < count; i++) {
        char id[UUID_TEXT_LEN + 1];

        uuid_format(&b->strays[i].command_id, id);
        commands[i] = arena_copy(&b->arena, text_of(id));
        sagas[i] = b->strays[i].saga_id;
    }
    status = db_queue_query(db, SQL(OUTBOX_KNOWN, db_texts(commands, count)),
                            take_message, b, -1, diag);
    if (status != STATUS_OK)
        return status;
    return db_queue_query(db,
                          SQL(SAGA_STEPS_OF_OTHERS, db_texts(sagas, count),
                              db_string(b->options.declaration->name)),
                          take_step, b, -1, diag);
}

void saga_stray_note(struct saga_batch *b)
{
    for (size_t i = 0; i < b->nstrays; i++)
        if (!b->strays[i].foreign)
            effect_note(b->effects, NOTE_REPLY_IGNORED, b->strays[i].type,
                        TEXT_FORMAT, TEXT_ARGS(b->strays[i].sentence));
    b->nstrays = 0;
}
