#include "store/source/source_anchor.h"

#include "base/hash.h"
#include "store/source/source_piece.h"
#include "store/source/source_row.h"

/* Rows with a time differ after a restore, so this many of them suffice. */
#define NEAR_ROWS 4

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
    bool found;                     /* `next` has a row */
};

static uint64_t mix(uint64_t hash, struct text text)
{
    return (hash ^ hash_fnv1a64(text)) * UINT64_C(1099511628211);
}

/* Uses as little as identifies the row, because users erase personal data from
 * payloads. The time is parsed, because its text depends on the time zone. */
static struct source_anchor_row digest_of(const struct source_row *row,
                                          int64_t time)
{
    const struct text *cells = row->cells;
    const bool has_id = cells[SOURCE_ID].len >= UNIQUE_ID_LEN;
    uint64_t identity = mix(0, cells[SOURCE_ID]), whole;

    if (!has_id) {
        identity = mix(identity, cells[SOURCE_KEY]);
        identity = mix(identity, cells[SOURCE_TYPE]);
        identity = mix(identity, cells[SOURCE_SEQUENCE]) ^ (uint64_t)time;
    }
    whole = has_id || time != 0 ? identity
                                : mix(identity, cells[SOURCE_PAYLOAD]);
    return (struct source_anchor_row){(uint16_t)(identity % UINT16_MAX + 1),
                                      (uint16_t)(whole % UINT16_MAX + 1)};
}

/* Stored anchors do not include a time that is a number with a fraction. */
static bool has_fraction(const struct source_row *row)
{
    const struct text time = row->cells[SOURCE_OCCURRED_AT];

    return time.len > 0 && memchr(time.data, '.', time.len) != NULL &&
           memchr(time.data, ':', time.len) == NULL;
}

static bool put(struct source_anchor *anchor, int64_t position,
                struct source_anchor_row digest)
{
    const int64_t slot = anchor->position - position;

    if (slot < 0 || slot >= SOURCE_ANCHOR_ROWS)
        return false;
    anchor->rows[slot] = digest;
    return true;
}

static enum status take_row(void *arg, const struct text *cells,
                            struct diag *diag)
{
    struct reading *r = arg;
    struct source_row row = {.position = 0};
    struct message message;
    struct source_anchor_row digest;
    enum status status = source_table_position(*cells++, &row.position, diag);

    if (status != STATUS_OK)
        return status;
    for (size_t i = 0; i < ROLES; i++)
        if (r->part->content[roles[i]] != NULL)
            row.cells[roles[i]] = *cells++;
    source_row_message(r->declared, &row, 1, &r->arena, &message);
    digest = digest_of(&row, message.flaw.data == NULL && !has_fraction(&row)
                                 ? message.occurred_at
                                 : 0);
    (void)put(&r->old, row.position, digest);
    /* An invalid row is likely to be corrected, unless `map` converts it. */
    if (message.flaw.data == NULL || r->declared->maps)
        r->found |= put(&r->next, row.position, digest);
    return STATUS_OK;
}

/* One query reads both ranges, so that no restore can come between them. */
static enum status read_part(struct source_table *table, struct reading *r,
                             struct diag *diag)
{
    const char *const *content = r->part->content;
    const char *position = content[SOURCE_POSITION];
    const int64_t rows = content[SOURCE_OCCURRED_AT] != NULL
                             ? NEAR_ROWS
                             : SOURCE_ANCHOR_ROWS;
    const bool rises = r->old.position < r->next.position;
    const int64_t low = rises ? r->old.position : r->next.position;
    const int64_t high = rises ? r->next.position : r->old.position;
    const struct db_value params[] = {
        db_integer(low - rows + 1), db_integer(low),
        db_integer((high - rows > low ? high - rows : low) + 1),
        db_integer(high)};

    buffer_clear(&table->sql);
    buffer_printf(&table->sql, "SELECT %s", position);
    for (size_t i = 0; i < ROLES; i++)
        if (content[roles[i]] != NULL) {
            buffer_append_string(&table->sql, ", ");
            source_piece_select(table, r->part, roles[i]);
        }
    source_table_ranges(table, r->part, 2);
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

static bool is_repeated(const struct source_anchor_row *rows, size_t slot)
{
    for (size_t i = 0; i < SOURCE_ANCHOR_ROWS; i++)
        if (i != slot && rows[i].whole == rows[slot].whole)
            return true;
    return false;
}

/*
 * A restore replaces the newest rows, so a changed row before an unchanged one
 * is an update. An unchanged row proves nothing if the writers repeat its
 * values. Several changed rows also reveal a restore, but the payloads of older
 * rows do not count, because users erase those for all rows of a key.
 */
static bool is_replaced(const struct source_anchor_row *before,
                        const struct source_anchor_row *now)
{
    bool proven = false;
    int changed = 0;

    for (size_t i = 0; i < SOURCE_ANCHOR_ROWS; i++) {
        if (before[i].whole == 0 || now[i].whole == 0)
            continue;
        if (before[i].whole == now[i].whole) {
            proven |= !is_repeated(before, i);
            continue;
        }
        changed += i < NEAR_ROWS || before[i].identity != now[i].identity;
        if (!proven || changed > 1)
            return true;
    }
    return false;
}

static bool lacks_rows(const struct source_anchor_row *before,
                       const struct source_anchor_row *now)
{
    for (size_t i = 0; i < SOURCE_ANCHOR_ROWS; i++)
        if (before[i].whole != 0 && now[i].whole == 0)
            return true;
    return false;
}

static enum status take_lineage(void *arg, const struct text *cells,
                                struct diag *diag)
{
    (void)diag;
    *(int64_t *)arg = (int64_t)(hash_fnv1a64(cells[0]) >> 1) | 1;
    return STATUS_OK;
}

/* A server that refuses the query has a constant lineage. */
static enum status read_lineage(struct source_table *table, struct diag *diag)
{
    enum status status = STATUS_OK;

    table->lineage = 1;
    if (source_table_has(table, SOURCE_QUERY_LINEAGE))
        status = source_table_ask(table, SOURCE_QUERY_LINEAGE, NULL, 0,
                                  take_lineage, &table->lineage, diag);
    return status == STATUS_PERMANENT ? STATUS_OK : status;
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
    bool lacks;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < table->nparts; i++) {
        r.part = &table->parts[i];
        status = read_part(table, &r, diag);
    }
    arena_free(&r.arena);
    lacks = lacks_rows(anchor->rows, r.old.rows);
    /* A pooler can hide a failover from the connection. */
    if (status == STATUS_OK && (table->lineage == 0 || lacks))
        status = read_lineage(table, diag);
    lacks &= anchor->lineage != 0 && anchor->lineage != table->lineage;
    *same = status != STATUS_OK || anchor->columns != r.next.columns ||
            !(lacks || is_replaced(anchor->rows, r.old.rows));
    if (status != STATUS_OK || !*same)
        return status;
    if (r.found)
        *anchor = r.next;
    anchor->lineage = table->lineage;
    return STATUS_OK;
}
