#include "app/note_store.h"

#include "base/memory.h"
#include "base/telemetry/notes.h"

static const struct figure_set NOTES = {"notes", 3600 * CLOCK_SECOND};

void note_store_save(struct application *app)
{
    struct notes *notes = app->notes;
    struct figure *added;
    struct diag diag;
    enum status status;

    if (notes->count == 0)
        return;
    added = mem_alloc(notes->count * sizeof(*added));
    for (size_t i = 0; i < notes->count; i++) {
        const struct note *note = &notes->unsaved[i];

        added[i] = (struct figure){note->consumer, notes_word(note->kind),
                                   note->subject, note->count, 0};
    }
    status = figures_add(app, &NOTES, added, notes->count, &diag);
    mem_free(added);
    if (status != STATUS_OK)
        log_write(&app->log, LOG_DEBUG, NULL, "cannot store the notes: %s",
                  diag.message);
    if (status != STATUS_CONFLICT)
        notes_clear(notes);
}

enum status note_store_read(struct application *app,
                            const struct state_table *state,
                            struct arena *arena, struct figures *notes,
                            struct diag *diag)
{
    return figures_read(app, state, &NOTES, arena, notes, diag);
}
