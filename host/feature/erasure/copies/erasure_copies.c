#include "feature/erasure/copies/erasure_copies.h"

#include "engine/rows/message_copy.h"
#include "feature/erasure/copies/erasure_origins.h"
#include "feature/erasure/copies/erasure_owners.h"
#include "model/aggregate/aggregate.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"

#define COLUMNS_MAX 6
#define LINKS_MAX   3

#define EMPTY TEXT_LITERAL("{}")

/* What happens to a column of a finished row that holds an erased value. */
enum treatment {
    KEY,      /* identifies the row or orders it; only reported */
    KEEP,     /* only reported */
    MESSAGE,  /* the value becomes "***" */
    OUTCOME,  /* the same in the scalars of JSON */
    DOCUMENT, /* the subject's scalars become "***" */
    PAYLOAD,  /* the same, but one of the subject alone is emptied */
};

/* A saga that awaits a reply still needs the rest of its state. */
enum progress { UNFINISHED, FINISHED, AWAITING };

/* What the links of a row name, besides keys. */
enum owner { OF_NOTHING, OF_MESSAGE, OF_SAGA };

/* The statement of a place gives: id, name, progress, the links, and the
 * columns. Its parameters are a part of the subject's id, the subject's keys,
 * and the ids of the origins; it takes the first `nparams`. */
struct place {
    const char *word;
    enum table_id table;
    enum sql_statement statement;
    size_t nparams, nlinks;
    enum owner owner;
    const char *key;    /* the primary key; NULL: "id" */
    const char *reason; /* why a row that is not finished stays */
    struct {
        const char *name;
        enum treatment treatment;
    } columns[COLUMNS_MAX];
};

#define ACTIVE_SAGA    "the saga is still active; let it complete, or delete it"
#define AWAITING_SAGA  "the saga awaits a reply; let it continue, or delete it"
#define UNSENT         "the message has not been sent; let it be sent, or delete it"
#define UNFINISHED_JOB "the job is not finished; let it finish, or delete it"
#define DERIVED        "it stems from the subject's events, and may hold derived data"

/* clang-format off */
static const struct place PLACES[] = {
    {"undelivered", TABLE_UNDELIVERED, SQL_ERASURE_IN_UNDELIVERED, 2, 1,
     .reason = "the message has not been applied; retry or skip it",
     .columns = {{"failure_reason", MESSAGE}, {"message_copy", KEEP},
                 {"resolved_key", KEY}, {"stack_trace", MESSAGE}}},
    {"command-results", TABLE_COMMAND_RESULTS, SQL_ERASURE_IN_RESULTS, 2, 1,
     .columns = {{"outcome", OUTCOME}}},
    {"sagas", TABLE_SAGA_INSTANCES, SQL_ERASURE_IN_SAGAS, 3, 1, OF_SAGA,
     .reason = ACTIVE_SAGA,
     .columns = {{"state_json", PAYLOAD}, {"saga_id", KEY}}},
    {"saga-steps", TABLE_SAGA_STEPS, SQL_ERASURE_IN_STEPS, 3, 1, OF_SAGA,
     .reason = "the step awaits a reply; let the saga continue, or delete it",
     .columns = {{"message_json", KEEP}, {"failure_reason", MESSAGE}}},
    {"saga-rounds", TABLE_SAGA_ROUNDS, SQL_ERASURE_IN_ROUNDS, 3, 1, OF_SAGA,
     .key = "message_id", .reason = AWAITING_SAGA,
     .columns = {{"message_json", PAYLOAD}, {"result_json", PAYLOAD},
                 {"metadata_json", DOCUMENT}, {"note", MESSAGE}}},
    {"deadlines", TABLE_SAGA_DEADLINES, SQL_ERASURE_IN_DEADLINES, 3, 1, OF_SAGA,
     .reason = ACTIVE_SAGA,
     .columns = {{"payload_json", KEEP}, {"metadata_json", KEEP},
                 {"failure_reason", KEEP}, {"stack_trace", KEEP}}},
    {"outbox", TABLE_OUTBOX, SQL_ERASURE_IN_OUTBOX, 3, 3, OF_MESSAGE,
     .reason = UNSENT,
     .columns = {{"payload", PAYLOAD}, {"metadata", DOCUMENT},
                 {"last_error", MESSAGE}, {"ordering_key", KEY}}},
    {"delayed-messages", TABLE_OUTBOX_DELAYS, SQL_ERASURE_IN_DELAYS, 3, 3,
     OF_MESSAGE, .reason = UNSENT,
     .columns = {{"payload", KEEP}, {"metadata", KEEP}, {"ordering_key", KEY}}},
    {"inbox-letters", TABLE_INBOX_LETTERS, SQL_ERASURE_IN_INBOX_LETTERS,
     .columns = {{"reason", MESSAGE}, {"stack_trace", MESSAGE}}},
    {"jobs", TABLE_JOBS, SQL_ERASURE_IN_JOBS, 3, 2, OF_MESSAGE,
     .reason = UNFINISHED_JOB,
     .columns = {{"last_error", MESSAGE}, {"ordering_key", KEY},
                 {"gave_up", MESSAGE}, {"errors", MESSAGE},
                 {"unique_text", MESSAGE}, {"stack_trace", MESSAGE}}},
};
/* clang-format on */

