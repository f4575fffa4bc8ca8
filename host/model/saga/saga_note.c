#include "model/saga/saga_note.h"

#include "model/effect/effect_note.h"
#include "model/saga/saga_stray.h"

void saga_note_ignored(struct saga_batch *b, const struct handler_call *call,
                       struct text type, const char *why)
{
    const struct text named = outgoing_member(
        &b->arena, call->message->metadata, "command_id");
    struct buffer sentence = BUFFER_EMPTY;
    char id[UUID_TEXT_LEN + 1];
    struct uuid command;

    if (b->options.effects.notes == NULL)
        return;
    uuid_format(&call->message->id, id);
    buffer_printf(&sentence,
                  "saga '%.*s' ignored the reply '%.*s': %s (event %s%s%.*s)",
                  TEXT_ARGS(call->key), TEXT_ARGS(type), why, id,
                  named.len > 0 ? ", command_id " : "", TEXT_ARGS(named));
    if (strcmp(why, SAGA_STEPS_UNKNOWN_ID) == 0 && uuid_parse(named, &command))
        saga_stray_add(b, call->key, &command, type,
                       arena_copy(&b->arena, buffer_text(&sentence)));
    else
        effect_note(b->effects, NOTE_REPLY_IGNORED, type, "%s", sentence.data);
    buffer_free(&sentence);
}

void saga_note_start(struct saga_batch *b, const struct handler_call *call,
                     struct text type)
{
    effect_note(b->effects, NOTE_START_IGNORED, type,
                "saga '%.*s' ignored the start event '%.*s' at position %lld, "
                "because a step is still running; if runs can overlap, give "
                "each its own saga id",
                TEXT_ARGS(call->key), TEXT_ARGS(type),
                (long long)call->message->position);
}

void saga_note_timeout(struct saga_batch *b, const struct handler_call *call,
                       struct text step, bool resent)
{
    effect_note(b->effects, NOTE_STEP_TIMED_OUT, step,
                "step '%.*s' of saga '%.*s' timed out: %s", TEXT_ARGS(step),
                TEXT_ARGS(call->key),
                resent ? "its command was resent, because a timeout does not "
                         "undo this step"
                       : "the saga is cancelled");
}

void saga_note_refusal(struct saga_batch *b, const struct handler_call *call,
                       struct text by, bool completed)
{
    effect_note(b->effects, NOTE_CANCEL_REFUSED, by,
                "saga '%.*s' refused the cancellation by %.*s: it has %s",
                TEXT_ARGS(call->key), TEXT_ARGS(by),
                completed ? "completed" : "reached its pivot");
}
