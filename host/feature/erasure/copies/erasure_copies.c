#include "feature/erasure/copies/erasure_copies.h"

#include "engine/rows/message_copy.h"
#include "feature/erasure/copies/erasure_namesakes.h"
#include "feature/erasure/copies/erasure_origins.h"
#include "feature/erasure/copies/erasure_owners.h"
#include "feature/erasure/events/erasure_recall.h"
#include "model/aggregate/aggregate.h"
#include "model/aggregate/command_results.h"
#include "model/typed/typed_store.h"
#include "sql_statements.h"
#include "store/schema/rights.h"

#define COLUMNS_MAX 4
#define LINKS_MAX   3

#define ERASED_REJECTION "{\"rejected\":{\"reason\":\"(erased)\"}}"

enum treatment {
    KEY,      /* identifies the row or orders it; only reported */
    KEEP,     /* only reported */
    MESSAGE,  /* text; redacted in a finished row of the subject */
    DOCUMENT, /* JSON; its values are redacted in such a row */
};

/* How the links of a row show that it stems from the subject's events. */
enum owner { NO_OWNER, OF_MESSAGE, OF_SAGA };

/* The statement of a place gives: id, name, whether the row is finished, the
 * links, and the columns. Links are ids that show whose row it is. */
struct place {
    const char *word;
    enum table_id table;
    enum sql_statement statement;
    const char *key; /* the primary key; NULL: "id" */
    size_t nlinks;
    enum owner owner;   /* unless NO_OWNER, ?3 lists the ids of the origins */
    bool shows_link;    /* operators know the row by its first link */
    const char *reason; /* why a row that is not finished stays */
    struct {
        const char *name;
        enum treatment treatment;
    } columns[COLUMNS_MAX];
};

#define ACTIVE_SAGA    "the saga is still active; let it complete, or delete it"
#define UNSENT         "the message has not been sent; let it be sent, or delete it"
#define UNFINISHED_JOB "the job is not finished; let it finish, or delete it"
#define DERIVED        "it stems from the subject's events, and may hold derived data"

/* clang-format off */
static const struct place PLACES[] = {
    {"undelivered", TABLE_UNDELIVERED, SQL_ERASURE_IN_UNDELIVERED, .nlinks = 1,
     .reason = "the message has not been applied; retry or skip it",
     .columns = {{"failure_reason", MESSAGE}, {"message_copy", KEEP},
                 {"resolved_key", KEY}}},
    {"command-results", TABLE_COMMAND_RESULTS, SQL_ERASURE_IN_RESULTS,
     .nlinks = 1, .columns = {{"outcome", DOCUMENT}}},
    {"sagas", TABLE_SAGA_INSTANCES, SQL_ERASURE_IN_SAGAS, .nlinks = 1,
     .owner = OF_SAGA, .shows_link = true, .reason = ACTIVE_SAGA,
     .columns = {{"state_json", DOCUMENT}, {"saga_id", KEY}}},
    {"associations", TABLE_SAGA_ASSOCIATIONS, SQL_ERASURE_IN_ASSOCIATIONS,
     .nlinks = 1, .shows_link = true, .columns = {{"value", KEY}}},
    {"saga-steps", TABLE_SAGA_STEPS, SQL_ERASURE_IN_STEPS, .nlinks = 1,
     .owner = OF_SAGA, .shows_link = true,
     .reason = "the step awaits a reply; let the saga continue, or delete it",
     .columns = {{"message_json", KEEP}, {"failure_reason", MESSAGE}}},
    {"deadlines", TABLE_SAGA_DEADLINES, SQL_ERASURE_IN_DEADLINES, .nlinks = 1,
     .owner = OF_SAGA, .shows_link = true, .reason = ACTIVE_SAGA,
     .columns = {{"payload_json", KEEP}, {"metadata_json", KEEP},
                 {"failure_reason", KEEP}}},
    {"outbox", TABLE_OUTBOX, SQL_ERASURE_IN_OUTBOX, .nlinks = 3,
     .owner = OF_MESSAGE, .reason = UNSENT,
     .columns = {{"payload", DOCUMENT}, {"metadata", DOCUMENT},
                 {"last_error", MESSAGE}, {"ordering_key", KEY}}},
    {"delayed-messages", TABLE_OUTBOX_DELAYS, SQL_ERASURE_IN_DELAYS,
     .nlinks = 2, .owner = OF_MESSAGE, .reason = UNSENT,
     .columns = {{"payload", KEEP}, {"metadata", KEEP}, {"ordering_key", KEY}}},
    {"inbox-letters", TABLE_INBOX_LETTERS, SQL_ERASURE_IN_INBOX_LETTERS,
     .columns = {{"reason", MESSAGE}}},
    {"inbox-letters", TABLE_INBOX_PARTS, SQL_ERASURE_IN_INBOX_PARTS,
     .reason = "the message was refused; retry or delete it",
     .columns = {{"content", KEEP}}},
    {"jobs", TABLE_JOBS, SQL_ERASURE_IN_JOBS, .nlinks = 1,
     .owner = OF_MESSAGE, .reason = UNFINISHED_JOB,
     .columns = {{"last_error", MESSAGE}, {"ordering_key", KEY}}},
    {"jobs", TABLE_JOB_DETAILS, SQL_ERASURE_IN_JOB_DETAILS, .key = "job_id",
     .nlinks = 1, .owner = OF_MESSAGE, .reason = UNFINISHED_JOB,
     .columns = {{"gave_up", MESSAGE}, {"errors", MESSAGE},
                 {"unique_text", MESSAGE}}},
    {"job-requests", TABLE_JOB_REQUESTS, SQL_ERASURE_IN_JOB_REQUESTS,
     .reason = "the request has not become a job; retry or delete it",
     .columns = {{"payload", KEEP}, {"last_error", KEEP}, {"options", KEEP}}},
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
    bool finished;
    struct text links[LINKS_MAX];
    struct text columns[COLUMNS_MAX];
};