#define PLACE_COUNT (sizeof(PLACES) / sizeof(PLACES[0]))

bool erasure_copies_redacts(enum table_id table)
{
    for (size_t p = 0; p < PLACE_COUNT; p++)
        for (size_t i = 0; PLACES[p].table == table && i < COLUMNS_MAX; i++)
            if (PLACES[p].columns[i].treatment > KEEP)
                return true;
    return false;
}

/* --- reading -------------------------------------------------------------- */

struct copy {
    struct text id, name;
    enum progress progress;
    struct text links[LINKS_MAX];
    struct text columns[COLUMNS_MAX];
    /* set by find_owner */
    unsigned origin;
    bool linked;    /* the subject's data may have reached it */
    bool own;       /* a part without an id is the subject's */
    bool alone;     /* and no part is another person's */
    bool doubtful;  /* only an ambiguous key says that it is the subject's */
    bool unrelated; /* it has another origin, and only an equal number */
};

/* One table of a place. */
struct search {
    struct erasure_work *work;
    const struct place *place;
    const char *table;
    struct copy *rows;
    size_t count;
};

/* Whether the row shows where it comes from: by its saga, its cause, its event
 * or its aggregate type. */
static bool is_traced(const struct search *s, const struct copy *copy)
{
    if (s->place->owner == OF_SAGA)
        return erasure_origins_cover(s->work, copy->name);
    return copy->links[s->place->nlinks == LINKS_MAX ? 2 : 1].data != NULL;
}

static void find_owner(const struct search *s, struct copy *copy,
                       struct arena *arena)
{
    const struct erasure_work *work = s->work;
    const struct place *place = s->place;
    struct message message = {.payload = copy->columns[0]};
    struct erasure_named named;
    struct erasure_sender sender = {0, false};
    bool traced;
    struct diag ignored;
    /* A decision has no stream, so its rejection belongs to nobody. */
    bool owns = place->nlinks == 0 ||
                (place->table == TABLE_COMMAND_RESULTS &&
                 text_equal(copy->links[0], aggregate_decision(copy->name).id));

    if (place->table == TABLE_UNDELIVERED &&
        message_copy_read(copy->columns[1], arena, &message, &ignored) ==
            STATUS_OK)
        copy->links[1] = typed_store_id(arena, &message.id);
    if (place->table == TABLE_COMMAND_RESULTS)
        copy->links[1] = erasure_work_pair(arena, copy->name, copy->links[0]);
    for (size_t i = 0; i < LINKS_MAX; i++) {
        if (copy->links[i].data == NULL)
            continue;
        owns |= erasure_work_owns(work, copy->links[i]) &&
                !erasure_work_is_number(copy->links[i]);
        copy->linked |= map_get(&work->links, copy->links[i]) != MAP_ABSENT;
        copy->origin |= erasure_origins_of(
            work, place->owner == OF_SAGA ? copy->name : TEXT_NONE,
            copy->links[i]);
    }
    /* A message of a deadline or a reply has no cause of the subject's. */
    if (!owns && copy->origin == 0 &&
        (place->table == TABLE_OUTBOX || place->table == TABLE_OUTBOX_DELAYS))
        sender = erasure_origins_of_sender(work, copy->columns[1]);
    if (!(sender.origin & ORIGIN_SHARED))
        copy->origin |= sender.origin;
    named = erasure_owners_named(work, message.payload);
    traced = sender.covered || is_traced(s, copy);
    copy->unrelated = traced && !owns && !named.surely &&
                      (copy->origin | sender.origin) == 0;
    owns |= erasure_work_owns(work, copy->links[0]) && !copy->unrelated &&
            !((copy->origin | sender.origin) & ORIGIN_OTHERS);
    copy->own = owns || ((copy->origin != 0 || named.as_whole) &&
                         !(copy->origin & ORIGIN_SHARED));
    copy->alone = copy->own && !named.others;
    copy->doubtful = !copy->own && !named.others &&
                     erasure_work_may_own(work, copy->links[0]);
    copy->linked |= copy->own || copy->origin != 0 || named.subject;
    /* While on_failed runs, the job's own error is in gave_up. */
    if (place->table == TABLE_JOBS)
        copy->linked |= erasure_owners_named(work, copy->columns[2]).subject;
}

