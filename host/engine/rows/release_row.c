#include "engine/rows/release_row.h"

#include <string.h>

#include "engine/partition/instance.h"
#include "sql_statements.h"

static const char *const STATES[] = {"OFFERED", "BEGUN", "DEPLOYED", NULL};
static const char *const ORIGINS[] = {"start",  "reload",   "rebuild", "dev",
                                      "deploy", "rollback", NULL};
static const char *const ACCEPTS[] = {"none", "halts", "all", NULL};

/* The first parameters of a statement about one row. */
#define ROW(all, row)                                                          \
    db_string((all)->application), db_integer((row)->number),                  \
        db_string((row)->id)

const char *release_origin_word(enum release_origin origin)
{
    return ORIGINS[origin];
}

bool release_is_chosen(const struct release_row *row)
{
    return row->origin == RELEASE_BY_DEPLOY ||
           row->origin == RELEASE_BY_ROLLBACK;
}

static int index_of(const char *const *words, struct text word)
{
    for (int i = 0; words[i] != NULL; i++)
        if (text_equal(word, text_of(words[i])))
            return i;
    return -1;
}

static bool take_text(struct text text, char *out, size_t len)
{
    if (text.len != len)
        return false;
    memcpy(out, text.data, len);
    return true;
}

static enum status take_head(void *arg, struct db_rows *rows, struct diag *diag)
{
    struct release_head *head = arg;
    struct release_row row = {.number = db_get_int64(rows, 0),
                              .at = db_get_timestamp(rows, 6),
                              .expired = db_get_int64(rows, 7) != 0};
    const int state = index_of(STATES, db_get_text(rows, 2));
    const int origin = index_of(ORIGINS, db_get_text(rows, 4));
    const int accepts = index_of(ACCEPTS, db_get_text(rows, 5));

    if (state < 0 || origin < 0 || accepts < 0 ||
        !take_text(db_get_text(rows, 1), row.id, UUID_TEXT_LEN) ||
        !take_text(db_get_text(rows, 3), row.digest, DIGEST_LEN))
        return diag_set(
            diag, STATUS_PERMANENT,
            "deployment %lld has an invalid row in MOONTIDE_RELEASES",
            (long long)row.number);
    row.state = (enum release_state)state;
    row.origin = (enum release_origin)origin;
    row.accepts = (enum release_accepts)accepts;
    if (head->current.number == 0)
        *(row.state == RELEASE_DEPLOYED ? &head->current : &head->offer) = row;
    return STATUS_OK;
}

enum status release_read_head(const struct releases *all,
                              struct release_head *head, struct diag *diag)
{
    *head = (struct release_head){.current.number = 0};
    return db_rows_each(all->db, SQL(RELEASE_HEAD, db_string(all->application)),
                        take_head, head, diag);
}

enum status release_read_first(const struct releases *all, const char *digest,
                               int64_t *number, struct diag *diag)
{
    bool found;

    *number = 0;
    return db_query_int64(
        all->db,
        SQL(RELEASE_FIRST, db_string(all->application), db_string(digest)),
        number, &found, diag);
}

static enum status take_choice(void *choice, struct db_rows *rows,
                               struct diag *diag)
{
    const int origin = index_of(ORIGINS, db_get_text(rows, 1));

    (void)diag;
    if (release_is_chosen(
            &(struct release_row){.origin = (enum release_origin)origin}))
        (void)take_text(db_get_text(rows, 0), choice, DIGEST_LEN);
    return STATUS_OK;
}

enum status release_read_choice(const struct releases *all, const char *digest,
                                char choice[DIGEST_LEN + 1], struct diag *diag)
{
    memset(choice, 0, DIGEST_LEN + 1);
    return db_rows_each(
        all->db,
        SQL(RELEASE_CHOICE, db_string(all->application), db_string(digest)),
        take_choice, choice, diag);
}

enum status release_exists(const struct releases *all,
                           const struct release_row *row, bool *exists,
                           struct diag *diag)
{
    int64_t one;

