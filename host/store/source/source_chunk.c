#include "store/source/source_chunk.h"

#include "base/memory.h"
#include "base/sizes.h"
#include "store/source/source_order.h"
#include "store/source/source_piece.h"

#include <stdlib.h>

/* A list with more types than this is not sent to the database. */
#define TYPES_MAX 200

struct reading {
    const struct source_declaration *declared;
    const struct source_request *request;
    const struct source_part *part;
    size_t part_index;
    struct source_chunk *chunk;
    int partitions;
    bool keeps_rows;  /* for `map`, or until their values are complete */
    bool unfiltered;  /* the database must return every row */
    int64_t scan_end; /* where a filtered query had to stop, or 0 */
    /* Progress in the table that is being read. */
    size_t rows, bytes;
    int64_t last;
};

static struct source_entry *add_entry(struct source_chunk *chunk,
                                      int64_t position)
{
    if (chunk->count == chunk->capacity) {
        chunk->capacity = chunk->capacity > 0 ? 2 * chunk->capacity : 64;
        chunk->entries = mem_grow(chunk->entries, chunk->capacity,
                                  sizeof(*chunk->entries));
    }
    chunk->entries[chunk->count] = (struct source_entry){
        .message.position = position};
    return &chunk->entries[chunk->count++];
}

static enum status refuse_duplicate(int64_t position, struct diag *diag)
{
    return diag_set(diag, STATUS_CONFIG,
                    "several rows have the position %lld; columns.position "
                    "must name a column that is unique in the whole source",
                    (long long)position);
}

static bool is_selected(const struct reading *r, enum source_role role)
{
    return r->part->content[role] != NULL &&
           (!r->request->counting || r->declared->maps ||
            (role != SOURCE_PAYLOAD && role != SOURCE_METADATA &&
             role != SOURCE_BINARY_PAYLOAD));
}

/* Copies the cells with one allocation, and returns their size. */
static size_t copy_cells(const struct reading *r, const struct text *cells,
                         struct source_row *row)
{
    size_t size = 0;
    char *at;

    for (enum source_role role = 0; role < SOURCE_ROLES; role++) {
        if (is_selected(r, role))
            row->cells[role] = *cells++;
        size += row->cells[role].len;
    }
    at = arena_alloc(&r->chunk->arena, size + 1);
    for (int role = 0; role < SOURCE_ROLES; role++) {
        struct text *cell = &row->cells[role];

        if (cell->data == NULL)
            continue;
        cell->data = memcpy(at, cell->data, cell->len);
        at += cell->len;
    }
    return size;
}

/* The query returns one row more than the limit. That row shows whether rows
 * remain, and whether the last position is unique. */
static enum status take_row(void *arg, const struct text *cells,
                            struct diag *diag)
{
    struct reading *r = arg;
    struct source_chunk *chunk = r->chunk;
    const struct event_range *range = &r->request->range;
    struct source_row row = {
        .payload_checked = r->part->checked_json[SOURCE_PAYLOAD],
        .metadata_checked = r->part->checked_json[SOURCE_METADATA],
    };
    struct source_entry *entry;
    enum status status = source_table_position(cells[0], &row.position, diag);

