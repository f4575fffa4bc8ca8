#include "app/status/status_lock.h"

#include "app/application_steps.h"
#include "app/status/status_word.h"
#include "driver/db/db_patience.h"
#include "store/source/source_declaration.h"

/* A report that meets a lock ends within ten seconds. The rest of that time is
 * for the program's start and for the last read. */
#define LIMIT_US (CLOCK_SECOND * 88 / 10)
/* The caller may have spent this time on the same lock. */
#define FIRST_WAIT_US (5 * CLOCK_SECOND)

enum status status_lock_connect(struct application *app, struct diag *diag)
{
    struct db *db;
    enum status status = application_connect(app->settings, true, &db, diag);

    if (status == STATUS_OK)
        status = application_attach_unchecked(app, db, diag);
    if (status == STATUS_OK)
        db_patience_lose(db);
    else
        application_disconnect(app);
    return status;
}

/* --- finding the tables --------------------------------------------------- */

struct candidates {
    struct arena *arena;
    struct text *items;
    size_t count;
};

static void add(struct candidates *list, struct text table)
{
    if (table.len == 0)
        return;
    list->items = arena_grow(list->arena, list->items, list->count,
                             sizeof(table));
    list->items[list->count++] = table;
}

static void add_source(struct candidates *list,
                       const struct source_declaration *source)
{
    if (source->text[SOURCE_DATABASE] != NULL)
        return;
    for (const char *at = source->text[SOURCE_TABLES]; at != NULL && *at != 0;
         at += strspn(at, ", ")) {
        add(list, (struct text){at, strcspn(at, ",")});
        at += strcspn(at, ",");
    }
    add(list, text_of(source->text[SOURCE_COUNTER]));
    add(list, text_of(source->text[SOURCE_MARKS]));
}

static void add_outbox(struct candidates *list,
                       const struct foreign_outbox *outbox)
{
    struct buffer name = BUFFER_EMPTY;

    if (outbox->table == NULL)
        return;
    if (outbox->schema != NULL)
        buffer_printf(&name, "%s.", outbox->schema);
    buffer_append_string(&name, outbox->table);
    add(list, arena_copy(list->arena, buffer_text(&name)));
    buffer_free(&name);
}

static void add_declared(struct candidates *list, const struct script *script)
{
    const struct source_declarations *sources = script_sources(script);
    const struct publishers *publishers = script_publishers(script);
    size_t count;
    const struct declaration *all = script_declarations(script, &count);

    for (const struct declaration *d = all; d < all + count; d++) {
        if (d->kind == DECLARATION_PROJECTION)
            add(list, text_of(d->table));
        for (size_t i = 0; i < d->ntables; i++)
            add(list, text_of(d->tables[i]));
    }
    for (size_t i = 0; i < sources->count; i++)
        add_source(list, &sources->items[i]);
    for (size_t i = 0; i < publishers->noutboxes; i++)
        add_outbox(list, &publishers->outboxes[i]);
}

/* The tables of other applications are not named, because they do not concern
 * this one. */
static void find(const struct status_reading *reading)
{
    const struct names *names = &reading->app->settings->names;
    struct status_locks *locks = &reading->report->locks;
    struct candidates list = {.arena = &reading->report->arena};
    struct db *db = reading->app->db;
    enum table_id like;
    size_t own, avoided;

    for (size_t i = 0; i < names_tables(names); i++)
        add(&list, text_of(names_table(names, i, &like)));
    own = list.count;
    if (reading->script != NULL)
        add_declared(&list, reading->script);
    locked_tables_find(db, list.items, own, locks->until, list.arena,
                       &locks->tables);
    /* A declared table may be named like a column, so it is not avoided. */
    avoided = locks->tables.count;
    locked_tables_find(db, list.items + own, list.count - own, locks->until,
                       list.arena, &locks->tables);
    db_patience_avoid(db, locks->tables.names, avoided);
    locks->timeouts = db_patience_timeouts(db);
    if (locks->tables.count == 0)
        return;
    locks->met = true;
    db_patience_lose(db);
}

/* --- reading -------------------------------------------------------------- */

