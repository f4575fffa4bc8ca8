/* The counted notes of all hosts in a status report. */
#include "app/note_store.h"
#include "app/status/status_part.h"
#include "app/status/status_word.h"
#include "base/telemetry/notes.h"

static void say(struct status_report *report, const struct figure *note,
                int64_t now)
{
    struct buffer sentence = BUFFER_EMPTY;

    buffer_printf(&sentence, "in '%s', ", note->consumer);
    notes_describe(note->kind, note->subject, &sentence);
    buffer_append_string(&sentence, " (");
    status_word_count(&sentence, note->amount, "time");
    buffer_append_string(&sentence, " in the last hour, most recently ");
    status_word_age(&sentence, now > note->at ? now - note->at : 0);
    buffer_printf(&sentence, " ago); search the hosts' logs for %s",
                  note->kind);
    status_word_keep(report, false, status_code_find(note->kind), &sentence);
    buffer_free(&sentence);
}

static enum status read_notes(void *self, const struct status_reading *reading,
                              struct diag *diag)
{
    const char *only = reading->request->consumer;
    struct figures *notes = self;
    size_t kept = 0;
    enum status status = note_store_read(reading->app, &reading->report->state,
                                         &reading->report->arena, notes, diag);

    for (size_t i = 0; i < notes->count; i++)
        if (only == NULL || strcmp(only, notes->items[i].consumer) == 0) {
            say(reading->report, &notes->items[i], notes->now);
            notes->items[kept++] = notes->items[i];
        }
    notes->count = kept;
    return status;
}

static void note_members(struct result *r, const void *value)
{
    const struct figure *note = value;

    result_string(r, "consumer", note->consumer);
    result_string(r, "kind", note->kind);
    result_string(r, "subject", note->subject);
    result_integer(r, "count", note->amount);
    result_time(r, "last_at", note->at);
}

static void members(struct result *r, const void *self)
{
    const struct figures *notes = self;

    result_list(r, "note_counts", RESULT_OF(*notes->items, note_members),
                notes->items, notes->count);
}

const struct status_part status_notes_part = {
    .size = sizeof(struct figures),
    .read[STATUS_ALWAYS] = read_notes,
    .members = members,
    .keys = {"note_counts"},
};
