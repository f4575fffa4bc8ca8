#include "model/effect/effect_note.h"

#include "base/clock.h"
/* In the buffer of notes, `size` bytes of data follow each entry. */
struct entry {
    db_on_commit_fn call;
    void *arg;
    size_t size;
};

void effect_note_call(struct effects *effects, db_on_commit_fn call, void *arg,
                      struct text data)
{
    const struct entry entry = {call, arg, data.len};

    buffer_append(effects_notes(effects), &entry, sizeof(entry));
    buffer_append_text(effects_notes(effects), data);
}

void effect_note_remark(struct effects *effects, struct text payload,
                        bool echoed, const char *format, ...)
{
    const struct handler *handler = &effects_options_of(effects)
                                         ->aggregates.handler;
    struct buffer text = BUFFER_EMPTY;
    va_list args;

    if (handler->ops == NULL || handler->ops->remark == NULL)
        return;
    va_start(args, format);
    buffer_vprintf(&text, format, args);
    va_end(args);
    handler->ops->remark(
        handler->code,
        &(struct handler_remark){effects, text.data, payload, echoed});
    buffer_free(&text);
}

void effect_note_due(struct effects *effects, const char *kind,
                     struct text name, int64_t due_at)
{
    const struct handler_ops *ops = effects_options_of(effects)
                                        ->aggregates.handler.ops;
    char time[CLOCK_TEXT_SIZE];

    if (ops == NULL || ops->remark == NULL)
        return;
    clock_format(due_at, time);
    effect_note_remark(effects, TEXT_NONE, false,
                       "%s " TEXT_FORMAT " is due at %s", kind, TEXT_ARGS(name),
                       time);
}

/* A note is one byte for the kind, and three strings: the consumer, the subject
 * and the sentence. */
static void add_note(void *notes, struct text data)
{
    const char *consumer = data.data + 1;
    const char *subject = strchr(consumer, '\0') + 1;

    notes_add(notes, (enum note_kind)data.data[0], consumer, subject,
              strchr(subject, '\0') + 1);
}

void effect_note(struct effects *effects, enum note_kind kind,
                 struct text subject, const char *format, ...)
{
    struct notes *notes = effects_options_of(effects)->notes;
    struct buffer data = BUFFER_EMPTY;
    size_t sentence;
    va_list args;

    if (notes == NULL)
        return;
    buffer_printf(&data, "%c%s%c" TEXT_FORMAT "%c", (int)kind,
                  effects_source(effects), '\0', TEXT_ARGS(subject), '\0');
    sentence = data.len;
    va_start(args, format);
    buffer_vprintf(&data, format, args);
    va_end(args);
    buffer_append_char(&data, '\0');
    effect_note_call(effects, add_note, notes, buffer_text(&data));
    /* The trace has a line for each command. */
    if (kind != NOTE_DISPATCH_REJECTED)
        effect_note_remark(effects, TEXT_NONE, true, "%s: %s",
                           effects_source(effects), data.data + sentence);
    buffer_free(&data);
}

static void make_calls(void *unused, struct text data)
{
    struct entry entry;

    (void)unused;
    for (size_t at = 0; at < data.len; at += entry.size) {
        memcpy(&entry, data.data + at, sizeof(entry));
        at += sizeof(entry);
        entry.call(entry.arg, (struct text){data.data + at, entry.size});
    }
}

void effect_note_send(struct effects *effects, struct db *db)
{
    struct buffer *notes = effects_notes(effects);

    if (notes->len > 0)
        db_on_commit(db, make_calls, NULL, buffer_text(notes));
    buffer_clear(notes);
}
