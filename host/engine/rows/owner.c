#include "engine/rows/owner.h"

#include "base/clock.h"
#include "sql_statements.h"

#include <stdio.h>
#include <stdlib.h>

/* How long a record of owner_await stays valid. A stalled host renews it at
 * least every 4 seconds. */
#define AWAITED_US (15 * CLOCK_SECOND)

#define AWAITED_KIND "awaited-type"

/* The marks in the stored text. No version has them, so a program that does not
 * know a mark takes the owner for another declaration, and does not run. */
#define ANY     "*" /* in place of the version */
#define HELD    "!" /* after the version's prefix */
#define RETIRED "~" /* at the end */
#define ACTING  '?' /* replaces the character at ACTING_AT */

#define ACTING_AT FINGERPRINT_VERSION_KEY

#define RESERVED "?" /* in the column of the host name */

void owner_decode(struct text stored, struct owner *owner)
{
    char *text = memset(owner->version, 0, sizeof(owner->version));

    memcpy(text, stored.data, stored.len);
    if (strstr(text, RETIRED) != NULL)
        owner->role = OWNER_RETIRED;
    else if (strstr(text, HELD) != NULL)
        owner->role = OWNER_HELD;
    else if (strcmp(text, ANY) == 0)
        owner->role = OWNER_ANY;
    else
        owner->role = stored.len > 0 ? OWNER_DEPLOYED : OWNER_NONE;
    owner->is_acting = text[ACTING_AT] == ACTING;
    text[strcspn(text, ANY HELD RETIRED)] = '\0';
}

void owner_encode(const struct owner *owner, char stored[DIGEST_LEN + 1])
{
    static const struct {
        size_t kept; /* characters of the version */
        const char *mark;
    } forms[] = {
        [OWNER_NONE] = {0, ""},
        [OWNER_ANY] = {0, ANY},
        [OWNER_DEPLOYED] = {DIGEST_LEN, ""},
        [OWNER_HELD] = {FINGERPRINT_VERSION_PREFIX, HELD},
        [OWNER_RETIRED] = {DIGEST_LEN - 1, RETIRED},
    };
    const size_t len = strnlen(owner->version, forms[owner->role].kept);
    const char *mark = forms[owner->role].mark;

    memcpy(stored, owner->version, len);
    memcpy(stored + len, mark, strlen(mark) + 1);
    if (owner->is_acting && len > ACTING_AT)
        stored[ACTING_AT] = ACTING;
}

struct owner owner_deployed(const char *consumer_id, const char *version)
{
    struct owner owner = {.role = OWNER_DEPLOYED};

    memcpy(owner.consumer_id, consumer_id, strnlen(consumer_id, UUID_TEXT_LEN));
    memcpy(owner.version, version, strnlen(version, DIGEST_LEN));
    return owner;
}

static enum status take_owner(void *arg, struct db_rows *row, struct diag *diag)
{
    struct owner *owner = arg;
    struct text id = db_get_text(row, 0);
    struct text version = db_is_null(row, 1) ? TEXT_LITERAL("")
                                             : db_get_text(row, 1);

    if (id.len != UUID_TEXT_LEN || version.len > DIGEST_LEN)
        return diag_set(
            diag, STATUS_PERMANENT,
            "consumer '" TEXT_FORMAT
            "' has an invalid id or an invalid row in SCRIPT_VERSIONS",
            TEXT_ARGS(id));
    memcpy(owner->consumer_id, id.data, id.len);
    owner_decode(version, owner);
    owner->is_reserved = !db_is_null(row, 2) &&
                         text_equal(db_get_text(row, 2),
                                    TEXT_LITERAL(RESERVED));
    return STATUS_OK;
}

enum status owner_read(struct db *db, const struct consumer_name *name,
                       struct owner *owner, struct diag *diag)
{
    const struct db_value params[] = {db_string(name->type),
                                      db_string(name->name)};

    *owner = (struct owner){.role = OWNER_NONE};
    return db_rows_each(db, DB_BIND_ALL(SQL_OWNER_READ, params), take_owner,
                        owner, diag);
}

bool owner_equal(const struct owner *a, const struct owner *b)
{
    char first[DIGEST_LEN + 1], second[DIGEST_LEN + 1];

    owner_encode(a, first);
    owner_encode(b, second);
    return strcmp(first, second) == 0;
}

