#include "store/source/source_order.h"

#include "base/hash.h"
#include "base/sizes.h"
#include "store/source/source_piece.h"

/* Without an index, a chunk is compared with this many positions before it. */
#define NEARBY_POSITIONS 10000
/* The database selects the streams of a chunk only up to this many positions,
 * because it may compare each pair of rows. */
#define NARROW_POSITIONS 32

#define MAP_KEY(number) ((struct text){(const char *)&(number), sizeof(number)})

/* The columns that a lookup reads after the two positions. */
static const enum source_role roles[] = {SOURCE_SEQUENCE, SOURCE_STREAM,
                                         SOURCE_TENANT,   SOURCE_AGGREGATE_TYPE,
                                         SOURCE_ARCHIVED, SOURCE_SKIPPED};

#define ROLES (sizeof(roles) / sizeof(roles[0]))

/* A stream's rows from this sequence and up to this position were checked. */
struct source_checked {
    int64_t sequence, position;
};

/* A stream, as far as the rows near the chunk show it. */
struct nearby {
    int64_t highest; /* sequence */
    bool descends;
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
    /* Among the events with the current sequence: their number, and the
     * position of one that follows a later event, or 0. */
    int64_t events, overtaken;

    struct nearby *nearby; /* by index of the entry; NULL with an index */
};

bool source_order_applies(const struct source_table *table)
{
    for (size_t i = 0; i < table->nparts; i++) {
        const struct source_part *part = &table->parts[i];

        if (part->content[part->stream] == NULL ||
            part->content[SOURCE_SEQUENCE] == NULL)
            return false;
    }
    return table->marks == NULL;
}

static bool is_comparable(const struct source_table *table)
{
    for (size_t i = 0; i < table->nparts; i++) {
        const struct source_part *part = &table->parts[i];

        if (part->plain_text[SOURCE_SEQUENCE] ||
            part->unbounded[SOURCE_SEQUENCE])
            return false;
    }
    return true;
}

bool source_order_is_indexed(const struct source_table *table)
{
    for (size_t i = 0; i < table->nparts; i++) {
        const struct source_part *part = &table->parts[i];

        if (!part->leads[part->stream] && !part->leads[SOURCE_TENANT])
            return false;
    }
    return is_comparable(table);
}

/* A key alone may combine several streams, or parts of them. */
static bool knows_streams(const struct source_table *table)
{
    for (size_t i = 0; i < table->nparts; i++)
        if (!table->parts[i].stream_declared)
            return false;
    return true;
}

struct source_turn source_order_turn(const struct source_row *row,
                                     enum source_role stream)
{
    struct source_turn turn = {.sequence = -1};

    if (row->cells[stream].data != NULL)
        (void)source_reader_integer(row->cells[SOURCE_SEQUENCE],
                                    &turn.sequence);
    turn.stream = hash_fnv1a64(row->cells[stream]) +
                  3 * hash_fnv1a64(row->cells[SOURCE_TENANT]) +
                  5 * hash_fnv1a64(row->cells[SOURCE_AGGREGATE_TYPE]);
    return turn;
}

