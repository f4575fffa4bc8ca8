#include "source/source_anchor.h"

#include "base/hash.h"
#include "source/source_piece.h"
#include "source/source_row.h"

#define ROWS        4
#define DIGEST_BITS 15
#define DIGEST_MAX  ((1 << DIGEST_BITS) - 1)

/* A shorter id may come from a counter, which a restore also resets. */
#define UNIQUE_ID_LEN 20

/* The columns that identify a row. Writers update the others, for example to
 * archive the row. */
static const enum source_role roles[] = {SOURCE_ID,      SOURCE_KEY,
                                         SOURCE_TYPE,    SOURCE_SEQUENCE,
                                         SOURCE_PAYLOAD, SOURCE_OCCURRED_AT};

#define ROLES (sizeof(roles) / sizeof(roles[0]))

struct reading {
    const struct source_declaration *declared;
    const struct source_part *part;
    struct arena arena;
    struct source_anchor old, next; /* as the table has them now */
};

static uint64_t mix(uint64_t hash, struct text text)
{
    return (hash ^ hash_fnv1a64(text)) * UINT64_C(1099511628211);
}

/* Uses as little as identifies the row, because users erase personal data from
 * payloads. The time is parsed, because its text depends on the time zone. */
static int64_t digest_of(const struct source_row *row, int64_t time)
{
    const struct text *cells = row->cells;
    uint64_t hash = mix(0, cells[SOURCE_ID]);

    if (cells[SOURCE_ID].len < UNIQUE_ID_LEN) {
        hash = mix(hash, cells[SOURCE_KEY]);
        hash = mix(hash, cells[SOURCE_TYPE]);
        hash = mix(hash, cells[SOURCE_SEQUENCE]);
        hash = time != 0 ? hash ^ (uint64_t)time
                         : mix(hash, cells[SOURCE_PAYLOAD]);
    }
    return (int64_t)(hash % DIGEST_MAX) + 1;
}

static void put(struct source_anchor *anchor, int64_t position, int64_t digest)
{
    const int64_t slot = anchor->position - position;

    if (slot >= 0 && slot < ROWS)
        anchor->rows |= digest << (slot * DIGEST_BITS);
}

static enum status take_row(void *arg, const struct text *cells,
                            struct diag *diag)
{
    struct reading *r = arg;
    struct source_row row = {.position = 0};
    struct message message;
    int64_t digest;
    enum status status = source_table_position(*cells++, &row.position, diag);

    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < ROLES; i++)
        if (r->part->content[roles[i]] != NULL)
            row.cells[roles[i]] = *cells++;
    source_row_message(r->declared, &row, 1, &r->arena, &message);
    digest = digest_of(&row,
                       message.flaw.data == NULL ? message.occurred_at : 0);
    put(&r->old, row.position, digest);
    /* An invalid row is likely to be corrected, unless `map` converts it. */
    if (message.flaw.data == NULL || r->declared->maps)
        put(&r->next, row.position, digest);
    return STATUS_OK;
}

/* One query reads both ranges, so that no restore can come between them. */
static enum status read_part(struct source_table *table, struct reading *r,
                             struct diag *diag)
{
    const char *const *content = r->part->content;
    const char *position = content[SOURCE_POSITION];
    const struct db_value params[] = {
        db_integer(r->old.position - ROWS + 1), db_integer(r->old.position),
        db_integer(r->next.position - ROWS + 1), db_integer(r->next.position)};

    buffer_clear(&table->sql);
    buffer_printf(&table->sql, "SELECT %s", position);
    for (size_t i = 0; i < ROLES; i++)
        if (content[roles[i]] != NULL) {
            buffer_append_string(&table->sql, ", ");
            source_piece_select(table, r->part, roles[i]);
        }
    buffer_printf(&table->sql,
                  " FROM %s t WHERE %s BETWEEN ?1 AND ?2"
                  " OR %s BETWEEN ?3 AND ?4",
                  r->part->name, position, position);
    return source_table_run(table, params, 4, take_row, r, diag);
}

static int64_t columns_of(const struct source_table *table)
{
    uint64_t hash = 0;

    for (size_t i = 0; i < ROLES; i++)
        hash = mix(hash, text_of(table->parts[0].content[roles[i]] != NULL
                                     ? table->declared->columns[roles[i]]
                                     : ""));
    return (int64_t)(hash >> 1);
}

/* A restore replaces the newest rows, so one changed row before an unchanged
 * one is an update. */
static bool is_replaced(int64_t before, int64_t now)
{
    int compared = 0, changed = 0;

    for (; before != 0; before >>= DIGEST_BITS, now >>= DIGEST_BITS) {
        if ((before & DIGEST_MAX) == 0 || (now & DIGEST_MAX) == 0)
            continue;
        compared++;
        changed += (before & DIGEST_MAX) != (now & DIGEST_MAX);
        if (changed == compared || changed > 1)
            return true;
    }
    return false;
}

enum status source_anchor_move(struct source_anchor *anchor,
                               struct source_table *table, int64_t mark,
                               bool *same, struct diag *diag)
{
    struct reading r = {
        .declared = table->declared,
        .old = {.position = anchor->position},
        .next = {.position = mark, .columns = columns_of(table)},
    };
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < table->nparts; i++) {
        r.part = &table->parts[i];
        status = read_part(table, &r, diag);
    }
    arena_free(&r.arena);
    *same = status != STATUS_OK || anchor->columns != r.next.columns ||
            !is_replaced(anchor->rows, r.old.rows);
    if (status == STATUS_OK && *same && r.next.rows != 0)
        *anchor = r.next;
    return status;
}
