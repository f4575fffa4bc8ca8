#include "app/status/status_table.h"

#include "app/declared_table.h"
#include "app/deploy/facts/table_change.h"
#include "app/status/status_consumer.h"
#include "app/status/status_word.h"
#include "engine/rows/registry.h"
#include "sql_statements.h"
#include "store/schema/index_build.h"
#include "store/schema/query_table.h"

struct table_check {
    struct application *app;
    struct status_report *report;
    struct status_consumer *consumer;
    const struct declaration *declaration;
    const char *table; /* for name_holder */
};

static void describe(const struct table_check *table_check,
                     struct buffer *sentence)
{
    table_check->consumer->table_problem = arena_string(
        &table_check->report->arena, buffer_text(sentence));
}

static void report_missing(const struct table_check *table_check,
                           const char *table, const char *remedy)
{
    struct buffer sentence = BUFFER_EMPTY;

    buffer_printf(&sentence,
                  "%s '%s' is stalled, or will be at the next message: its "
                  "table '%s' is missing; %s",
                  table_check->consumer->type, table_check->consumer->name,
                  table, remedy);
    describe(table_check, &sentence);
    buffer_free(&sentence);
}

/* --- keyed projections ---------------------------------------------------- */

static enum status check_own(const struct table_check *table_check,
                             struct diag *diag)
{
    const struct status_consumer *consumer = table_check->consumer;
    struct buffer text = BUFFER_EMPTY;
    struct diag fault;
    bool missing = false;
    enum status status = declared_table_fault(
        table_check->app, table_check->declaration, &missing, &fault);

    if (status == STATUS_OK || consumer->change.part[FINGERPRINT_SHAPE])
        return STATUS_OK; /* a changed shape is reported elsewhere */
    if (status != STATUS_CONFIG) {
        *diag = fault;
        return status;
    }
    if (missing) {
        buffer_printf(&text,
                      "`moontide rebuild %s` recreates it and a running host "
                      "fills it from the topic, or restore it",
                      consumer->name);
        report_missing(table_check, table_check->declaration->table,
                       buffer_text(&text).data);
    } else {
        buffer_printf(&text,
                      "%s '%s' is stalled, or will be at the next message: %s",
                      consumer->type, consumer->name, fault.message);
        describe(table_check, &text);
    }
    buffer_free(&text);
    return STATUS_OK;
}

/* --- SQL projections ------------------------------------------------------ */

static void report_sql_missing(const struct table_check *table_check,
                               struct text table)
{
    const struct declaration *d = table_check->declaration;
    struct buffer remedy = BUFFER_EMPTY;
    struct arena arena = ARENA_EMPTY;

    buffer_append_string(&remedy, "restore it");
    if (d->resettable)
        buffer_printf(&remedy,
                      ", or run `moontide rebuild %s` to recreate it from %s "
                      "and replay the topic",
                      d->name, d->tables_file);
    else
        buffer_printf(&remedy,
                      ": if recreated from %s, it would lack the earlier data",
                      d->tables_file);
    report_missing(table_check, arena_string(&arena, table),
                   buffer_text(&remedy).data);
    arena_free(&arena);
    buffer_free(&remedy);
}

/* Checks that the tables in the DDL file exist. */
static enum status check_file(const struct table_check *table_check,
                              struct diag *diag)
{
    struct text table;
    enum status status = table_change_find_missing(
        table_check->app->db, table_check->declaration, &table, diag);

    if (table.data != NULL)
        report_sql_missing(table_check, table);
    return status;
}

static enum status take_holder(void *arg, struct db_rows *row,
                               struct diag *diag)
{
    const struct table_check *check = arg;

    (void)diag;
    check->consumer->table_in_use = true;
    status_word_say(
        check->report, false, CODE_TABLE_IN_USE,
        "projection '%s' must change its table '%s', and cannot "
        "while session %lld (%.*s) keeps its transaction open; wait "
        "for it, or end it",
        check->consumer->name, check->table, (long long)db_get_int64(row, 0),
        TEXT_ARGS(db_get_text(row, 1)));
    return STATUS_OK;
}

