#include "source/source_order.h"

#include "base/hash.h"
#include "source/source_piece.h"

#define STREAMS_PER_QUERY 256

/* The memory is cleared when it has this many streams and rows. */
#define REMEMBERED_MAX 200000

#define MAP_KEY(number) ((struct text){(const char *)&(number), sizeof(number)})

/* The columns that a lookup reads after the two positions. */
static const enum source_role roles[] = {SOURCE_SEQUENCE, SOURCE_KEY,
                                         SOURCE_TENANT,   SOURCE_AGGREGATE_TYPE,
                                         SOURCE_ARCHIVED, SOURCE_SKIPPED};

#define ROLES (sizeof(roles) / sizeof(roles[0]))

/* A stream's rows from this sequence and up to this position were checked. */
struct source_checked {
    int64_t sequence, position;
};

/* A lookup returns each stream from its highest sequence downwards. */
struct lookup {
    struct source_table *table;
    struct source_chunk *chunk;
    int64_t upto;
    struct map firsts; /* stream -> index of its first unchecked entry */

    const struct source_entry *first; /* of the current stream, or NULL */
    int64_t sequence, position;       /* of the previous row */
    int64_t highest;                  /* position */
    /* The lowest position among the rows so far, and among those of them that
     * have a higher sequence than the current row. */
    int64_t lowest, lowest_later;
};

bool source_order_applies(const struct source_table *table)
{
    for (size_t i = 0; i < table->nparts; i++) {
        const struct source_part *part = &table->parts[i];

        if (part->content[SOURCE_KEY] == NULL ||
            part->content[SOURCE_SEQUENCE] == NULL)
            return false;
    }
    return table->marks == NULL;
}

bool source_order_is_indexed(const struct source_table *table)
{
    for (size_t i = 0; i < table->nparts; i++) {
        const struct source_part *part = &table->parts[i];

        if (part->plain_text[SOURCE_SEQUENCE] ||
            part->unbounded[SOURCE_SEQUENCE] ||
            !(part->leads[SOURCE_KEY] || part->leads[SOURCE_TENANT]))
            return false;
    }
    return true;
}

struct source_turn source_order_turn(const struct source_row *row, size_t part)
{
    struct source_turn turn = {.sequence = -1, .part = part};

    if (row->cells[SOURCE_KEY].data != NULL)
        (void)source_reader_integer(row->cells[SOURCE_SEQUENCE],
                                    &turn.sequence);
    turn.stream = hash_fnv1a64(row->cells[SOURCE_KEY]) +
                  3 * hash_fnv1a64(row->cells[SOURCE_TENANT]) +
                  5 * hash_fnv1a64(row->cells[SOURCE_AGGREGATE_TYPE]);
    return turn;
}

static void end_stream(struct lookup *l)
{
    struct source_memory *m = &l->table->memory;
    const struct source_turn *turn;
    struct source_turn *key;
    int64_t index;
    bool added;

    if (l->first == NULL)
        return;
    turn = &l->first->turn;
    /* Stores count from 0 or from 1. */
    if (l->sequence == turn->sequence && turn->sequence > 1)
        l->chunk->after_gap = l->first->message.position;
    index = map_get(&m->streams, MAP_KEY(turn->stream));
    if (index == MAP_ABSENT) {
        index = (int64_t)m->streams.count;
        m->checked = arena_grow(&m->arena, m->checked, m->streams.count,
                                sizeof(*m->checked));
        key = memcpy(arena_alloc(&m->arena, sizeof(*key)), turn, sizeof(*key));
        (void)map_put(&m->streams, MAP_KEY(key->stream), index, &added);
    }
    m->checked[index] = (struct source_checked){
        turn->sequence, l->highest < l->upto ? l->highest : l->upto};
    l->first = NULL;
}

static void note_disorder(struct source_memory *m, int64_t position,
                          int64_t later)
{
    int64_t *key = arena_alloc(&m->arena, sizeof(*key));
    bool added;

    *key = position;
    (void)map_put(&m->disorder, MAP_KEY(*key), later, &added);
}