    if (status != STATUS_OK)
        return status;
    if (row.position == r->last)
        return refuse_duplicate(row.position, diag);
    if (row.position < r->last)
        return diag_set(diag, STATUS_CONFIG,
                        "positions do not sort as numbers; columns.position "
                        "must name a column of integers");
    if (r->rows == range->limit || r->bytes > range->byte_limit) {
        chunk->through = r->last;
        return STATUS_STOPPED;
    }
    r->rows++;
    r->last = row.position;
    r->bytes += copy_cells(r, cells, &row);
    if (!is_selected(r, SOURCE_PAYLOAD))
        row.cells[SOURCE_PAYLOAD] = TEXT_LITERAL("{}");
    if (row.cells[SOURCE_BINARY_PAYLOAD].data != NULL) {
        row.cells[SOURCE_PAYLOAD] = row.cells[SOURCE_BINARY_PAYLOAD];
        row.payload_checked = false;
    }
    entry = add_entry(chunk, row.position);
    entry->turn = source_order_turn(&row, r->part->stream);
    entry->turn.part = r->part_index;
    entry->is_event = source_row_is_event(r->declared, &row);
    if (entry->is_event && r->keeps_rows)
        entry->row = memcpy(arena_alloc(&chunk->arena, sizeof(row)), &row,
                            sizeof(row));
    else if (entry->is_event)
        source_row_message(r->declared, &row, r->partitions, &chunk->arena,
                           &entry->message);
    return STATUS_OK;
}

/* Appends the filter conditions that the database can test. The database cannot
 * filter if `map` may change the values. */
static size_t add_filter(const struct reading *r, struct buffer *sql,
                         struct db_value *params, size_t count)
{
    const struct source_request *q = r->request;
    const char *const *content = r->part->content;

    if (r->declared->maps || r->unfiltered)
        return count;
    if (q->key.data != NULL && content[SOURCE_KEY] != NULL &&
        content[SOURCE_TENANT] == NULL && r->part->plain_text[SOURCE_KEY]) {
        params[count++] = db_text_value(q->key);
        buffer_printf(sql, " AND %s = ?%zu", content[SOURCE_KEY], count);
    }
    if (q->ntypes == 0 || q->ntypes > TYPES_MAX ||
        !r->part->plain_text[SOURCE_TYPE])
        return count;
    buffer_printf(sql, " AND (%s IS NULL OR %s IN (''", content[SOURCE_TYPE],
                  content[SOURCE_TYPE]);
    for (size_t i = 0; i < q->ntypes; i++) {
        params[count++] = db_text_value(q->types[i]);
        buffer_printf(sql, ", ?%zu", count);
    }
    buffer_append_string(sql, "))");
    return count;
}

/* Rounds up to a power of two, so that few statements are prepared. */
static size_t rounded(size_t limit)
{
    size_t power = 1;

    while (power < limit)
        power *= 2;
    return power;
}

static enum status take_total(void *arg, const struct text *cells,
                              struct diag *diag)
{
    struct source_chunk *chunk = arg;
    int64_t count = 0;

    (void)diag;
    (void)source_reader_integer(cells[0], &count);
    chunk->total += count;
    return STATUS_OK;
}

/* Makes table->sql the subquery of a new query. */
static void select_from_query(struct source_table *table, const char *columns)
{
    struct buffer rows = table->sql;

    table->sql = BUFFER_EMPTY;
    buffer_printf(&table->sql, "SELECT %s FROM (%s) c", columns, rows.data);
    buffer_free(&rows);
}

static enum status count_part(struct source_table *table, struct reading *r,
                              struct diag *diag)
{
    const char *position = r->part->content[SOURCE_POSITION];
    const struct event_range *range = &r->request->range;
    const size_t limit = rounded(range->limit);
    struct db_value params[TYPES_MAX + 3] = {db_integer(range->after),
                                             db_integer(range->upto)};
    size_t count;

    source_table_select(table, limit);
    buffer_printf(&table->sql, "%s FROM %s t WHERE %s > ?1 AND %s <= ?2",
                  position, r->part->name, position, position);
    count = add_filter(r, &table->sql, params, 2);
    if (count == 2 && r->request->ntypes > 0) {
        r->chunk->through = range->after;
        return STATUS_OK;
    }
    source_table_order(table, r->part, limit);
    select_from_query(table, "COUNT(*)");
    return source_table_run(table, params, count, take_total, r->chunk, diag);
}

/* Completes the values of the rows from index `first`, up to the byte limit. */
static enum status complete_rows(struct source_table *table,
                                 const struct reading *r, size_t first,
                                 struct diag *diag)
{
    struct source_chunk *chunk = r->chunk;
    size_t bytes = 0;
    enum status status = STATUS_OK;