/* One table of a place. */
struct search {
    struct erasure_work *work;
    const struct erasure_origins *origins;
    const struct place *place;
    const char *table;
    bool recalls; /* the rows are selected by id */
    struct copy *rows;
    size_t count;
    size_t remembered; /* rows that were added to work->copies */
};

static enum erasure_origin origin_of(const struct search *s,
                                     const struct copy *copy)
{
    enum erasure_origin origin = ORIGIN_NONE;

    if (s->place->owner == OF_SAGA)
        return erasure_origins_of(s->origins, copy->name, copy->links[0]);
    for (size_t i = 0; s->place->owner == OF_MESSAGE && origin == ORIGIN_NONE &&
                       i < s->place->nlinks;
         i++)
        origin = erasure_origins_of(s->origins, TEXT_NONE, copy->links[i]);
    return origin;
}

/* The statement may select other rows too; see erased_values_param. */
static bool is_wanted(const struct search *s, const struct copy *copy)
{
    bool wanted = s->recalls || origin_of(s, copy) != ORIGIN_NONE;

    for (size_t i = 0; !wanted && i < COLUMNS_MAX; i++)
        wanted = erased_values_any(s->work->values, copy->columns[i]);
    return wanted;
}

/* Unless `keeps`, the texts are borrowed from the row. */
static struct copy copy_of(const struct search *s, struct db_rows *row,
                           bool keeps)
{
    struct text cells[3 + LINKS_MAX + COLUMNS_MAX] = {TEXT_NONE};
    const size_t nlinks = s->place->nlinks;
    struct copy copy = {.finished = db_get_int64(row, 2) != 0};

    for (size_t i = 0; i < db_columns(row); i++)
        if (i != 2 && !db_is_null(row, i))
            cells[i] = keeps ? erasure_work_text(s->work, row, i)
                             : db_get_text(row, i);
    copy.id = cells[0];
    copy.name = cells[1];
    memcpy(copy.links, cells + 3, nlinks * sizeof(*cells));
    memcpy(copy.columns, cells + 3 + nlinks, sizeof(copy.columns));
    return copy;
}

static enum status take_row(void *arg, struct db_rows *row, struct diag *diag)
{
    struct search *s = arg;
    const struct copy borrowed = copy_of(s, row, false);

    if (is_wanted(s, &borrowed)) {
        s->rows = arena_grow(&s->work->arena, s->rows, s->count,
                             sizeof(borrowed));
        s->rows[s->count++] = copy_of(s, row, true);
    }
    return erasure_work_check_stop(s->work, diag);
}

/* Reads the rows that hold one of `values`, have one of `ids`, or stem from
 * an origin. */
