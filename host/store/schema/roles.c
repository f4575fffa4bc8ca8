#include "store/schema/roles.h"

#include "base/arena.h"

static const char *const WORDS[] = {
    [ROLE_HOST] = "host", [ROLE_READER] = "reader", [ROLE_ERASER] = "eraser"};

const char *roles_word(enum role role)
{
    return WORDS[role];
}

bool roles_find(const char *word, enum role *role)
{
    for (*role = ROLE_HOST; *role <= ROLE_ERASER; (*role)++)
        if (strcmp(word, WORDS[*role]) == 0)
            return true;
    return false;
}

static unsigned writes(enum table_id id, bool erases)
{
    const unsigned all = RIGHT_INSERT | RIGHT_UPDATE | RIGHT_DELETE;
    const unsigned rewrites = erases ? RIGHT_UPDATE : 0;

    switch (id) {
    case TABLE_EVENT_STORE:
        return RIGHT_INSERT | rewrites;
    case TABLE_CAPTURE:
        return RIGHT_INSERT | RIGHT_DELETE | rewrites;
    case TABLE_EVENT_STORE_POSITION:
    case TABLE_CAPTURE_POSITION:
        return RIGHT_INSERT | RIGHT_UPDATE;
    case TABLE_MARKS:
        return RIGHT_UPDATE;
    case TABLE_ERASURES:
    case TABLE_ERASED_EVENTS:
        return erases ? all : 0;
    case TABLE_RELEASES:
        return erases ? 0 : all;
    case TABLE_SCHEMA_VERSION:
    case TABLE_PARTITION_METADATA:
    case TABLE_ARCHIVES:
    case TABLE_ARCHIVED_TYPES:
    case TABLE_ARCHIVED_EVENTS:
        return 0;
    default:
        return all;
    }
}

unsigned roles_rights(enum role role, enum table_id id)
{
    return RIGHT_SELECT |
           (role != ROLE_READER ? writes(id, role == ROLE_ERASER) : 0);
}

enum status roles_check(struct db *db, const struct names *names,
                        enum role role, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct rights_wanted *wanted = arena_alloc(&arena, names_tables(names) *
                                                           sizeof(*wanted));
    size_t count = 0;
    enum status status;

    for (size_t i = 0; i < names_tables(names); i++) {
        enum table_id like;
        const char *name = names_table(names, i, &like);

        if (name != NULL)
            wanted[count++] = (struct rights_wanted){name,
                                                     roles_rights(role, like)};
    }
    status = rights_check(db, wanted, count, diag);
    arena_free(&arena);
    return status;
}