    for (size_t i = first; status == STATUS_OK && i < chunk->count; i++) {
        struct source_entry *entry = &chunk->entries[i];

        if (!entry->is_event)
            continue;
        status = source_piece_complete(table, r->part, entry->row,
                                       &chunk->arena, &bytes, diag);
        if (!r->declared->maps) {
            source_row_message(r->declared, entry->row, r->partitions,
                               &chunk->arena, &entry->message);
            entry->row = NULL;
        }
        if (bytes > r->request->range.byte_limit && i + 1 < chunk->count) {
            chunk->through = entry->message.position;
            chunk->count = i + 1;
        }
    }
    return status;
}

/* Ends the chunk where a table may have SOURCE_SCAN_ROWS rows since its start.
 */
static void limit_scan(const struct source_table *table, struct reading *r)
{
    const int64_t after = r->request->range.after;
    int64_t end;

    if (r->chunk->through - after <= SIZE(SOURCE_SCAN_ROWS))
        return;
    end = after + SIZE(SOURCE_SCAN_ROWS);
    if (after >= table->scan_after && table->scan_upto > end)
        end = table->scan_upto;
    if (end < r->chunk->through)
        r->chunk->through = r->scan_end = end;
}

static enum status take_scan_end(void *arg, const struct text *cells,
                                 struct diag *diag)
{
    int64_t *end = arg, count = 0;

    (void)source_reader_integer(cells[0], &count);
    return count == SIZE(SOURCE_SCAN_ROWS)
               ? source_table_position(cells[1], end, diag)
               : STATUS_OK;
}

/* Measures the next scan in rows, because positions can be far apart. It runs
 * only after a scan that did not fill its chunk. */
static enum status plan_scan(struct source_table *table, int64_t after,
                             int64_t upto, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < table->nparts; i++) {
        const struct source_part *part = &table->parts[i];
        const char *position = part->content[SOURCE_POSITION];
        const struct db_value params[] = {db_integer(after), db_integer(upto)};

        source_table_select(table, SIZE(SOURCE_SCAN_ROWS));
        buffer_printf(&table->sql,
                      "%s AS p FROM %s t WHERE %s > ?1 AND %s <= ?2", position,
                      part->name, position, position);
        source_table_order(table, part, SIZE(SOURCE_SCAN_ROWS));
        select_from_query(table, "COUNT(*), MAX(p)");
        status = source_table_run(table, params, 2, take_scan_end, &upto, diag);
    }
    if (status == STATUS_OK) {
        table->scan_after = after;
        table->scan_upto = upto;
    }
    return status;
}

static enum status read_part(struct source_table *table, struct reading *r,
                             struct diag *diag)
{
    const char *position = r->part->content[SOURCE_POSITION];
    const struct event_range *range = &r->request->range;
    const size_t limit = rounded(range->limit) + 1;
    struct source_chunk *chunk = r->chunk;
    const size_t first = chunk->count;
    struct db_value params[TYPES_MAX + 3];
    size_t count;
    enum status status;

    source_table_select(table, limit);
    buffer_append_string(&table->sql, position);
    for (enum source_role role = SOURCE_POSITION + 1; role < SOURCE_ROLES;
         role++)
        if (is_selected(r, role)) {
            buffer_append_string(&table->sql, ", ");
            source_piece_select(table, r->part, role);
        }
    buffer_printf(&table->sql, " FROM %s t WHERE %s > ?1 AND %s <= ?2",
                  r->part->name, position, position);
    count = add_filter(r, &table->sql, params, 2);
    source_table_order(table, r->part, limit);
    if (count > 2 && r->part->indexed)
        limit_scan(table, r);
    params[0] = db_integer(range->after);
    params[1] = db_integer(chunk->through);
    r->rows = r->bytes = 0;
    r->last = range->after;
    status = source_table_run(table, params, count, take_row, r, diag);
    if (status != STATUS_OK && status != STATUS_STOPPED)
        return status;
    return table->reader.short_values ? complete_rows(table, r, first, diag)
                                      : STATUS_OK;
}