bool owner_is(const struct owner *owner, const char *version)
{
    return owner->role == OWNER_DEPLOYED && !owner->is_acting &&
           strcmp(owner->version, version) == 0;
}

bool owner_allows(const struct owner *owner, const char *version)
{
    return owner->role != OWNER_HELD && owner->role != OWNER_RETIRED &&
           owner_matches(owner, version);
}

bool owner_matches(const struct owner *owner, const char *version)
{
    for (size_t i = 0; owner->version[i] != '\0'; i++)
        if (version[i] == '\0' || (owner->version[i] != version[i] &&
                                   !(owner->is_acting && i == ACTING_AT)))
            return false;
    return true;
}

bool owner_is_known(const struct owner *owner)
{
    return strlen(owner->version) >= FINGERPRINT_VERSION_PREFIX;
}

bool owner_has_key_of(const struct owner *owner, const char *version)
{
    return strncmp(owner->version, version, FINGERPRINT_VERSION_KEY) == 0;
}

bool owner_has_declaration_of(const struct owner *owner, const char *version)
{
    return !owner->is_acting &&
           strncmp(owner->version, version, FINGERPRINT_VERSION_PREFIX) == 0;
}

enum status owner_awaited_read(const struct state_table *state,
                               const struct owner *owner, struct arena *arena,
                               struct owner_awaited *awaited, struct diag *diag)
{
    struct state_row *rows = NULL;
    struct text *types;
    enum status status = STATUS_OK;

    *awaited = (struct owner_awaited){.count = 0};
    if (owner->is_acting)
        status = state_table_list(state, AWAITED_KIND, owner->consumer_id,
                                  arena, &rows, &awaited->count, diag);
    awaited->types = types = arena_alloc(arena,
                                         (awaited->count + 1) * sizeof(*types));
    for (size_t i = 0; rows != NULL && i < awaited->count; i++) {
        types[i] = text_of(rows[i].key);
        awaited->after = strtoll(rows[i].value, NULL, 10);
    }
    return status;
}

enum status owner_awaited_write(const struct state_table *state,
                                const char *consumer_id,
                                const struct owner_awaited *awaited,
                                struct diag *diag)
{
    char after[24];
    enum status status = state_table_delete(state, AWAITED_KIND, consumer_id,
                                            NULL, diag);

    (void)snprintf(after, sizeof(after), "%lld", (long long)awaited->after);
    for (size_t i = 0; status == STATUS_OK && i < awaited->count; i++)
        status = state_table_put(state, AWAITED_KIND, consumer_id,
                                 awaited->types[i].data, after, diag);
    return status;
}

enum status owner_write(struct db *db, const struct owner *owner, bool replace,
                        struct diag *diag)
{
    char stored[DIGEST_LEN + 1];

    owner_encode(owner, stored);
    return db_write(db,
                    SQL(OWNER_WRITE, db_string(owner->consumer_id),
                        db_string(stored), db_boolean(replace)),
                    diag);
}

enum status owner_deploy(struct db *db, const char *consumer_id,
                         const char *version, bool replace, struct diag *diag)
{
    const struct owner owner = owner_deployed(consumer_id, version);

    return owner_write(db, &owner, replace, diag);
}

enum status owner_set_reserved(struct db *db, const char *consumer_id,
                               bool reserved, struct diag *diag)
{
    const struct db_value params[] = {db_string(consumer_id),
                                      db_string(reserved ? RESERVED : "")};

    return db_write(db, DB_BIND_ALL(SQL_OWNER_RESERVE, params), diag);
}

enum status owner_forget(struct db *db, const char *consumer_id,
                         struct diag *diag)
{
    return db_write(db, SQL(OWNER_DELETE, db_string(consumer_id)), diag);
}

enum status owner_await(struct db *db, const char *consumer_id,
                        const char *reason, struct diag *diag)
{
    return db_write(
        db, SQL(OWNER_AWAITED, db_string(consumer_id), db_string(reason)),
        diag);
}

enum status owner_each_abandoned(struct db *db, db_row_fn fn, void *arg,
                                 struct diag *diag)
{
    int64_t now = 0;
    enum status status = db_now(db, &now, diag);

    if (status != STATUS_OK)
        return status;
    return db_rows_each(db,
                        SQL(OWNER_ABANDONED, db_timestamp(now - AWAITED_US)),
                        fn, arg, diag);
}
