/*
 * Note store -- the counts of notes (base/telemetry/notes.h) in the database.
 */
#ifndef HOST_APP_NOTE_STORE_H
#define HOST_APP_NOTE_STORE_H

#include "app/figures.h"

/** Stores the unsaved notes, outside any transaction. After a conflict they
 * wait for the next call. Other failures drop them, so that none counts twice.
 */
void note_store_save(struct application *app);

/** Reads the notes of the last hour. */
enum status note_store_read(struct application *app,
                            const struct state_table *state,
                            struct arena *arena, struct figures *notes,
                            struct diag *diag) MUST_CHECK;

#endif