static enum status read_rows(struct search *s, struct db_value values,
                             struct db_value ids, struct diag *diag)
{
    struct erasure_work *work = s->work;
    struct db_sql sql = s->place->table == TABLE_SAGA_INSTANCES
                            ? erasure_work_sql(work, s->place->statement,
                                               s->table)
                            : *catalog_sql(work->app->catalog,
                                           s->place->statement);
    const struct erasure_ids *origins = s->place->owner == OF_SAGA
                                            ? &s->origins->sagas
                                            : &s->origins->messages;
    const bool owned = s->place->owner != NO_OWNER;
    const struct db_value params[] = {values, ids,
                                      db_texts(origins->items, origins->count)};
    bool exists = true;
    enum status status = STATUS_OK;

    if (values.as.texts.count + ids.as.texts.count == 0 &&
        (!owned || origins->count == 0))
        return STATUS_OK;
    if (s->place->table >= TABLE_FIRST_OPTIONAL)
        status = erasure_work_has_table(work, s->table, &exists, diag);
    if (status != STATUS_OK || !exists)
        return status;
    sql.large = true;
    return db_rows_each(work->app->db, &sql, params, owned ? 3 : 2, take_row, s,
                        diag);
}

static enum status each_table(const struct erasure_origins *origins,
                              enum status (*fn)(struct search *, struct diag *),
                              struct diag *diag)
{
    struct erasure_work *work = origins->work;
    const struct names *names = &work->app->settings->names;
    enum status status = STATUS_OK;

    for (size_t p = 0; p < PLACE_COUNT; p++) {
        for (size_t i = 0; status == STATUS_OK && i < names_tables(names);
             i++) {
            enum table_id like;
            struct search s = {.work = work,
                               .origins = origins,
                               .place = &PLACES[p],
                               .table = names_table(names, i, &like)};

            if (s.table != NULL && like == PLACES[p].table)
                status = fn(&s, diag);
        }
    }
    return status;
}

/* --- recalling values ----------------------------------------------------- */

static const char *words_of(const struct search *s, const struct copy *copy)
{
    struct buffer words = BUFFER_EMPTY;
    const char *kept;

    buffer_printf(&words, "%s %s", s->place->word, copy->id.data);
    kept = arena_string(&s->work->arena, buffer_text(&words));
    buffer_free(&words);
    return kept;
}

static enum status recall_table(struct search *s, struct diag *diag)
{
    struct erasure_work *work = s->work;
    const char *lines = work->request.copies.data, *line;
    struct text *ids = NULL;
    size_t count = 0;
    enum status status;

    while ((line = erasure_work_next_line(&lines, s->place->word)) != NULL) {
        ids = arena_grow(&work->arena, ids, count, sizeof(*ids));
        ids[count++] = (struct text){line, strcspn(line, " \n")};
    }
    s->recalls = true;
    status = read_rows(s, db_texts(ids, 0), db_texts(ids, count), diag);
    for (size_t r = 0; r < s->count; r++)
        for (size_t i = 0; i < COLUMNS_MAX; i++)
            erasure_recall_find(work, words_of(s, &s->rows[r]),
                                s->rows[r].columns[i]);
    return status;
}

enum status erasure_copies_recall(struct erasure_work *work, struct diag *diag)
{
    return each_table(&(struct erasure_origins){.work = work}, recall_table,
                      diag);
}

/* --- redacting ------------------------------------------------------------ */

/* A finished job or step without an error holds no data. */
static bool may_hold_data(const struct place *place, const struct copy *copy)
{
    bool holds = !copy->finished;

    for (size_t i = 0; i < COLUMNS_MAX; i++)
        holds |= place->columns[i].treatment != KEY && copy->columns[i].len > 0;
    return holds;
}

static enum status find_owners(const struct search *s, const struct copy *copy,
                               struct erasure_owners *owners, struct diag *diag)
{
    struct erasure_work *work = s->work;
    const struct place *place = s->place;
    struct text links[LINKS_MAX];
    struct message message = {.payload = TEXT_NONE};
    struct diag ignored;
    bool caused = false; /* by a namesake's event */
    enum status status = STATUS_OK;