static int by_position(const void *a, const void *b)
{
    int64_t x = ((const struct source_entry *)a)->message.position;
    int64_t y = ((const struct source_entry *)b)->message.position;

    return (x > y) - (x < y);
}

/* Merges the rows of several tables, up to the lowest position that any of them
 * reached. */
static enum status merge(struct source_chunk *chunk, struct diag *diag)
{
    const struct source_entry *entries = chunk->entries;

    qsort(chunk->entries, chunk->count, sizeof(*entries), by_position);
    for (size_t i = 0; i < chunk->count; i++) {
        if (entries[i].message.position > chunk->through)
            chunk->count = i;
        else if (i > 0 && by_position(&entries[i - 1], &entries[i]) == 0)
            return refuse_duplicate(entries[i].message.position, diag);
    }
    return STATUS_OK;
}

/* Without a snapshot, a row that moves to another table can be missed. One
 * statement therefore counts the rows of all tables again. */
static enum status check_whole(struct source_table *table, int64_t after,
                               struct source_chunk *chunk, struct diag *diag)
{
    struct db_value *params = arena_alloc(&chunk->arena,
                                          2 * table->nparts * sizeof(*params));
    enum status status;

    buffer_clear(&table->sql);
    for (size_t i = 0; i < table->nparts; i++) {
        const char *position = table->parts[i].content[SOURCE_POSITION];

        buffer_printf(&table->sql,
                      "%sSELECT COUNT(*) FROM %s t WHERE %s > ?%zu AND %s <= "
                      "?%zu",
                      i > 0 ? " UNION ALL " : "", table->parts[i].name,
                      position, 2 * i + 1, position, 2 * i + 2);
        params[2 * i] = db_integer(after);
        params[2 * i + 1] = db_integer(chunk->through);
    }
    status = source_table_run(table, params, 2 * table->nparts, take_total,
                              chunk, diag);
    if (status != STATUS_OK || (size_t)chunk->total == chunk->count)
        return status;
    return diag_set(diag, STATUS_CONFLICT,
                    "its tables changed while they were being read");
}

enum status source_chunk_read(struct source_table *table,
                              const struct source_request *request,
                              int partitions, struct source_chunk *chunk,
                              struct diag *diag)
{
    struct reading r = {.declared = table->declared,
                        .request = request,
                        .chunk = chunk,
                        .partitions = partitions,
                        .keeps_rows = table->declared->maps ||
                                      table->reader.short_values};
    const bool recounts = source_table_may_tear(table) && !request->totals;
    enum status status = source_table_begin(table, diag);

    chunk->through = request->range.upto;
    chunk->shows_gaps = request->gaps_from > 0 &&
                        (request->gaps_from == 1 ||
                         request->range.after >= request->gaps_from - 1);
    if (!chunk->shows_gaps && request->gaps_from > 0 &&
        request->gaps_from <= chunk->through)
        chunk->through = request->gaps_from - 1;
    r.unfiltered = recounts || chunk->shows_gaps;
    for (size_t i = 0; status == STATUS_OK && i < table->nparts; i++) {
        r.part = &table->parts[i];
        r.part_index = i;
        status = request->totals ? count_part(table, &r, diag)
                                 : read_part(table, &r, diag);
    }
    if (status == STATUS_OK && table->nparts > 1 && chunk->count > 0)
        status = merge(chunk, diag);
    if (status == STATUS_OK && recounts)
        status = check_whole(table, request->range.after, chunk, diag);
    if (status == STATUS_OK && !request->counting && !request->any_order)
        status = source_order_check(table, request, chunk, diag);
    if (status == STATUS_OK && r.scan_end > 0 && r.scan_end == chunk->through)
        status = plan_scan(table, chunk->through, request->range.upto, diag);
    source_table_end(table);
    return status;
}

