#include "store/source/source_survey.h"

#include "base/clock.h"
#include "base/sizes.h"
#include "driver/db/catalog.h"
#include "driver/db/url.h"
#include "sql_statements.h"
#include "store/source/source_chunk.h"
#include "store/source/source_siblings.h"

#define LOCK_WAIT_US (5 * CLOCK_SECOND)

enum status source_survey_columns(const char *url, source_row_fn fn, void *arg,
                                  struct diag *diag)
{
    const struct db_options options = {
        .url = url,
        .busy_timeout = LOCK_WAIT_US,
        .read_only = true,
        .foreign = true,
        .no_prepare = true,
    };
    struct source_place place = {.url = url};
    struct source_reader reader = {.ops = NULL};
    enum status status;

    if (db_url_dialect(url) == NULL)
        return STATUS_OK;
    status = db_open(&options, &place.db, diag);
    if (status != STATUS_OK)
        return status;
    status = source_reader_open(&place, &reader, diag);
    if (status == STATUS_OK)
        status = reader.ops->query(
            reader.self, catalog_raw(db_dialect(place.db), SQL_SCHEMA_COLUMNS),
            NULL, 0, fn, arg, diag);
    source_reader_close(&reader);
    db_close(place.db);
    return status;
}

static enum status take_end(void *arg, const struct text *cells,
                            struct diag *diag)
{
    int64_t *end = arg, position = 0;
    enum status status = cells[0].data != NULL
                             ? source_table_position(cells[0], &position, diag)
                             : STATUS_OK;

    if (position > *end)
        *end = position;
    return status;
}

static enum status find_end(struct source_table *table, int64_t *end,
                            struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < table->nparts; i++) {
        buffer_clear(&table->sql);
        buffer_printf(&table->sql, "SELECT max(%s) FROM %s t",
                      table->parts[i].content[SOURCE_POSITION],
                      table->parts[i].name);
        status = source_table_run(table, NULL, 0, take_end, end, diag);
    }
    return status;
}

enum status source_survey_omitted(struct source_table *table,
                                  struct buffer *name, struct diag *diag)
{
    int64_t end = 0;
    enum status status;

    if (table->marks == NULL)
        return STATUS_OK;
    status = find_end(table, &end, diag);
    /* Search beyond the known end, because the omitted table may hold only the
     * newest events. */
    return status == STATUS_OK ? source_siblings_find(
                                     table, end + (end < INT64_MAX), name, diag)
                               : status;
}

enum status source_survey_events(struct source_table *table, int64_t positions,
                                 void (*fn)(void *arg,
                                            const struct message *message),
                                 void *arg, struct diag *diag)
{
    struct source_request request = {
        .range = {.limit = SIZE(SURVEY_CHUNK_ROWS),
                  .byte_limit = SIZE(SURVEY_CHUNK_BYTES)}};
    struct event_range *range = &request.range;
    enum status status = find_end(table, &range->upto, diag);

    range->after = range->upto > positions ? range->upto - positions : 0;
    while (status == STATUS_OK && range->after < range->upto) {
        struct source_chunk chunk = {.arena = ARENA_EMPTY};

        status = source_chunk_read(table, &request, 1, &chunk, diag);
        for (size_t i = 0; status == STATUS_OK && i < chunk.count; i++)
            if (chunk.entries[i].is_event)
                fn(arg, &chunk.entries[i].message);
        range->after = chunk.through;
        source_chunk_free(&chunk);
    }
    return status;
}