    memcpy(links, copy->links, sizeof(links));
    if (place->table == TABLE_UNDELIVERED &&
        message_copy_read(copy->columns[1], &work->arena, &message, &ignored) ==
            STATUS_OK)
        links[1] = typed_store_id(&work->arena, &message.id);
    for (size_t i = 0; status == STATUS_OK && i < LINKS_MAX; i++) {
        status = erasure_owners_add_key(owners, NULL, links[i], diag);
        caused |= erasure_namesakes_find(work->namesakes, NAMESAKE_EVENT,
                                         links[i], owners->others);
    }
    if (caused && !owners->alone) /* both may use the same ordering key */
        owners->own = owners->linked = false;
    if (place->owner == OF_SAGA)
        (void)erasure_namesakes_find(work->namesakes, copy->name, links[0],
                                     owners->others);
    if (origin_of(s, copy) != ORIGIN_NONE) {
        owners->own = true;
        owners->alone |= place->owner == OF_MESSAGE;
    }
    erasure_owners_add_json(owners, message.payload.data != NULL
                                        ? message.payload
                                        : copy->columns[0]);
    /* A row without a stream, such as the rejection of a decision, belongs to
     * nobody. */
    owners->presumed = place->nlinks == 0 || owners->mentions ||
                       (place->table == TABLE_COMMAND_RESULTS &&
                        text_equal(links[0],
                                   aggregate_decision(copy->name).id));
    return status;
}

/* The names of a rejection's members are no data. */
static bool is_only_name(const struct search *s, struct text text)
{
    struct diag ignored;

    return s->place->table == TABLE_COMMAND_RESULTS &&
           json_check(text, NULL, &ignored) == STATUS_OK &&
           !erased_values_in_json(s->work->values, text);
}

/* Returns why a value stays in a column, or NULL. */
static const char *reason_to_keep(const struct search *s,
                                  enum treatment treatment,
                                  const struct erasure_matches *found)
{
    if (treatment == KEY)
        return "the value is a key, which stays until its row is deleted";
    if (treatment == KEEP)
        return s->place->reason;
    if (found->fixed)
        return "the value names a JSON member or is part of a number; it stays "
               "until its row is deleted";
    if (found->unclear)
        return "it holds an erased value, but may be another person's; if it "
               "is not, delete the row";
    return NULL;
}

static enum status redact_row(struct search *s, const struct copy *copy,
                              struct diag *diag)
{
    struct erasure_work *work = s->work;
    const struct place *place = s->place;
    struct erasure_entry entry = {.place = place->word,
                                  .table = s->table,
                                  .name = copy->name.data,
                                  .count = 1};
    const enum erasure_origin origin = origin_of(s, copy);
    struct uuid id = {{0}};
    struct erasure_owners owners = erasure_owners_new(work);
    bool written = false, certain = false;
    enum status status = find_owners(s, copy, &owners, diag);

    (void)uuid_parse(copy->id, &id);
    for (size_t i = 0; status == STATUS_OK && i < COLUMNS_MAX; i++) {
        const struct text text = copy->columns[i];
        enum treatment treatment = place->columns[i].treatment;
        const struct erasure_matches found = erasure_owners_match(
            &owners, text, treatment == DOCUMENT || treatment == KEEP);
        const char *reason;

        if (!(found.own || found.unclear) || is_only_name(s, text))
            continue;
        if (treatment > KEEP && !copy->finished)
            treatment = KEEP;
        if (treatment > KEEP && !text_equal(found.redacted, text)) {
            status = erasure_work_update(
                work, s->table, place->key != NULL ? place->key : "id", id,
                place->columns[i].name, found.redacted, diag);
            written = true;
        }
        reason = reason_to_keep(s, treatment, &found);
        if (reason == NULL)
            continue;
        certain |= treatment <= KEEP ? found.own : found.fixed;
        entry.unclear = !certain;
        entry.reason = reason;
        if (s->remembered < ERASURE_RECALL_ROWS)
            erasure_recall_keep(work, words_of(s, copy), text);
    }
    erasure_work_erased(work, place->word, s->table, entry.name, written);
    if (entry.reason != NULL) {
        s->remembered++;
    } else if (origin != ORIGIN_NONE && may_hold_data(place, copy)) {
        entry.reason = DERIVED;
        entry.advisory = true;
    }
    if (entry.reason != NULL)
        erasure_report_add(
            work->report, &work->report->remaining, &entry,
            place->shows_link && origin != ORIGIN_SECRET
                ? erased_values_redact(work->values, copy->links[0])
                : copy->id);
    return status;
}

