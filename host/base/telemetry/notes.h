/*
 * Notes -- logs and counts incidents that stop nothing, such as a step that
 * timed out. Handlers add them with model/effect/effect_note.h.
 *
 * A note has a subject and a sentence. The subject is a declared name, such as
 * that of a step, and is stored for `status`. The sentence may contain keys and
 * reasons, so it goes only to the log.
 */
#ifndef HOST_BASE_TELEMETRY_NOTES_H
#define HOST_BASE_TELEMETRY_NOTES_H

#include "base/arena.h"
#include "base/attribute.h"
#include "base/log.h"
#include "base/telemetry/telemetry.h"

/** A new kind needs a row in notes.c, and one in the manual. */
enum note_kind {
    NOTE_STEP_TIMED_OUT,
    NOTE_REPLY_IGNORED,
    NOTE_START_IGNORED,
    NOTE_DISPATCH_REJECTED,
    NOTE_LONG_CHAIN,
    NOTE_CANCEL_REFUSED,
    NOTE_KINDS
};

struct note {
    enum note_kind kind;
    const char *consumer, *subject;
    int64_t count;
};

/** The notes of an application. Used by one thread. */
struct notes {
    const struct log *log;
    const struct telemetry *telemetry;
    struct arena arena;
    struct note *unsaved; /* one for each kind, consumer and subject */
    size_t count;
};

/** The arguments are borrowed. */
struct notes *notes_new(NULLABLE const struct log *log,
                        const struct telemetry *telemetry) NONNULL(2);
void notes_free(NULLABLE struct notes *notes); /* NULL is allowed */

/** Logs the sentence with a rate limit, and counts the note. */
void notes_add(struct notes *notes, enum note_kind kind, const char *consumer,
               const char *subject, const char *sentence) NONNULL(1, 3, 4, 5);
/** Empties the list of unsaved notes. */
void notes_clear(struct notes *notes) NONNULL(1);

/** The kind's name in metrics, JSON and stored rows. */
const char *notes_word(enum note_kind kind);
/** Appends a clause such as "step 'payment' timed out". `word` may be a kind
 * of a later release. */
void notes_describe(const char *word, const char *subject, struct buffer *out)
    NONNULL(1, 2, 3);

#endif
