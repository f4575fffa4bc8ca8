#include "app/deploy/facts/rebuild_notes.h"

#include "app/declared_consumer.h"
#include "app/deploy/facts/type_change.h"

/* The fingerprint names the declaration that wrote the rows. The predecessor
 * does not, once a host has started with scripts that halt the projection. */
static enum status read_dropped(const struct state_table *state,
                                const struct declaration *d,
                                const struct consumer_row *row,
                                struct arena *arena,
                                struct rebuild_notes *notes, struct diag *diag)
{
    char key[sizeof(MANIFEST_TYPES) + FINGERPRINT_PART_MAX];
    const char *entry;
    const struct text *types;
    size_t count;
    enum status status;

    (void)snprintf(key, sizeof(key), MANIFEST_TYPES "%s",
                   row->fingerprint.part[FINGERPRINT_SOURCES]);
    status = manifest_read_entry(state, d->name, key, arena, &entry, diag);
    if (status != STATUS_OK || entry == NULL)
        return status;
    types = manifest_list_read(entry, arena, &count);
    notes->dropped = arena_alloc(arena, (count + 1) * sizeof(*types));
    for (size_t i = 0; i < count; i++)
        if (!type_change_handles(d, types[i]))
            notes->dropped[notes->ndropped++] = types[i];
    return STATUS_OK;
}

enum status rebuild_notes_read(struct application *app, const char *consumer,
                               struct arena *arena, struct rebuild_notes *notes,
                               struct diag *diag)
{
    const struct consumer_name name = {CONSUMER_TYPE_PROJECTION, consumer};
    const struct declaration *d;
    struct consumer_row row = {.exists = false};
    const struct state_table state = state_table_of(app->db,
                                                    &app->settings->names);
    struct diag ignored; /* the rebuild reports an unknown name */
    enum status status;

    *notes = (struct rebuild_notes){.ndropped = 0};
    if (declared_consumer_find(app, consumer, &d, &ignored) != STATUS_OK ||
        !declaration_is_projection(d))
        return STATUS_OK;
    status = db_begin_read(app->db, diag);
    if (status == STATUS_OK)
        status = registry_read(app->db, &name, &row, diag);
    if (status == STATUS_OK && row.exists &&
        fingerprint_is_stored(&row.fingerprint) &&
        registry_verdict(&row, &d->fingerprint) != FINGERPRINT_EQUAL)
        status = read_dropped(&state, d, &row, arena, notes, diag);
    db_rollback(app->db);
    return status;
}
