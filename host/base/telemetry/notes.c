#include "base/telemetry/notes.h"

#include "base/memory.h"
#include "base/telemetry/metrics.h"

static const struct {
    const char *word;
    enum log_level level;
    const char *before, *after; /* the words around the subject in `status` */
} kinds[NOTE_KINDS] = {
    /* clang-format off */
    [NOTE_STEP_TIMED_OUT] = {"step_timed_out", LOG_WARN,
        "step", "timed out"},
    [NOTE_REPLY_IGNORED] = {"reply_ignored", LOG_WARN,
        "the reply", "was ignored"},
    [NOTE_CANCEL_REFUSED] = {"cancel_refused", LOG_WARN,
        "the cancellation by", "was refused"},
    [NOTE_START_IGNORED] = {"start_ignored", LOG_WARN,
        "the start event", "was ignored during a step"},
    [NOTE_DISPATCH_REJECTED] = {"dispatch_rejected", LOG_INFO,
        "the command", "was rejected"},
    [NOTE_LONG_CHAIN] = {"long_chain", LOG_WARN,
        "a possible loop: the event", "was found in a chain of 300 hops"},
    /* clang-format on */
};

struct notes *notes_new(const struct log *log,
                        const struct telemetry *telemetry)
{
    struct notes *notes = mem_alloc(sizeof(*notes));

    *notes = (struct notes){.log = log, .telemetry = telemetry};
    return notes;
}

void notes_free(struct notes *notes)
{
    if (notes != NULL)
        notes_clear(notes);
    mem_free(notes);
}

static struct note *find_or_add(struct notes *notes, enum note_kind kind,
                                const char *consumer, const char *subject)
{
    for (size_t i = 0; i < notes->count; i++) {
        struct note *note = &notes->unsaved[i];

        if (note->kind == kind && strcmp(note->consumer, consumer) == 0 &&
            strcmp(note->subject, subject) == 0)
            return note;
    }
    notes->unsaved = arena_grow(&notes->arena, notes->unsaved, notes->count,
                                sizeof(*notes->unsaved));
    notes->unsaved[notes->count] = (struct note){
        .kind = kind,
        .consumer = arena_string(&notes->arena, text_of(consumer)),
        .subject = arena_string(&notes->arena, text_of(subject)),
    };
    return &notes->unsaved[notes->count++];
}

void notes_add(struct notes *notes, enum note_kind kind, const char *consumer,
               const char *subject, const char *sentence)
{
    struct buffer alike = BUFFER_EMPTY, fields = BUFFER_EMPTY;

    buffer_printf(&alike, "%d %s %s", (int)kind, consumer, subject);
    log_field(&fields, "note", text_of(kinds[kind].word));
    log_write(notes->log, kinds[kind].level,
              &(struct log_about){.consumer = consumer,
                                  .fields = fields.data,
                                  .alike = alike.data},
              "%s", sentence);
    buffer_free(&fields);
    buffer_free(&alike);
    metrics_add(notes->telemetry->metrics, METRIC_NOTES, consumer,
                kinds[kind].word, 1);
    find_or_add(notes, kind, consumer, subject)->count++;
}

void notes_clear(struct notes *notes)
{
    arena_free(&notes->arena);
    notes->unsaved = NULL;
    notes->count = 0;
}

const char *notes_word(enum note_kind kind)
{
    return kinds[kind].word;
}

void notes_describe(const char *word, const char *subject, struct buffer *out)
{
    for (size_t i = 0; i < NOTE_KINDS; i++)
        if (strcmp(word, kinds[i].word) == 0) {
            buffer_printf(out, "%s '%s' %s", kinds[i].before, subject,
                          kinds[i].after);
            return;
        }
    buffer_printf(out, "%s was noted for '%s'", word, subject);
}
