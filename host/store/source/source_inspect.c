#include "store/source/source_inspect.h"

#include "store/source/source_holders.h"
#include "store/source/source_order.h"

#include <stdio.h>

/* Positions that restart for each tenant repeat among the first rows. */
#define FIRST_ROWS 1000

#define PER_TENANT                                                             \
    ", so rows would be skipped; a source needs one series of positions, so "  \
    "declare a source for each tenant, on its partition or on a view"

const char *const source_doubt_texts[SOURCE_DOUBTS] = {
    [SOURCE_DOUBT_GAP] = "lacks the event before that row; it was deleted, is "
                         "hidden, or has not committed yet",
    [SOURCE_DOUBT_ORDER] =
        "has a higher sequence at a lower position, but the row was applied; "
        "unless the stream has started again, name the column that the "
        "sequence counts in as columns.stream, so that a row out of order "
        "becomes a dead letter",
};

struct inspection {
    struct source_table *table;
    const struct source_part *part;
    struct source_findings *findings;
    int64_t last; /* position */
};

static enum status take_obstacle(void *arg, const struct text *cells,
                                 struct diag *diag)
{
    const struct inspection *in = arg;
    char sequence[100];

    if (text_equal(cells[0], TEXT_LITERAL("1")) &&
        in->table->declared->text[SOURCE_ROW_SECURITY] == NULL)
        (void)snprintf(
            in->findings->text[SOURCE_FINDING_ROW_SECURITY],
            SOURCE_FINDING_SIZE,
            "row security can hide rows of %.140s from this user, and hidden "
            "rows are skipped; give the user BYPASSRLS or a policy USING "
            "(true), or set row_security = \"intended\" in the source if only "
            "the visible rows are wanted",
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
                              const struct source_part *part,
                              struct source_findings *findings,
                              struct diag *diag)
{
    struct inspection in = {table, part, findings, -1};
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

static enum status check_sequence(struct source_table *table,
                                  struct source_findings *findings,
                                  struct diag *diag)
{
    struct source_sequence sequence = {.id = 0};
    struct diag found;
    bool reset = false;
    enum status status = STATUS_OK;

    /* A Moontide store looks after its own sequence. */
    if (table->marks == NULL && source_table_has(table, SOURCE_QUERY_SEQUENCE))
        status = source_holders_sequence(table, &sequence, diag);
    if (status == STATUS_OK &&
        source_holders_check_blocks(&sequence, &found) != STATUS_OK)
        text_clean(text_of(found.message),
                   findings->text[SOURCE_FINDING_BLOCKS], SOURCE_FINDING_SIZE);
    else if (status == STATUS_OK && sequence.id != 0 && !sequence.replica)
        status = source_mark_find_reset(table, &reset, diag);
    if (reset)
        (void)snprintf(findings->text[SOURCE_FINDING_RESET],
                       SOURCE_FINDING_SIZE,
                       "sequence %s is below the highest position, so new rows "
                       "can reuse passed positions and be skipped; advance it "
                       "with setval, and give such rows new positions",
                       sequence.name);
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

        status = check_part(table, part, findings, diag);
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
               "the order of rows within a stream is not checked fully; that "
               "needs an integer sequence column, and an index on the stream "
               "and the sequence");
    return status == STATUS_OK ? check_sequence(table, findings, diag) : status;
}

enum status source_inspect_visibility(const struct source_table *table,
                                      const struct source_findings *findings,
                                      bool *saw_all, struct diag *diag)
{
    const char *hides = findings->text[SOURCE_FINDING_ROW_SECURITY];

    if (hides[0] != '\0')
        return *saw_all
                   ? diag_set(diag, STATUS_CONFIG,
                              "every row was visible before, but now %s", hides)
                   : STATUS_OK;
    *saw_all |= table->declared->text[SOURCE_ROW_SECURITY] == NULL &&
                source_table_has(table, SOURCE_QUERY_OBSTACLES);
    return STATUS_OK;
}