static enum status take_row(void *arg, const struct text *cells,
                            struct diag *diag)
{
    struct lookup *l = arg;
    struct source_row row = {.position = 0};
    struct source_turn turn;
    int64_t asked = 0, index;

    (void)diag;
    (void)source_reader_integer(cells[0], &asked);
    (void)source_reader_integer(cells[1], &row.position);
    for (size_t i = 0; i < ROLES; i++)
        row.cells[roles[i]] = cells[2 + i];
    turn = source_order_turn(&row, 0);
    index = map_get(&l->firsts, MAP_KEY(turn.stream));
    /* The join also finds other tenants' streams, and keys in another case. */
    if (index == MAP_ABSENT || turn.sequence < 0 || row.position < 1 ||
        l->chunk->entries[index].message.position != asked)
        return STATUS_OK;
    if (l->first != &l->chunk->entries[index]) {
        end_stream(l);
        l->first = &l->chunk->entries[index];
        l->sequence = turn.sequence;
        l->highest = 0;
        l->lowest = l->lowest_later = INT64_MAX;
    }
    if (turn.sequence < l->sequence)
        l->lowest_later = l->lowest;
    if (turn.sequence < l->sequence - 1 && l->position <= l->upto)
        l->chunk->after_gap = l->position;
    if (row.position > l->lowest_later)
        note_disorder(&l->table->memory, row.position, l->lowest_later);
    /* An archived stream may be written again from its first sequence. */
    if (row.position < l->lowest &&
        source_row_is_event(l->table->declared, &row))
        l->lowest = row.position;
    if (row.position > l->highest)
        l->highest = row.position;
    l->sequence = turn.sequence;
    l->position = row.position;
    return STATUS_OK;
}

/* Joins on the stored columns, because a cast to text cannot use the index. */
static void add_branch(struct source_table *table, const struct source_part *a,
                       const struct source_part *t, size_t first, size_t count)
{
    struct buffer *sql = &table->sql;

    buffer_printf(sql, "SELECT a.%s, %s", a->quoted[SOURCE_POSITION],
                  t->content[SOURCE_POSITION]);
    for (size_t i = 0; i < ROLES; i++) {
        buffer_append_string(sql, ", ");
        if (roles[i] == SOURCE_SEQUENCE)
            buffer_printf(sql, "t.%s", t->quoted[SOURCE_SEQUENCE]);
        else if (t->content[roles[i]] != NULL)
            source_piece_select(table, t, roles[i]);
        else
            buffer_append_string(sql, "''");
    }
    buffer_printf(sql, " FROM %s a JOIN %s t ON t.%s = a.%s", a->name, t->name,
                  t->quoted[SOURCE_KEY], a->quoted[SOURCE_KEY]);
    if (!t->leads[SOURCE_KEY] && a->quoted[SOURCE_TENANT] != NULL)
        buffer_printf(sql, " AND t.%s = a.%s", t->quoted[SOURCE_TENANT],
                      a->quoted[SOURCE_TENANT]);
    buffer_printf(sql, " AND t.%s >= a.%s - 1 WHERE a.%s IN (",
                  t->quoted[SOURCE_SEQUENCE], a->quoted[SOURCE_SEQUENCE],
                  a->quoted[SOURCE_POSITION]);
    for (size_t i = 0; i < count; i++)
        buffer_printf(sql, "%s?%zu", i > 0 ? ", " : "", first + i + 1);
    buffer_append_char(sql, ')');
}

/* Pads the list with position 0, so that few statements are prepared. */
static enum status look_up(struct lookup *l, size_t part,
                           const int64_t *positions, size_t count,
                           struct diag *diag)
{
    struct source_table *table = l->table;
    struct arena arena = ARENA_EMPTY;
    struct db_value *params;
    size_t width = 1;
    enum status status;

