#include "source/source_inspect.h"

#include "source/source_holders.h"
#include "source/source_order.h"

#include <stdio.h>

/* Positions that restart for each tenant repeat among the first rows. */
#define FIRST_ROWS 1000

#define PER_TENANT                                                             \
    ", so rows would be skipped; a source needs one series of positions, so "  \
    "declare a source for each tenant, on its partition or on a view"

struct inspection {
    struct source_table *table;
    const struct source_part *part;
    int64_t last; /* position */
};

static enum status take_obstacle(void *arg, const struct text *cells,
                                 struct diag *diag)
{
    const struct inspection *in = arg;
    char sequence[100];

    if (text_equal(cells[0], TEXT_LITERAL("1")) &&
        in->table->declared->text[SOURCE_ROW_SECURITY] == NULL)
        return diag_set(
            diag, STATUS_CONFIG,
            "row security can hide rows of %s from this user, and "
            "they would be skipped for good; give the user "
            "BYPASSRLS or a policy USING (true), or set row_security = "
            "\"intended\" in the source if only the visible rows are wanted",
            in->part->name);
    if (cells[1].data == NULL || in->part->content[SOURCE_TENANT] == NULL)
        return STATUS_OK;
    text_clean(cells[1], sequence, sizeof(sequence));
    return diag_set(diag, STATUS_CONFIG,
                    "each tenant of %s has its own sequence, such as "
                    "%s" PER_TENANT,
                    in->part->name, sequence);
}

static enum status take_position(void *arg, const struct text *cells,
                                 struct diag *diag)
{
    struct inspection *in = arg;
    const int64_t before = in->last;

    if (!source_reader_integer(cells[0], &in->last) || in->last != before)
        return STATUS_OK;
    return diag_set(diag, STATUS_CONFIG,
                    "several rows have the position %lld, as if each tenant of "
                    "%s had its own positions" PER_TENANT,
                    (long long)before, in->part->name);
}

static enum status check_part(struct source_table *table,
                              const struct source_part *part, struct diag *diag)
{
    struct inspection in = {table, part, -1};
    const struct db_value params[] = {
        db_string(part->name),
        db_string(table->declared->text[SOURCE_POSITION_SEQUENCE])};
    enum status status = source_table_has(table, SOURCE_QUERY_OBSTACLES)
                             ? source_table_ask(table, SOURCE_QUERY_OBSTACLES,
                                                params, 2, take_obstacle, &in,
                                                diag)
                             : STATUS_OK;

    if (status != STATUS_OK || part->content[SOURCE_TENANT] == NULL)
        return status;
    source_table_select(table, FIRST_ROWS);
    buffer_printf(&table->sql, "%s FROM %s t", part->content[SOURCE_POSITION],
                  part->name);
    source_table_order(table, part, FIRST_ROWS);
    return source_table_run(table, NULL, 0, take_position, &in, diag);
}

static enum status find_blocks(struct source_table *table,
                               char text[SOURCE_FINDING_SIZE],
                               struct diag *diag)
{
    struct source_sequence sequence = {.id = 0};
    struct diag found;
    enum status status = STATUS_OK;

    /* A Moontide store looks after its own sequence. */
    if (table->marks == NULL && source_table_has(table, SOURCE_QUERY_SEQUENCE))
        status = source_holders_sequence(table, &sequence, diag);
    if (status == STATUS_OK &&
        source_holders_check_blocks(&sequence, &found) != STATUS_OK)
        text_clean(text_of(found.message), text, SOURCE_FINDING_SIZE);
    return status;
}

enum status source_inspect(struct source_table *table,
                           struct source_findings *findings, struct diag *diag)
{
    char(*text)[SOURCE_FINDING_SIZE] = findings->text;
    enum status status = STATUS_OK;

    *findings = (struct source_findings){.text = {""}};
    for (size_t i = 0; status == STATUS_OK && i < table->nparts; i++) {
        const struct source_part *part = &table->parts[i];

        status = check_part(table, part, diag);
        if (part->ignored != NULL)
            (void)snprintf(text[SOURCE_FINDING_IGNORED_COLUMN],
                           SOURCE_FINDING_SIZE,
                           "the column %.64s is ignored; if it separates "
                           "streams or marks rows as void, name it in "
                           "`columns` as tenant, archived or skipped",
                           part->ignored);
    }
    if (!table->indexed)
        strcpy(text[SOURCE_FINDING_NO_INDEX],
               "no index starts with the position column, so every poll and "
               "page scans the whole table; ask its owner to create one");
    if (source_order_applies(table) && !source_order_is_indexed(table))
        strcpy(text[SOURCE_FINDING_ORDER_UNCHECKED],
               "the order of rows within a stream is not checked; that needs "
               "an integer sequence column, and an index on the key and the "
               "sequence");
    return status == STATUS_OK
               ? find_blocks(table, text[SOURCE_FINDING_BLOCKS], diag)
               : status;
}