    return db_query_int64(all->db, SQL(RELEASE_EXISTS, ROW(all, row)), &one,
                          exists, diag);
}

static enum status take_bundle(void *arg, struct db_rows *rows,
                               struct diag *diag)
{
    struct release_text *text = arg;

    (void)diag;
    buffer_append_text(&text->bundle, db_get_text(rows, 0));
    if (!db_is_null(rows, 1))
        buffer_append_text(&text->signature, db_get_text(rows, 1));
    return STATUS_OK;
}

enum status release_read_text(const struct releases *all, const char *digest,
                              struct release_text *text, struct diag *diag)
{
    return db_rows_each(
        all->db,
        SQL(RELEASE_TEXT, db_string(all->application), db_string(digest)),
        take_bundle, text, diag);
}

void release_text_free(struct release_text *text)
{
    buffer_free(&text->bundle);
    buffer_free(&text->signature);
}

static enum status overtaken(struct diag *diag)
{
    return diag_set(diag, STATUS_CONFLICT, "another deployment is in progress");
}

enum status release_offer(const struct releases *all,
                          const struct release_row *row,
                          const struct release_text *text, const char *changes,
                          int64_t expires_at, struct diag *diag)
{
    char machine[INSTANCE_MACHINE_SIZE];
    enum status status;

    instance_machine(machine);
    status = db_execute(
        all->db,
        SQL(RELEASE_OFFER, ROW(all, row), db_string(row->digest),
            db_string(ORIGINS[row->origin]), db_string(ACCEPTS[row->accepts]),
            db_string(machine), db_timestamp(expires_at), db_string(changes),
            db_string(text->signature.data),
            db_bytes(buffer_text(&text->bundle))),
        NULL, diag);
    return status == STATUS_UNIQUE ? overtaken(diag) : status;
}

static enum status advance(const struct releases *all,
                           const struct release_row *row,
                           enum release_state state, struct db_value expiry,
                           struct diag *diag)
{
    int64_t count = 0;
    const enum status status = db_execute(
        all->db,
        SQL(RELEASE_ADVANCE, ROW(all, row), db_string(STATES[state]), expiry),
        &count, diag);

    return status == STATUS_OK && count == 0 ? overtaken(diag) : status;
}

enum status release_renew(const struct releases *all,
                          const struct release_row *row, int64_t expires_at,
                          struct diag *diag)
{
    return advance(all, row, row->state, db_timestamp(expires_at), diag);
}

enum status release_claim(const struct releases *all,
                          const struct release_row *row, int64_t expires_at,
                          struct diag *diag)
{
    int64_t count = 0;
    const enum status status = db_execute(
        all->db, SQL(RELEASE_CLAIM, ROW(all, row), db_timestamp(expires_at)),
        &count, diag);

    return status == STATUS_OK && count == 0 ? overtaken(diag) : status;
}

enum status release_withdraw(const struct releases *all,
                             const struct release_row *row, struct diag *diag)
{
    return db_execute(
        all->db,
        SQL(RELEASE_WITHDRAW, ROW(all, row), db_string(STATES[row->state])),
        NULL, diag);
}

enum status release_switch(const struct releases *all,
                           const struct release_row *row, struct diag *diag)
{
    int64_t too_old = 0;
    bool found;
    enum status status = advance(all, row, RELEASE_DEPLOYED, db_null(), diag);

    if (status == STATUS_OK)
        status = db_query_int64(
            all->db,
            SQL(RELEASE_OLDEST_TEXT, db_string(all->application),
                db_string(row->digest), db_integer(RELEASE_TEXTS_KEPT - 1)),
            &too_old, &found, diag);
    if (status != STATUS_OK)
        return status;
    return db_write(all->db,
                    SQL(RELEASE_DROP_TEXT, db_string(all->application),
                        db_integer(row->number), db_string(row->digest),
                        db_integer(too_old)),
                    diag);
}