    while (width < count)
        width *= 4;
    params = arena_alloc(&arena, table->nparts * width * sizeof(*params));
    buffer_clear(&table->sql);
    for (size_t i = 0; i < table->nparts; i++) {
        buffer_append_string(&table->sql, i > 0 ? " UNION ALL " : "");
        add_branch(table, &table->parts[part], &table->parts[i], i * width,
                   width);
        for (size_t k = 0; k < width; k++)
            params[i * width + k] = db_integer(k < count ? positions[k] : 0);
    }
    buffer_append_string(&table->sql, " ORDER BY 1, 3 DESC");
    status = source_table_run(table, params, table->nparts * width, take_row, l,
                              diag);
    if (status == STATUS_OK)
        end_stream(l);
    arena_free(&arena);
    return status;
}

static bool is_checked(const struct source_memory *m,
                       const struct source_entry *entry)
{
    const int64_t index = map_get(&m->streams, MAP_KEY(entry->turn.stream));

    return index != MAP_ABSENT &&
           entry->turn.sequence >= m->checked[index].sequence &&
           entry->message.position <= m->checked[index].position;
}

static void find_firsts(struct lookup *l)
{
    const struct source_entry *entries = l->chunk->entries;

    for (size_t i = 0; i < l->chunk->count; i++) {
        const struct source_turn *turn = &entries[i].turn;
        int64_t first;
        bool added;

        if (!entries[i].is_event || turn->sequence < 0 ||
            is_checked(&l->table->memory, &entries[i]))
            continue;
        first = map_put(&l->firsts, MAP_KEY(turn->stream), (int64_t)i, &added);
        if (turn->sequence < entries[first].turn.sequence)
            map_set(&l->firsts, MAP_KEY(turn->stream), (int64_t)i);
    }
}

static enum status look_up_part(struct lookup *l, size_t part,
                                struct diag *diag)
{
    int64_t positions[STREAMS_PER_QUERY];
    size_t count = 0;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < l->chunk->count; i++) {
        const struct source_entry *entry = &l->chunk->entries[i];

        if (entry->turn.part == part &&
            map_get(&l->firsts, MAP_KEY(entry->turn.stream)) == (int64_t)i)
            positions[count++] = entry->message.position;
        if (count == STREAMS_PER_QUERY ||
            (count > 0 && i + 1 == l->chunk->count)) {
            status = look_up(l, part, positions, count, diag);
            count = 0;
        }
    }
    return status;
}

static void add_flaw(struct source_chunk *chunk, struct source_entry *entry,
                     int64_t later)
{
    struct buffer text = BUFFER_EMPTY;
    const char *flaw;

    buffer_printf(&text,
                  "the row is out of order: a later event of its stream has "
                  "the lower position %lld, probably because writers draw "
                  "positions in blocks; a retry applies it after that event",
                  (long long)later);
    flaw = arena_string(&chunk->arena, buffer_text(&text));
    buffer_free(&text);
    if (entry->row != NULL)
        entry->row->disorder = flaw;
    else if (entry->message.flaw.data == NULL)
        entry->message.flaw = text_of(flaw);
}

enum status source_order_check(struct source_table *table,
                               const struct event_range *range,
                               struct source_chunk *chunk, struct diag *diag)
{
    struct source_memory *m = &table->memory;
    struct lookup l = {.table = table, .chunk = chunk, .upto = range->upto};
    enum status status = STATUS_OK;

    if (!source_order_applies(table) || !source_order_is_indexed(table))
        return STATUS_OK;
    /* A rebuild must see rows that were corrected since their lookup. */
    if (range->after <= 0 ||
        m->streams.count + m->disorder.count > REMEMBERED_MAX)
        source_table_forget(table);
    find_firsts(&l);
    for (size_t i = 0; status == STATUS_OK && i < table->nparts; i++)
        status = look_up_part(&l, i, diag);
    map_free(&l.firsts);
    for (size_t i = 0; m->disorder.count > 0 && i < chunk->count; i++) {
        struct source_entry *entry = &chunk->entries[i];
        const int64_t later = map_get(&m->disorder,
                                      MAP_KEY(entry->message.position));

        if (entry->is_event && later != MAP_ABSENT)
            add_flaw(chunk, entry, later);
    }
    return status;
}
