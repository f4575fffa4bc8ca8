#include "store/source/source_mark.h"

#include "base/clock.h"
#include "store/source/source_holders.h"
#include "store/source/source_siblings.h"
#include "store/topic/events/archived_streams.h"

#include <stdio.h>

/* The most positions that one poll examines for gaps. */
#define SCAN_POSITIONS 50000

static int64_t higher(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

/* --- queries -------------------------------------------------------------- */

struct bounds {
    int64_t lowest, highest;
    bool found;
};

/* Widens the bounds to include the row's first value. */
static enum status take_bound(void *arg, const struct text *cells,
                              struct diag *diag)
{
    struct bounds *bounds = arg;
    int64_t value = 0;
    enum status status;

    if (cells[0].data == NULL)
        return STATUS_OK;
    status = source_table_position(cells[0], &value, diag);
    if (!bounds->found || value < bounds->lowest)
        bounds->lowest = value;
    bounds->highest = higher(bounds->highest, value);
    bounds->found = true;
    return status;
}

/* PostgreSQL scans a view with a join for MIN or MAX, but not for LIMIT. */
static void add_bound(struct source_table *table,
                      const struct source_part *part, bool highest)
{
    const char *position = part->content[SOURCE_POSITION];

    if (table->reader.limit == SOURCE_LIMIT)
        buffer_printf(&table->sql,
                      "SELECT p FROM (SELECT %s AS p FROM %s t WHERE %s IS NOT "
                      "NULL ORDER BY %s%s LIMIT 1) b",
                      position, part->name, position, position,
                      highest ? " DESC" : "");
    else
        buffer_printf(&table->sql, "SELECT %s(%s) FROM %s t",
                      highest ? "MAX" : "MIN", position, part->name);
}

static enum status read_bounds(struct source_table *table,
                               struct bounds *bounds, struct diag *diag)
{
    enum status status;

    *bounds = (struct bounds){.found = false};
    buffer_clear(&table->sql);
    for (size_t i = 0; i < 2 * table->nparts; i++) {
        buffer_append_string(&table->sql, i > 0 ? " UNION ALL " : "");
        add_bound(table, &table->parts[i / 2], i % 2 == 1);
    }
    status = source_table_run(table, NULL, 0, take_bound, bounds, diag);
    if (status == STATUS_OK && bounds->found && bounds->lowest < 1)
        return diag_set(diag, STATUS_CONFIG,
                        "a row has the position %lld, but positions must start "
                        "at 1 or above; read a view that shifts them",
                        (long long)bounds->lowest);
    return status;
}

enum status source_mark_check_positions(struct source_table *table,
                                        struct diag *diag)
{
    struct bounds rows;

    return read_bounds(table, &rows, diag);
}

/* Reads one column of the topic's row in a HIGH_WATER_MARK_STORE. */
static enum status read_stored(struct source_table *table, const char *column,
                               const char *name, int64_t *value,
                               struct diag *diag)
{
    const struct db_value topic = db_string(name);
    struct bounds row = {.found = false};
    enum status status;

    buffer_clear(&table->sql);
    buffer_printf(&table->sql, "SELECT t.%s FROM %s t WHERE t.topic_name = ?1",
                  column, table->marks);
    status = source_table_run(table, &topic, 1, take_bound, &row, diag);
    *value = row.highest;
    return status;
}

/* Below the last archived position of an event store, any row may be gone. */
static enum status read_start(struct source_table *table,
                              struct source_state *s, struct diag *diag)
{
    const bool archives = source_archives_are_possible(table->declared);
    int64_t start, version = 0;
    enum status status = read_stored(
        table, "topic_start",
        archives ? ARCHIVED_STREAMS_MARK
                 : table->declared->text[SOURCE_MARKS_TOPIC],
        &start, diag);

    if (status == STATUS_OK && archives && start > 0)
        status = read_stored(table, "high_water_mark", ARCHIVED_STREAMS_MARK,
                             &version, diag);
    if (status == STATUS_OK && version != s->archives_version)
        status = source_archives_list(table, s->archives, diag);
    if (status != STATUS_OK)
        return status;
    s->mark.start = start;
    s->archives_version = version;
    return STATUS_OK;
}

static enum status read_counter(struct source_table *table, int64_t *value,
                                struct diag *diag)
{
    struct bounds row = {.found = false};
    enum status status;

    buffer_clear(&table->sql);
    buffer_printf(&table->sql, "SELECT t.val FROM %s t", table->counter);
    status = source_table_run(table, NULL, 0, take_bound, &row, diag);
    *value = row.highest;
    if (status == STATUS_OK && (!row.found || row.lowest != row.highest))
        return diag_set(diag, STATUS_CONFIG,
                        "the counter table %s must have exactly one row",
                        table->counter);
    return status;
}

/* Raises *drawn to the last position that the table's generator handed out. */
static enum status read_drawn(struct source_table *table, int64_t *drawn,
                              struct diag *diag)
{
    struct db_value param = db_string(table->parts[0].name);
    struct source_sequence sequence = {.id = 0};
    struct bounds row = {.found = false};
    enum status status = STATUS_OK;

    if (source_table_has(table, SOURCE_QUERY_SEQUENCE)) {
        status = source_holders_sequence(table, &sequence, diag);
        param = db_integer(sequence.guessed ? 0 : sequence.id);
    }
    if (status == STATUS_OK && source_table_has(table, SOURCE_QUERY_DRAWN))
        status = source_table_ask(table, SOURCE_QUERY_DRAWN, &param, 1,
                                  take_bound, &row, diag);
    /* The user may lack the catalog table, or the right to read it. */
    if (status == STATUS_PERMANENT)
        status = STATUS_OK;
    *drawn = higher(*drawn, row.highest);
    return status;
}

enum status source_mark_find_reset(struct source_table *table, bool *reset,
                                   struct diag *diag)
{
    struct bounds rows;
    int64_t drawn = 0;
    enum status status = read_bounds(table, &rows, diag);

    if (status == STATUS_OK)
        status = read_drawn(table, &drawn, diag);
    *reset = drawn > 0 && drawn < rows.highest;
    return status;
}

static enum status take_next(void *arg, const struct text *cells,
                             struct diag *diag)
{
    int64_t *through = arg, position = 0;
    enum status status = source_table_position(cells[0], &position, diag);

    if (status != STATUS_OK || position - 1 > *through)
        return status != STATUS_OK ? status : STATUS_STOPPED;
    *through = position;
    return STATUS_OK;
}

/* Moves *through over the committed rows that follow it without a gap. */
static enum status pass_rows(struct source_table *table, int64_t *through,
                             int64_t end, struct diag *diag)
{
    const struct source_part *part = &table->parts[0];
    const char *position = part->content[SOURCE_POSITION];
    const int64_t from = *through;
    enum status status = STATUS_OK;

    /* The first query is small, because a blocked mark repeats it often. */
    for (size_t limit = 50;
         status == STATUS_OK && *through < end && limit <= SCAN_POSITIONS;
         limit *= 10) {
        const int64_t after = *through;
        const struct db_value params[] = {db_integer(after), db_integer(end)};

        source_table_select(table, limit);
        buffer_printf(&table->sql, "%s FROM %s t WHERE %s > ?1 AND %s <= ?2",
                      position, part->name, position, position);
        source_table_order(table, part, limit);
        status = source_table_run(table, params, 2, take_next, through, diag);
        if (*through == after)
            break;
    }
    if (status == STATUS_OK || status == STATUS_STOPPED)
        return STATUS_OK;
    *through = from;
    return status;
}

/* --- rules ---------------------------------------------------------------- */

enum rule {
    RULE_COUNTER,
    RULE_STORED,
    RULE_ORDERED,
    RULE_HOLDERS,
    RULE_SETTLE
};

static const char *const rule_words[] = {"counter", "stored-mark", "ordered",
                                         "holders", "settle"};

static enum rule rule_of(const struct source_table *table)
{
    const struct source_declaration *d = table->declared;

    if (table->counter != NULL)
        return RULE_COUNTER;
    if (table->marks != NULL)
        return RULE_STORED;
    if (d->ordered)
        return RULE_ORDERED;
    if (d->settle_us > 0 && !d->settle_adds)
        return RULE_SETTLE;
    return table->reader.one_writer ? RULE_ORDERED : RULE_HOLDERS;
}

enum status source_mark_check(struct source_table *table, struct diag *diag)
{
    struct source_sequence sequence;

    if (rule_of(table) != RULE_HOLDERS)
        return STATUS_OK;
    if (source_table_has(table, SOURCE_QUERY_SEQUENCE))
        return source_holders_check(table, &sequence, diag);
    return diag_set(diag, STATUS_CONFIG,
                    "this database does not show which transactions hold a "
                    "position, so a row that commits late could be skipped; "
                    "set settle = \"5s\" to wait that long for each gap");
}

/* Notes the current end, and accepts the ends that are old enough. */
static void follow_time(struct source_mark *m, int64_t settle_us)
{
    const int64_t now = clock_monotonic(), end = m->state.mark.end;
    struct source_sighting *list = m->sightings;
    size_t kept = 0;

    for (size_t i = 0; i < m->nsightings; i++) {
        if (now - list[i].at >= settle_us)
            m->settled = higher(m->settled, list[i].end);
        else if (list[i].end > m->state.mark.mark)
            list[kept++] = list[i];
    }
    /* The spacing keeps the list within its size. */
    if (kept == 0 ||
        (kept < SOURCE_MARK_SIGHTINGS && end > list[kept - 1].end &&
         now - list[kept - 1].at >= settle_us / SOURCE_MARK_SIGHTINGS))
        list[kept++] = (struct source_sighting){end, now};
    m->nsightings = kept;
}

/* Advances the mark of a source whose rows can commit out of order. */
static enum status pass_gaps(struct source_mark *m, struct source_table *table,
                             struct diag *diag)
{
    const int64_t settle_us = table->declared->settle_us;
    struct source_state *s = &m->state;
    int64_t final = s->mark.end;
    enum status status = STATUS_OK;

    if (s->mark.end - s->mark.mark <= SCAN_POSITIONS)
        status = pass_rows(table, &s->mark.mark, s->mark.end, diag);
    if (status != STATUS_OK || s->mark.mark >= s->mark.end)
        return status;
    if (rule_of(table) == RULE_HOLDERS) {
        status = source_holders_follow(m, table, diag);
        final = m->released;
    }
    if (settle_us > 0) {
        follow_time(m, settle_us);
        s->settles = s->blocked[0] == '\0';
        final = m->settled < final ? m->settled : final;
    }
    if (status != STATUS_OK)
        return status;
    if (final <= s->mark.mark && s->mark.end - s->mark.mark <= SCAN_POSITIONS)
        return STATUS_OK;
    s->mark.mark = higher(s->mark.mark, final);
    return pass_rows(table, &s->mark.mark, s->mark.end, diag);
}

/* Detects deleted history by a rise of the lowest position. After a purge of
 * all rows, a gap before the next row is not a loss. */
static void follow_start(struct source_mark *m, const struct bounds *rows)
{
    struct source_state *s = &m->state;

    if (rows->found && (s->origin == 0 || rows->lowest < s->origin))
        s->origin = rows->lowest;
    if (s->origin == 0 || (m->polled && rows->lowest == m->lowest))
        return;
    if (!rows->found)
        s->mark.start = higher(s->drawn, s->mark.mark);
    else if (rows->lowest == s->origin)
        s->mark.start = 0;
    else if (!m->polled || m->lowest > 0 || rows->lowest <= s->mark.start)
        s->mark.start = rows->lowest - 1;
    m->lowest = rows->lowest;
}

/* Forgets everything about positions that the source no longer has. */
static void start_over(struct source_mark *m, struct source_table *table)
{
    source_table_forget(table);
    m->state.restored_at = clock_monotonic();
    m->state.anchor = (struct source_anchor){.position = 0};
    m->anchored = 0;
    m->state.mark.mark = m->released = m->awaited = m->settled = 0;
    m->nsightings = 0;
    m->polled = m->state.complete = false;
}

enum status source_mark_poll_start(struct source_mark *m,
                                   struct source_table *table,
                                   struct diag *diag)
{
    struct bounds rows;
    enum status status;

    if (table->marks != NULL)
        return read_start(table, &m->state, diag);
    status = read_bounds(table, &rows, diag);
    if (status == STATUS_OK)
        follow_start(m, &rows);
    return status;
}

static enum status advance(struct source_mark *m, struct source_table *table,
                           int64_t checkpoint, struct diag *diag)
{
    const enum rule rule = rule_of(table);
    struct source_state *s = &m->state;
    struct bounds rows = {.found = false};
    int64_t given = 0, drawn;
    enum status status = STATUS_OK;

    if (rule == RULE_COUNTER)
        status = read_counter(table, &given, diag);
    else if (rule == RULE_STORED)
        status = read_stored(table, "high_water_mark",
                             table->declared->text[SOURCE_MARKS_TOPIC], &given,
                             diag);
    if (status == STATUS_OK)
        status = source_siblings_check(table, s->mark.mark, given, diag);
    if (status == STATUS_OK)
        status = read_bounds(table, &rows, diag);
    drawn = higher(given, rows.highest);
    /* The newest rows may have been deleted, which is not a restore. */
    if (status == STATUS_OK &&
        drawn < higher(higher(checkpoint, s->mark.mark), s->origin))
        status = read_drawn(table, &drawn, diag);
    if (status == STATUS_OK && table->marks != NULL)
        status = read_start(table, s, diag);
    if (status != STATUS_OK)
        return status;

    if (drawn < s->mark.mark)
        start_over(m, table);
    s->drawn = drawn;
    s->rule = rule_words[rule];
    s->indexed = table->indexed;
    s->blocked[0] = '\0';
    s->settles = false;
    s->mark.mark = higher(s->mark.mark,
                          rule == RULE_ORDERED ? rows.highest : given);
    s->mark.end = higher(rows.highest, s->mark.mark);
    if (table->marks == NULL)
        follow_start(m, &rows);
    if (!m->polled)
        m->first_end = s->mark.end;
    m->polled = true;
    if (rule >= RULE_HOLDERS && s->mark.mark < s->mark.end)
        status = pass_gaps(m, table, diag);
    if (rule == RULE_STORED)
        (void)snprintf(s->blocked, sizeof(s->blocked),
                       "the source's own host has not advanced the mark in "
                       "%.100s yet; rows after it wait until that host runs",
                       table->marks);
    if (s->mark.mark >= s->mark.end) {
        s->blocked[0] = '\0';
        s->settles = false;
    }
    s->complete |= s->mark.mark >= m->first_end || rule < RULE_HOLDERS;
    return status;
}

enum status source_mark_poll(struct source_mark *m, struct source_table *table,
                             int64_t checkpoint, struct diag *diag)
{
    struct source_state *s = &m->state;

    /* The second round has no anchor to contradict, so it is the last. */
    for (;;) {
        bool same = true;
        enum status status = advance(m, table, checkpoint, diag);

        if (status == STATUS_OK && s->mark.mark != m->anchored)
            status = source_anchor_move(&s->anchor, table, s->mark.mark, &same,
                                        diag);
        if (status == STATUS_OK)
            m->anchored = s->mark.mark;
        if (same)
            return status;
        start_over(m, table);
    }
}

void source_mark_free(struct source_mark *mark)
{
    buffer_free(&mark->holders);
}