/* Ending the builder would not help, because a host starts another. */
static bool name_builder(const struct table_check *check)
{
    const struct index_build build = index_build_find(check->app->db,
                                                      check->table);
    const bool waits = build.awaited[0] != '\0';

    if (build.session == 0)
        return false;
    check->consumer->table_in_use = true;
    status_word_say(
        check->report, false, CODE_TABLE_IN_USE,
        "projection '%s' must change its table '%s', and cannot "
        "while session %lld builds an index on it; %s%s%s",
        check->consumer->name, check->table, (long long)build.session,
        waits ? "the build waits for " : "wait for the build", build.awaited,
        waits ? "; wait for that transaction, or end it" : "");
    return true;
}

/* The note is optional, because a role may be denied the sessions. */
static void name_holder(struct table_check check, const char *name)
{
    struct application *app = check.app;
    const struct db_value table = db_string(name);
    struct diag ignored;

    check.table = name;
    if (!name_builder(&check) &&
        catalog_raw(db_dialect(app->db), SQL_TABLE_HOLDER).data != NULL)
        (void)!db_rows_each(app->db, SQL(TABLE_HOLDER, table), take_holder,
                            &check, &ignored);
}

/* Marks the consumer that a new one continues. A table that is named after a
 * projection is renamed with it. */
static void find_former(struct table_check check)
{
    const struct declaration *d = check.declaration;
    char table[TABLE_NAME_MAX + 1];
    struct diag ignored;

    for (size_t i = 0; i < check.report->nconsumers; i++)
        for (size_t n = 0; n < d->nrenamed_from; n++) {
            struct status_consumer *former = &check.report->consumers[i];

            if (strcmp(former->name, d->renamed_from[n].data) != 0 ||
                strcmp(former->type, check.consumer->type) != 0)
                continue;
            former->renamed_to = check.consumer->name;
            if (d->kind == DECLARATION_PROJECTION &&
                query_table_name(former->name, table, sizeof(table),
                                 &ignored) == STATUS_OK &&
                strcmp(table, d->table) != 0)
                name_holder(check, table);
            former->table_in_use = check.consumer->table_in_use;
        }
}

/* --- all consumers -------------------------------------------------------- */

/* The earlier report's result, reused if there is nothing to apply. */
static const char *found_before(const struct status_request *request,
                                const struct status_consumer *consumer)
{
    const struct status_report *before = request->before;

    for (size_t i = 0; i < before->nconsumers; i++)
        if (strcmp(before->consumers[i].name, consumer->name) == 0 &&
            strcmp(before->consumers[i].type, consumer->type) == 0)
            return before->consumers[i].table_problem;
    return NULL;
}

/* A new consumer has no table yet, and a rebuild recreates it. */
static bool has_table(const struct status_consumer *consumer)
{
    return consumer->declared && consumer->registered &&
           !consumer->awaits_switch &&
           strcmp(consumer->state, consumer_state_word(CONSUMER_REBUILDING)) !=
               0;
}

enum status status_tables_read(struct status_reading *reading,
                               struct diag *diag)
{
    struct application *app = reading->app;
    const struct status_request *request = reading->request;
    struct status_report *report = reading->report;
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < report->nconsumers; i++) {
        struct status_consumer *consumer = &report->consumers[i];
        const struct table_check table_check = {
            .app = app,
            .report = report,
            .consumer = consumer,
            .declaration = status_consumer_declaration(request, consumer),
        };

        if (!consumer->registered && table_check.declaration != NULL)
            find_former(table_check);
        if (!has_table(consumer) || table_check.declaration == NULL)
            continue;
        if (table_check.declaration->kind == DECLARATION_PROJECTION &&
            consumer->change.part[FINGERPRINT_SHAPE])
            name_holder(table_check, table_check.declaration->table);
        if (request->before != NULL && consumer->lag == 0) {
            const char *before = found_before(request, consumer);

            if (before != NULL)
                consumer->table_problem = arena_string(&report->arena,
                                                       text_of(before));
        } else if (table_check.declaration->kind == DECLARATION_PROJECTION) {
            status = check_own(&table_check, diag);
        } else {
            status = check_file(&table_check, diag);
        }
    }
    return status;
}