void status_lock_begin(const struct status_reading *reading)
{
    const struct status_report *before = reading->request->before;
    struct status_locks *locks = &reading->report->locks;

    locks->expected = db_patience_begin(reading->app->db);
    locks->timeouts = 0;
    if (locks->until == 0) {
        locks->until = reading->report->taken_us + LIMIT_US -
                       (locks->expected ? FIRST_WAIT_US : 0);
        locks->polls_until = before != NULL ? before->locks.polls_until
                                            : locks->until;
    }
    if (locks->expected && !locks->met)
        find(reading);
}

void status_lock_suspect(const struct status_reading *reading)
{
    if (reading->report->locks.met || reading->report->locks.expected)
        return;
    db_patience_hurry(reading->app->db);
    find(reading);
}

bool status_lock_met(const struct status_reading *reading, enum status *status,
                     struct diag *diag)
{
    struct status_locks *locks = &reading->report->locks;
    struct db *db = reading->app->db;
    const bool in_snapshot = db_in_transaction(db);

    if (db_patience_timeouts(db) == locks->timeouts)
        return false;
    locks->timeouts = db_patience_timeouts(db);
    locks->met = true;
    db_rollback(db);
    if (locks->tables.count == 0)
        find(reading);
    if (*status != STATUS_LOST && *status != STATUS_UNAVAILABLE)
        *status = in_snapshot ? db_begin_read(db, diag) : STATUS_OK;
    return true;
}

bool status_lock_is_late(const struct status_report *report, int64_t us)
{
    const struct status_locks *locks = &report->locks;

    return locks->met && clock_monotonic() + us >
                             (us > 0 ? locks->polls_until : locks->until);
}

/* --- problems ------------------------------------------------------------- */

static void add_problem(struct status_report *report, const char *table,
                        const char *holder)
{
    if (holder != NULL)
        status_word_say(report, true, CODE_TABLE_LOCKED,
                        "table %s is locked by %s; wait for that session, or "
                        "end it",
                        table, holder);
    else if (table != NULL)
        status_word_say(report, true, CODE_TABLE_LOCKED,
                        "table %s is locked by a session that the server does "
                        "not show; wait for it, or find it in the server's "
                        "list of processes and end it",
                        table);
    else
        status_word_say(report, true, CODE_TABLE_LOCKED,
                        "a table was locked for too long, and the server does "
                        "not show which one; try again");
    status_word_classify(report, table, 0, NULL);
}

static const char **rotated(const char *const *texts, size_t all, size_t moved,
                            struct arena *arena)
{
    const char **result = arena_alloc(arena, all * sizeof(*result));

    for (size_t i = 0; i < all; i++)
        result[(i + moved) % all] = texts[i];
    return result;
}

/* Moves the problems from `first` on to the front. */
static void put_first(struct status_report *report, size_t first)
{
    const size_t all = report->nproblems, moved = all - first;
    const char **problems = rotated(report->problems, all, moved,
                                    &report->arena);
    const char **codes = rotated(report->problem_codes, all, moved,
                                 &report->arena);

    memcpy((void *)report->problems, (const void *)problems,
           all * sizeof(*problems));
    memcpy((void *)report->problem_codes, (const void *)codes,
           all * sizeof(*codes));
    for (size_t i = 0; i < report->nfindings; i++)
        report->findings[i].problem = (report->findings[i].problem + moved) %
                                      all;
}

void status_lock_end(const struct status_reading *reading)
{
    struct status_report *report = reading->report;
    const struct locked_tables *tables = &report->locks.tables;
    const size_t first = report->nproblems;

    db_patience_end(reading->app->db);
    if (!report->locks.met)
        return;
    for (size_t i = 0; i < tables->count; i++)
        add_problem(report, tables->names[i], tables->holders[i]);
    if (tables->count == 0)
        add_problem(report, NULL, NULL);
    put_first(report, first);
    status_word_say(report, false, CODE_TABLE_LOCKED,
                    "this report omits the figures and problems that need a "
                    "locked table");
}

enum status status_lock_failure(const struct status_report *report,
                                struct diag *diag)
{
    return report->locks.met
               ? diag_set(diag, STATUS_CONFLICT, "%s", report->problems[0])
               : STATUS_OK;
}