/* A sequence that repeats proves nothing: the stream may have started again. */
static void end_sequence(struct lookup *l)
{
    struct source_memory *m = &l->table->memory;
    bool added;

    if (l->overtaken > 0 && l->events == 1 && knows_streams(l->table)) {
        int64_t *key = arena_alloc(&m->arena, sizeof(*key));

        *key = l->overtaken;
        (void)map_put(&m->disorder, MAP_KEY(*key), l->lowest_later, &added);
    } else if (l->overtaken > 0) {
        l->chunk->doubts.at[SOURCE_DOUBT_ORDER] = l->overtaken;
        m->doubts_order = true;
    }
    l->events = l->overtaken = 0;
    l->lowest_later = l->lowest;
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
    end_sequence(l);
    turn = &l->first->turn;
    /* Stores count from 0 or from 1. */
    if (l->sequence == turn->sequence && turn->sequence > 1)
        l->chunk->doubts.at[SOURCE_DOUBT_GAP] = l->first->message.position;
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

/* Returns the index of the first unchecked entry of the row's stream, or
 * MAP_ABSENT. A query also finds other tenants' streams, and keys in another
 * case. */
static int64_t parse_row(const struct lookup *l, const struct text *cells,
                         struct source_row *row, struct source_turn *turn)
{
    *row = (struct source_row){.position = 0};
    (void)source_reader_integer(cells[0], &row->position);
    for (size_t i = 0; i < ROLES; i++)
        row->cells[roles[i]] = cells[1 + i];
    *turn = source_order_turn(row, SOURCE_STREAM);
    return turn->sequence < 0 || row->position < 1
               ? MAP_ABSENT
               : map_get(&l->firsts, MAP_KEY(turn->stream));
}

static enum status take_row(void *arg, const struct text *cells,
                            struct diag *diag)
{
    struct lookup *l = arg;
    struct source_row row;
    struct source_turn turn;
    const int64_t index = parse_row(l, cells + 1, &row, &turn);
    int64_t asked = 0;

    (void)diag;
    (void)source_reader_integer(cells[0], &asked);
    if (index == MAP_ABSENT ||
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
        end_sequence(l);
    if (turn.sequence < l->sequence - 1 && l->position <= l->upto)
        l->chunk->doubts.at[SOURCE_DOUBT_GAP] = l->position;
    /* An archived stream may be written again from its first sequence. */
    if (source_row_is_event(l->table->declared, &row)) {
        l->events++;
        if (row.position > l->lowest_later)
            l->overtaken = row.position;
        if (row.position < l->lowest)
            l->lowest = row.position;
    }
    if (row.position > l->highest)
        l->highest = row.position;
    l->sequence = turn.sequence;
    l->position = row.position;
    return STATUS_OK;
}

/* Appends the columns that parse_row expects. */
static void add_columns(struct source_table *table, const struct source_part *t)
{
    buffer_append_string(&table->sql, t->content[SOURCE_POSITION]);
    for (size_t i = 0; i < ROLES; i++) {
        const enum source_role role = roles[i] == SOURCE_STREAM ? t->stream
                                                                : roles[i];

        buffer_append_string(&table->sql, ", ");
        if (role == SOURCE_SEQUENCE)
            buffer_printf(&table->sql, "t.%s", t->quoted[role]);
        else if (t->content[role] != NULL)
            source_piece_select(table, t, role);
        else
            buffer_append_string(&table->sql, "''");
    }
}

/* Joins on the stored columns, because a cast to text cannot use the index. */
static void add_branch(struct source_table *table, const struct source_part *a,
                       const struct source_part *t, size_t first, size_t count)
{
    struct buffer *sql = &table->sql;

    buffer_printf(sql, "SELECT a.%s, ", a->quoted[SOURCE_POSITION]);
    add_columns(table, t);
    buffer_printf(sql, " FROM %s a JOIN %s t ON t.%s = a.%s", a->name, t->name,
                  t->quoted[t->stream], a->quoted[a->stream]);
    if (!t->leads[t->stream] && t->leads[SOURCE_TENANT] &&
        a->quoted[SOURCE_TENANT] != NULL)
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

static enum status take_nearby(void *arg, const struct text *cells,
                               struct diag *diag)
{
    struct lookup *l = arg;
    struct source_row row;
    struct source_turn turn;
    const int64_t index = parse_row(l, cells, &row, &turn);

    (void)diag;
    if (index == MAP_ABSENT || !source_row_is_event(l->table->declared, &row))
        return STATUS_OK;
    if (turn.sequence >= l->nearby[index].highest)
        l->nearby[index].highest = turn.sequence;
    else if (row.position >= l->chunk->entries[0].message.position)
        l->nearby[index].descends = true;
    return STATUS_OK;
}

/* Without an index, a lookup scans the whole table. This query needs only the
 * index on the position, and finds the few streams that are worth a lookup. */
static enum status read_nearby(struct lookup *l, size_t part,
                               struct arena *arena, struct diag *diag)
{
    struct source_table *table = l->table;
    const struct source_part *a = &table->parts[part];
    const int64_t first = l->chunk->entries[0].message.position;
    struct db_value *params = arena_alloc(arena,
                                          4 * table->nparts * sizeof(*params));
    size_t n = 0;

    l->nearby = arena_alloc_zero(arena, l->chunk->count * sizeof(*l->nearby));
    buffer_clear(&table->sql);
    for (size_t i = 0; i < table->nparts; i++) {
        const struct source_part *t = &table->parts[i];

        buffer_append_string(&table->sql,
                             i > 0 ? " UNION ALL SELECT " : "SELECT ");
        add_columns(table, t);
        buffer_printf(&table->sql,
                      " FROM %s t WHERE t.%s BETWEEN ?%zu AND ?%zu", t->name,
                      t->quoted[SOURCE_POSITION], n + 1, n + 2);
        params[n++] = db_integer(first - NEARBY_POSITIONS);
        params[n++] = db_integer(l->chunk->through);
        if (l->chunk->through - first >= NARROW_POSITIONS)
            continue;
        buffer_printf(&table->sql,
                      " AND t.%s IN (SELECT a.%s FROM %s a WHERE a.%s BETWEEN "
                      "?%zu AND ?%zu)",
                      t->quoted[t->stream], a->quoted[a->stream], a->name,
                      a->quoted[SOURCE_POSITION], n + 1, n + 2);
        params[n++] = db_integer(first);
        params[n++] = db_integer(l->chunk->through);
    }
    buffer_append_string(&table->sql, " ORDER BY 1");
    return source_table_run(table, params, n, take_nearby, l, diag);
}

static enum status look_up_part(struct lookup *l, size_t part,
                                struct diag *diag)
{
    int64_t positions[SIZE_DEFAULT(SOURCE_STREAMS_PER_QUERY)];
    size_t count = 0;
    struct arena arena = ARENA_EMPTY;
    enum status status = source_order_is_indexed(l->table)
                             ? STATUS_OK
                             : read_nearby(l, part, &arena, diag);

    for (size_t i = 0; status == STATUS_OK && i < l->chunk->count; i++) {
        const struct source_entry *entry = &l->chunk->entries[i];

        if (entry->turn.part == part &&
            (l->nearby == NULL || l->nearby[i].descends) &&
            map_get(&l->firsts, MAP_KEY(entry->turn.stream)) == (int64_t)i)
            positions[count++] = entry->message.position;
        if (count == SIZE(SOURCE_STREAMS_PER_QUERY) ||
            (count > 0 && i + 1 == l->chunk->count)) {
            status = look_up(l, part, positions, count, diag);
            count = 0;
        }
    }
    arena_free(&arena);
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
                               const struct source_request *request,
                               struct source_chunk *chunk, struct diag *diag)
{
    struct source_memory *m = &table->memory;
    struct lookup l = {
        .table = table, .chunk = chunk, .upto = request->range.upto};
    enum status status = STATUS_OK;

    if (!source_order_applies(table) || !is_comparable(table) ||
        m->incomparable)
        return STATUS_OK;
    /* A rebuild must see rows that were corrected since their lookup. */
    if (request->range.after <= 0 || request->rechecks ||
        m->streams.count + m->disorder.count > SIZE(SOURCE_ORDER_ENTRIES))
        source_table_forget(table);
    /* Further lookups could only repeat the warning, and a key that combines
     * many streams makes them slow. */
    if (m->doubts_order && !knows_streams(table))
        return STATUS_OK;
    find_firsts(&l);
    for (size_t i = 0;
         status == STATUS_OK && l.firsts.count > 0 && i < table->nparts; i++)
        status = look_up_part(&l, i, diag);
    map_free(&l.firsts);
    /* A column that cannot be compared has no index either, which the
     * inspection reports. */
    if (status == STATUS_PERMANENT && !source_order_is_indexed(table)) {
        m->incomparable = true;
        return STATUS_OK;
    }
    for (size_t i = 0; m->disorder.count > 0 && i < chunk->count; i++) {
        struct source_entry *entry = &chunk->entries[i];
        const int64_t later = map_get(&m->disorder,
                                      MAP_KEY(entry->message.position));

        if (entry->is_event && later != MAP_ABSENT)
            add_flaw(chunk, entry, later);
    }
    return status;
}