static enum status redact_table(struct search *s, struct diag *diag)
{
    enum status status = read_rows(s, erased_values_param(s->work->values),
                                   db_texts(s->work->values->items, 0), diag);

    for (size_t i = 0; status == STATUS_OK && i < s->count; i++)
        status = redact_row(s, &s->rows[i], diag);
    return status;
}

/* A rejected command may quote data that never reached an event. A number is
 * often the id of unrelated aggregates too, so it needs the subject's events.
 */
static enum status redact_rejections(struct erasure_work *work,
                                     struct text subject, struct diag *diag)
{
    struct application *app = work->app;
    const struct erasure_topic *topic = erasure_work_topic(work,
                                                           TOPIC_EVENT_STORE);
    struct text *types = arena_alloc(&work->arena,
                                     topic->count * sizeof(*types) + 1);
    size_t ntypes = 0;
    int64_t count = 0;
    enum status status;

    for (size_t i = 0; i < topic->count; i++)
        if (text_equal(topic->changes[i].before.aggregate_id, subject))
            types[ntypes++] = topic->changes[i].before.aggregate_type;
    status = db_execute(
        app->db, catalog_sql(app->catalog, SQL_ERASURE_REJECTIONS),
        (struct db_value[]){
            db_text_value(subject), db_string(ERASED_REJECTION),
            db_texts(types, ntypes),
            db_integer(strspn(subject.data, "0123456789") < subject.len)},
        4, &count, diag);
    erasure_work_erased(work, "command-results",
                        app->settings->names.table[TABLE_COMMAND_RESULTS], NULL,
                        count);
    return status;
}

/* A digest cannot be searched, so every digest that may cover the subject's
 * data is deleted. */
static enum status delete_digests(struct erasure_work *work,
                                  struct text subject, struct diag *diag)
{
    struct application *app = work->app;
    const char *table = app->settings->names.table[TABLE_COMMAND_DIGESTS];
    const struct erasure_topic *topic = erasure_work_topic(work,
                                                           TOPIC_EVENT_STORE);
    struct text *events = arena_alloc(&work->arena,
                                      topic->count * sizeof(*events) + 1);
    struct buffer event = BUFFER_EMPTY;
    int64_t count = 0;
    bool exists = false, held = false;
    enum status status = erasure_work_has_table(work, table, &exists, diag);

    if (status == STATUS_OK && exists)
        status = rights_held(app->db, table, RIGHT_SELECT | RIGHT_DELETE, &held,
                             diag);
    if (status != STATUS_OK || !exists)
        return status;
    /* Only strict commands require these privileges. */
    if (!held) {
        erasure_report_add(
            work->report, &work->report->warnings,
            &(struct erasure_entry){
                .place = "command-results",
                .table = table,
                .reason =
                    "the user lacks SELECT or DELETE on the table; if commands "
                    "have run under `strict`, empty it as its owner"},
            TEXT_NONE);
        return STATUS_OK;
    }
    for (size_t i = 0; i < topic->count; i++) {
        const struct message *message = &topic->changes[i].before;

        buffer_clear(&event);
        command_result_print_event(message->aggregate_type,
                                   message->aggregate_id, message->sequence,
                                   &event);
        events[i] = arena_copy(&work->arena, buffer_text(&event));
    }
    buffer_free(&event);
    status = db_execute(app->db, catalog_sql(app->catalog, SQL_ERASURE_DIGESTS),
                        (struct db_value[]){db_text_value(subject),
                                            db_texts(events, topic->count)},
                        2, &count, diag);
    erasure_work_erased(work, "command-results", table, NULL, count);
    return status;
}

enum status erasure_copies_redact(struct erasure_work *work, struct diag *diag)
{
    struct erasure_origins origins = {.work = work};
    enum status status = erasure_origins_find(&origins, diag);

    for (size_t i = 0; i < work->subject->nspellings; i++) {
        const struct text subject = work->subject->spellings[i];

        if (status == STATUS_OK && work->takes_new)
            status = redact_rejections(work, subject, diag);
        if (status == STATUS_OK && (work->takes_new || work->fresh > 0))
            status = delete_digests(work, subject, diag);
    }
    if (status == STATUS_OK)
        status = each_table(&origins, redact_table, diag);
    erasure_origins_free(&origins);
    return status;
}
