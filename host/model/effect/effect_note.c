#include "model/effect/effect_note.h"

#include "driver/db/db_on_commit.h"

/* A buffered note is one byte for the kind, and three strings: the consumer,
 * the subject and the sentence. */
void effect_note(struct effects *effects, enum note_kind kind,
                 struct text subject, const char *format, ...)
{
    struct buffer *notes = effects_notes(effects);
    va_list args;

    if (effects_options_of(effects)->notes == NULL)
        return;
    buffer_printf(notes, "%c%s%c" TEXT_FORMAT "%c", (int)kind,
                  effects_source(effects), '\0', TEXT_ARGS(subject), '\0');
    va_start(args, format);
    buffer_vprintf(notes, format, args);
    va_end(args);
    buffer_append_char(notes, '\0');
}

static void add_committed(void *notes, struct text data)
{
    for (const char *at = data.data; at < data.data + data.len;) {
        const char *consumer = at + 1;
        const char *subject = strchr(consumer, '\0') + 1;
        const char *sentence = strchr(subject, '\0') + 1;

        notes_add(notes, (enum note_kind)at[0], consumer, subject, sentence);
        at = strchr(sentence, '\0') + 1;
    }
}

void effect_note_send(struct effects *effects, struct db *db)
{
    struct buffer *notes = effects_notes(effects);

    if (notes->len > 0)
        db_on_commit(db, add_committed, effects_options_of(effects)->notes,
                     buffer_text(notes));
    buffer_clear(notes);
}