static struct copy copy_of(const struct search *s, struct db_rows *row,
                           struct arena *arena)
{
    struct text cells[3 + LINKS_MAX + COLUMNS_MAX] = {TEXT_NONE};
    const size_t nlinks = s->place->nlinks;
    struct copy copy = {.progress = (enum progress)db_get_int64(row, 2)};

    for (size_t i = 0; i < db_columns(row); i++)
        if (i != 2 && !db_is_null(row, i))
            cells[i] = arena_copy(arena, db_get_text(row, i));
    copy.id = cells[0];
    copy.name = cells[1];
    memcpy(copy.links, cells + 3, nlinks * sizeof(*cells));
    memcpy(copy.columns, cells + 3 + nlinks, sizeof(copy.columns));
    find_owner(s, &copy, arena);
    return copy;
}

/* A short id selects other people's rows too. */
static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct search *s = arg;
    struct arena scratch = ARENA_EMPTY;

    if (copy_of(s, row, &scratch).linked) {
        s->rows = arena_grow(&s->work->arena, s->rows, s->count,
                             sizeof(*s->rows));
        s->rows[s->count++] = copy_of(s, row, &s->work->arena);
    }
    arena_free(&scratch);
    return erasure_work_check_stop(s->work, diag);
}

static enum status read_rows(struct search *s, struct diag *diag)
{
    struct erasure_work *work = s->work;
    const struct place *place = s->place;
    const struct names *names = &work->app->settings->names;
    const struct erasure_ids *origins = place->owner == OF_SAGA ? &work->sagas
                                                                : &work->causes;
    const struct db_value params[] = {
        db_texts(work->subject->parts, work->subject->nparts),
        db_texts(work->keys, work->nkeys),
        db_texts(origins->items, origins->count)};
    struct db_sql sql = s->table == names->table[place->table]
                            ? *db_sql_of(work->app->db, place->statement)
                            : erasure_work_sql(work, place->statement,
                                               s->table);

    sql.large = true;
    return db_rows_each(work->app->db, DB_BIND_N(&sql, params, place->nparams),
                        take_row, s, diag);
}

static enum status take_awaiting(void *arg, struct db_rows *row,
                                 struct diag *diag)
{
    struct search *s = arg;

    (void)diag;
    for (size_t i = 0; i < s->count; i++)
        if (s->rows[i].progress == FINISHED &&
            text_equal(s->rows[i].id, db_get_text(row, 0)))
            s->rows[i].progress = AWAITING;
    return STATUS_OK;
}

static enum status find_awaiting(struct search *s, struct diag *diag)
{
    struct application *app = s->work->app;
    struct text *ids = arena_alloc(&s->work->arena, s->count * sizeof(*ids));

    for (size_t i = 0; i < s->count; i++)
        ids[i] = s->rows[i].id;
    return db_rows_each(app->db, SQL(ERASURE_AWAITING, db_texts(ids, s->count)),
                        take_awaiting, s, diag);
}

/* --- erasing -------------------------------------------------------------- */

/* Returns the column without the subject's data. */
static struct text erase(struct erasure_work *work, const struct copy *copy,
                         enum treatment treatment, struct text text)
{
    struct erased_values values = *work->values;
    struct diag ignored;

    /* Handlers cut values into parts, such as a first name. */
    values.words = copy->alone && copy->progress == FINISHED &&
                   copy->origin != 0 && treatment == MESSAGE;
    values.words |= copy->alone && copy->progress == FINISHED &&
                    treatment == PAYLOAD;
    if (copy->unrelated || !erased_values_any(&values, text))
        return text;
    if (treatment == PAYLOAD && values.words)
        return EMPTY;
    if (treatment == OUTCOME && copy->alone &&
        json_check(text, NULL, &ignored) == STATUS_OK)
        return erased_values_redact_json(&values, text);
    if (treatment <= MESSAGE && copy->alone)
        return erased_values_redact(&values, text);
    return erasure_owners_redact(work, text, copy->own && treatment > MESSAGE);
}

/* A finished job or step without an error holds no data, and nor does an
 * emptied row. */
static bool may_hold_data(const struct place *place, const struct copy *copy)
{
    bool holds = false;

    for (size_t i = 0; i < COLUMNS_MAX; i++)
        holds |= place->columns[i].treatment != KEY && copy->columns[i].len > 0;
    return copy->progress == UNFINISHED ||
           (holds && !text_equal(copy->columns[0], EMPTY));
}