static enum status take_position(void *arg, const struct text *cells,
                                 struct diag *diag)
{
    int64_t position = 0;
    enum status status = source_table_position(cells[0], &position, diag);

    (void)add_entry(arg, position);
    return status;
}

/* Pads the list with position 0, which no row has, so that few statements are
 * prepared. */
static enum status probe_part(struct source_table *table,
                              const struct source_part *part,
                              const struct source_request *request, size_t from,
                              struct source_chunk *chunk, struct diag *diag)
{
    struct db_value params[2 * SIZE_DEFAULT(SOURCE_HOLES_PER_QUERY)];
    size_t count = rounded(request->nholes - from);

    count = count < SIZE(SOURCE_HOLES_PER_QUERY) ? count
                                                 : SIZE(SOURCE_HOLES_PER_QUERY);
    buffer_clear(&table->sql);
    buffer_printf(&table->sql, "SELECT %s", part->content[SOURCE_POSITION]);
    source_table_ranges(table, part, count);
    for (size_t i = 0; i < count; i++) {
        const bool used = from + i < request->nholes;

        params[2 * i] = db_integer(used ? request->holes[from + i].first : 0);
        params[2 * i + 1] = db_integer(used ? request->holes[from + i].last
                                            : 0);
    }
    return source_table_run(table, params, 2 * count, take_position, chunk,
                            diag);
}

struct sweep {
    const struct event_hole *holes;
    size_t left; /* the other holes end before the current row */
    struct source_chunk *chunk;
};

static enum status take_if_in_hole(void *arg, const struct text *cells,
                                   struct diag *diag)
{
    struct sweep *s = arg;
    int64_t position = 0;
    enum status status = source_table_position(cells[0], &position, diag);

    while (s->left > 0 && s->holes[s->left - 1].last < position)
        s->left--;
    if (s->left > 0 && s->holes[s->left - 1].first <= position)
        (void)add_entry(s->chunk, position);
    return status;
}

/* Searches all holes with one query, because each query scans a table that has
 * no index. */
static enum status sweep_part(struct source_table *table,
                              const struct source_part *part,
                              const struct source_request *request,
                              struct source_chunk *chunk, struct diag *diag)
{
    const char *position = part->content[SOURCE_POSITION];
    struct sweep s = {request->holes, request->nholes, chunk};
    const struct db_value first = db_integer(s.holes[s.left - 1].first);

    buffer_clear(&table->sql);
    buffer_printf(&table->sql, "SELECT %s FROM %s t WHERE %s >= ?1 ORDER BY 1",
                  position, part->name, position);
    return source_table_run(table, &first, 1, take_if_in_hole, &s, diag);
}

enum status source_chunk_probe(struct source_table *table,
                               const struct source_request *request,
                               struct source_chunk *chunk, struct diag *diag)
{
    enum status status = source_table_begin(table, diag);

    for (size_t i = 0; status == STATUS_OK && i < table->nparts; i++) {
        const struct source_part *part = &table->parts[i];

        if (!part->indexed && request->nholes > SIZE(SOURCE_HOLES_PER_QUERY)) {
            status = sweep_part(table, part, request, chunk, diag);
            continue;
        }
        for (size_t from = 0; status == STATUS_OK && from < request->nholes;
             from += SIZE(SOURCE_HOLES_PER_QUERY))
            status = probe_part(table, part, request, from, chunk, diag);
    }
    source_table_end(table);
    if (chunk->count > 0)
        qsort(chunk->entries, chunk->count, sizeof(*chunk->entries),
              by_position);
    return status;
}

void source_chunk_free(struct source_chunk *chunk)
{
    arena_free(&chunk->arena);
    mem_free(chunk->entries);
    *chunk = (struct source_chunk){.count = 0};
}
