#include "engine/rows/release_history.h"

#include <stdlib.h>
#include <string.h>

#include "sql_statements.h"

#define EACH(e, history)                                                       \
    for (const struct release_entry *(e) = (history)->items;                   \
         (e) != NULL && (e) < (history)->items + (history)->count; (e)++)

struct listing {
    struct arena *arena;
    struct release_history *history;
};

static enum status take_entry(void *arg, struct db_rows *row, struct diag *diag)
{
    const struct listing *listing = arg;
    struct arena *arena = listing->arena;
    struct release_history *history = listing->history;

    (void)diag;
    history->items = arena_grow(arena, history->items, history->count,
                                sizeof(*history->items));
    history->items[history->count] = (struct release_entry){
        .number = db_get_int64(row, 0),
        .digest = arena_string(arena, db_get_text(row, 1)),
        .origin = arena_string(arena, db_get_text(row, 2)),
        .at = db_get_timestamp(row, 3),
        .machine = arena_string(arena, db_get_text(row, 4)),
        .changes = arena_string(arena, db_get_text(row, 5)),
        .current = history->count == 0,
        .stored = db_get_int64(row, 6) != 0,
    };
    history->count++;
    return STATUS_OK;
}

enum status release_history_read(const struct releases *all,
                                 struct arena *arena,
                                 struct release_history *history,
                                 struct diag *diag)
{
    *history = (struct release_history){.count = 0};
    return db_rows_each(all->db, SQL(RELEASE_LIST, db_string(all->application)),
                        take_entry, &(struct listing){arena, history}, diag);
}

static enum status find_prefix(const struct release_history *history,
                               const char *prefix,
                               const struct release_entry **entry,
                               struct diag *diag)
{
    const size_t len = strlen(prefix);

    EACH(e, history)
    {
        if (len < RELEASE_PREFIX_MIN || strncmp(e->digest, prefix, len) != 0)
            continue;
        if (*entry == NULL)
            *entry = e;
        if (strcmp((*entry)->digest, e->digest) != 0)
            return diag_set(diag, STATUS_USAGE,
                            "'%s' matches the releases %s and %s; give more "
                            "characters, or a deployment's number",
                            prefix, (*entry)->digest, e->digest);
    }
    if (*entry != NULL)
        return STATUS_OK;
    return diag_set(diag, STATUS_FAILED,
                    "there is no release '%.100s'; give a deployment's number "
                    "or at least %d characters of a digest, as `moontide "
                    "releases` lists them",
                    prefix, RELEASE_PREFIX_MIN);
}

enum status release_history_find(const struct release_history *history,
                                 const char *name,
                                 const struct release_entry **entry,
                                 struct diag *diag)
{
    *entry = NULL;
    if (history->count == 0)
        return diag_set(diag, STATUS_FAILED,
                        "the database has no release; run `moontide deploy`, "
                        "or start a host");
    EACH(e, history)
    {
        if (name == NULL || (name[strspn(name, "0123456789")] == '\0' &&
                             strtoll(name, NULL, 10) == e->number)) {
            *entry = e;
            return STATUS_OK;
        }
    }
    return find_prefix(history, name, entry, diag);
}

const struct release_entry *
release_history_before(const struct release_history *history,
                       const struct release_entry *entry)
{
    EACH(e, history)
    {
        if (e->number < entry->number && strcmp(e->digest, entry->digest) != 0)
            return e;
    }
    return NULL;
}

static int64_t first_number(const struct release_history *history,
                            const char *digest)
{
    int64_t first = 0;

    EACH(e, history)
    {
        if (strcmp(e->digest, digest) == 0)
            first = e->number;
    }
    return first;
}

/* Hosts roll back by themselves with the origin of a start. */
static bool rolls_back(const struct release_history *history,
                       const struct release_entry *entry)
{
    const struct release_entry *before = release_history_before(history, entry);

    if (strcmp(entry->origin, release_origin_word(RELEASE_BY_START)) != 0)
        return strcmp(entry->origin,
                      release_origin_word(RELEASE_BY_ROLLBACK)) == 0;
    return before != NULL && first_number(history, entry->digest) <
                                 first_number(history, before->digest);
}

const struct release_entry *
release_history_undo(const struct release_history *history)
{
    bool restored = false;

    EACH(e, history)
    {
        if (strcmp(e->digest, history->items[0].digest) == 0)
            restored = rolls_back(history, e);
        else if (!restored)
            return e;
    }
    return NULL;
}