/* Whether the row may stem from events whose values no run knows. */
static bool is_blind(const struct search *s, const struct copy *copy)
{
    if (copy->origin != 0 || !(copy->own || copy->doubtful) ||
        s->place->nlinks == 0)
        return false;
    return s->place->owner == OF_MESSAGE
               ? s->work->blind_effects
               : s->place->owner == OF_SAGA &&
                     erasure_work_has_name(&s->work->blind, copy->name.data);
}

/* The final search finds only whole values. */
static bool may_keep_word(const struct search *s, const struct copy *copy)
{
    struct erased_values values = *s->work->values;

    values.words = true;
    return copy->doubtful && s->place->columns[0].treatment == PAYLOAD &&
           erased_values_any(&values, copy->columns[0]);
}

/* A row that still holds a value is left to the final search, unless `reason`
 * says why the subject's value stays. */
static void report_row(const struct search *s, const struct copy *copy,
                       const char *reason)
{
    struct erasure_work *work = s->work;
    struct erasure_entry entry = {s->place->word, s->table, copy->name.data,
                                  reason, .count = 1};
    bool holds = false;

    for (size_t i = 0; i < COLUMNS_MAX; i++)
        holds |= erased_values_any(work->values, copy->columns[i]);
    if (reason == NULL && !holds && may_hold_data(s->place, copy)) {
        entry.unclear = is_blind(s, copy);
        entry.advisory = (copy->origin & ORIGIN_PERSONAL) &&
                         s->place->owner != OF_NOTHING;
        if (entry.unclear || entry.advisory)
            entry.reason = entry.unclear ? ERASURE_BLIND "; delete the row"
                                         : DERIVED;
    }
    if (entry.reason == NULL && !holds && may_keep_word(s, copy)) {
        entry.advisory = true;
        entry.reason = "it holds a word of an erased value, but its key is a "
                       "number that may be another person's";
    }
    if (reason == NULL && !holds && s->place->table == TABLE_OUTBOX &&
        (copy->origin & ORIGIN_PERSONAL) && !may_hold_data(s->place, copy)) {
        entry.advisory = true;
        entry.reason = "the message was sent; its receiver may have a copy";
    }
    if (reason != NULL || (work->order->dry_run && !holds))
        erasure_work_account_for(work, copy->id);
    if (entry.reason != NULL)
        erasure_report_add(
            work->report, &work->report->remaining, &entry,
            s->place->owner == OF_SAGA && copy->links[0].data != NULL &&
                    !(copy->origin & ORIGIN_SECRET)
                ? erased_values_redact(work->values, copy->links[0])
                : copy->id);
}

static enum status erase_row(struct search *s, struct copy *copy,
                             struct diag *diag)
{
    struct erasure_work *work = s->work;
    const struct place *place = s->place;
    const char *reason = NULL;
    struct uuid id = {{0}};
    bool written = false;
    enum status status = STATUS_OK;

    (void)uuid_parse(copy->id, &id);
    for (size_t i = 0; status == STATUS_OK && i < COLUMNS_MAX; i++) {
        const enum treatment treatment = place->columns[i].treatment;
        const struct text erased = erase(work, copy, treatment,
                                         copy->columns[i]);

        if (text_equal(erased, copy->columns[i]))
            continue;
        if (treatment == KEY) {
            reason = "the value is a key, which stays until its row is deleted";
        } else if (treatment == KEEP || copy->progress == UNFINISHED) {
            reason = place->reason;
        } else {
            status = erasure_work_update(
                work, s->table, place->key != NULL ? place->key : "id", id,
                place->columns[i].name, erased, diag);
            copy->columns[i] = erased;
            written = true;
        }
    }
    erasure_work_erased(work, place->word, s->table, copy->name.data, written);
    report_row(s, copy, reason);
    return status;
}

static enum status erase_table(struct search *s, struct diag *diag)
{
    enum status status = read_rows(s, diag);

    if (status == STATUS_OK && s->count > 0 &&
        s->place->table == TABLE_SAGA_INSTANCES)
        status = find_awaiting(s, diag);
    for (size_t i = 0; status == STATUS_OK && i < s->count; i++)
        status = erase_row(s, &s->rows[i], diag);
    return status;
}

enum status erasure_copies_redact(struct erasure_work *work, struct diag *diag)
{
    const struct names *names = &work->app->settings->names;
    enum status status = STATUS_OK;

    for (size_t p = 0; p < PLACE_COUNT; p++) {
        for (size_t i = 0; status == STATUS_OK && i < names_tables(names);
             i++) {
            enum table_id like;
            struct search s = {.work = work,
                               .place = &PLACES[p],
                               .table = names_table(names, i, &like)};

            if (s.table != NULL && like == PLACES[p].table)
                status = erase_table(&s, diag);
        }
    }
    return status;
}
