#include "feature/erasure/verify/erasure_verify.h"

#include "base/sizes.h"
#include "feature/erasure/copies/erasure_origins.h"
#include "feature/erasure/copies/erasure_owners.h"
#include "feature/erasure/events/erasure_checks.h"
#include "feature/erasure/events/erasure_due.h"
#include "feature/erasure/events/erasure_events.h"
#include "feature/erasure/verify/erasure_evidence.h"
#include "feature/erasure/verify/erasure_spool.h"
#include "feature/erasure/verify/erasure_strangers.h"

#define HOLDS "it holds an erased value, but may be another person's"

#define LATER                                                                  \
    "it came after the request, and is new data; forget the subject again to " \
    "erase it"

struct request {
    struct erasure_work *work;
    struct erased_values common; /* those that other events hold too */
    bool skips, blind;           /* about the current table */
    size_t due;                  /* the events that a later run is to erase */
};

struct search {
    struct request *requests;
    size_t count;
    struct erased_values all; /* of all requests */
    bool blind;               /* the table is for one of them */
    struct erasure_tables tables;
    struct erasure_strangers strangers;
    struct erasure_namesakes namesakes;
    bool again; /* a row of the table cannot be judged without them */
    struct erasure_spool spool;
    struct arena scratch;
};

/* The texts of a row in the spool. The last four are flags of its matches. */
enum {
    REQUEST,
    SHOWN,
    NAME,
    REASON,
    STREAM,
    KEY,
    CAUSE,
    PERSON,
    RARE,
    WIDESPREAD,
    BY_PARTS,
    BY_ROW,
    TEXTS
};

/* The matches of one request in one row. */
struct matches {
    struct search *search;
    struct request *request;
    bool linked;                       /* the row is also the subject's */
    const struct erased_values *known; /* those that a fold has judged */
    const struct erasure_column *column, *first; /* `first` has a match */
    bool rare;        /* a matched value occurs in no other event */
    bool narrow;      /* fewer than two other subjects have one */
    bool fixed_names; /* the host names the members of the row's JSON */
    bool unexplained; /* one is in a part that is no namesake's */
    struct erasure_evidence evidence;
    struct erased_values in_row, in_part;
};

/* --- judging a row -------------------------------------------------------- */

static void take_match(void *arg, const struct erased_value *item,
                       struct text match)
{
    struct matches *m = arg;

    (void)match;
    if (m->known != NULL && erased_values_has(m->known, item))
        return;
    erased_values_add_item(&m->in_row, item);
    erased_values_add_item(&m->in_part, item);
    m->narrow |= !erasure_namesakes_share(&m->search->namesakes, item);
    m->rare |= !erased_values_has(&m->request->common, item);
    if (m->first == NULL || m->first->declared)
        m->first = m->column;
}

static void take_part(void *arg, const struct erasure_part *part)
{
    struct matches *m = arg;
    struct buffer member = BUFFER_EMPTY;
    struct arena scratch = ARENA_EMPTY;

    if (part->is_name && !m->fixed_names)
        buffer_printf(&member, "\"%.*s\":", (int)part->text.len,
                      part->text.data);
    m->in_part = (struct erased_values){.arena = &scratch};
    (void)erased_values_find(m->request->work->values,
                             part->is_name ? buffer_text(&member) : part->text,
                             take_match, m);
    if (m->in_part.count > 0 && !m->unexplained)
        m->unexplained = part->subject || !erasure_evidence_part(
                                              &m->evidence, part, &m->in_part);
    arena_free(&scratch);
    buffer_free(&member);
}

static void find_matches(struct matches *m, const struct erasure_row *row)
{
    const struct erasure_table *t = row->table;
    const struct erasure_work *work = m->request->work;

    for (size_t i = 0; i < t->ncolumns; i++) {

        m->column = &t->columns[i];
        /* The subject's own keys are reported as ids. */
        if (m->column->searched &&
            ((int)i != t->roles[ROLE_KEY] || row->cells[i].data == NULL ||
             map_get(&work->links, row->cells[i]) == MAP_ABSENT) &&
            erased_values_any(work->values, row->cells[i]))
            erasure_owners_walk(work, row->cells[i], false, take_part, m);
    }
}

static struct text name_of(const struct erasure_row *row, struct arena *arena)
{
    struct buffer name = BUFFER_EMPTY;
    struct text copy;

    if (row->table->layout->kind != KIND_STATE)
        return row->table->owner != NULL
                   ? text_of(row->table->owner)
                   : arena_copy(arena, row->roles[ROLE_NAME]);
    buffer_append_string(&name, TOPIC_READ_MODEL);
    buffer_append_text(&name, row->roles[ROLE_NAME]);
    copy = arena_copy(arena, buffer_text(&name));
    buffer_free(&name);
    return copy;
}

static const struct erased_values *judged_in(const struct erasure_work *work,
                                             const struct erasure_row *row,
                                             struct arena *arena)
{
    const enum erasure_kind kind = row->table->layout->kind;
    const int64_t at = map_get(
        &work->accounted,
        erasure_work_pair(arena,
                          kind == KIND_STATE ? row->roles[ROLE_NAME]
                                             : text_of(row->table->owner),
                          row->roles[ROLE_KEY]));

    return at != MAP_ABSENT && (kind == KIND_MODEL || kind == KIND_STATE)
               ? work->judged[at]
               : NULL;
}

static bool is_event(const struct erasure_table *t)
{
    return t->layout->kind == KIND_EVENT || t->type != NULL;
}

/* Whether an erasure would take the event, but no run has. */
static bool is_later(const struct matches *m, const struct erasure_row *row)
{
    const struct erasure_work *work = m->request->work;
    const struct text id = row->roles[ROLE_ID];
    struct arena *arena = &m->search->scratch;
    struct erasure_subject subject = *work->subject;
    struct message event, after;
    struct diag ignored;
    bool concerns = false;

    if (!m->linked || !is_event(row->table) ||
        (erasure_origins_of(work, TEXT_NONE, id) & ORIGIN_PERSONAL))
        return false;
    if (row->table->type != NULL)
        return erasure_work_erases(work, row->table->type) &&
               event_rewrite_is_subject(&subject,
                                        erasure_tables_tag(row, &subject));
    subject.adopts = map_get(&work->adopted, id) != MAP_ABSENT;
    return erasure_strangers_event(row, arena, &event) &&
           event_rewrite(work->app->script, &subject, &event, &after, &concerns,
                         &(struct erased_values){.arena = arena},
                         &ignored) == STATUS_OK &&
           concerns &&
           erasure_work_differs(&(struct erasure_change){event, after, false});
}

static struct text reason_of(const struct matches *m,
                             const struct erasure_row *row)
{
    const struct erasure_table *t = row->table;
    struct arena *arena = &m->search->scratch;
    struct buffer text = BUFFER_EMPTY;
    struct message event;
    struct text reason;

    if (is_later(m, row))
        return TEXT_LITERAL(LATER);
    buffer_printf(&text, "%s; ",
                  t->alien           ? "the table may be another application's"
                  : m->first != NULL ? HOLDS
                                     : ERASURE_BLIND);
    if (t->alien)
        buffer_append_string(&text,
                             "forget the subject there, or drop the table");
    else if (m->first != NULL && !m->first->declared && t->owner != NULL)
        buffer_printf(&text, "drop the undeclared columns: %s",
                      m->first->shape.name);
    else if (t->owner == NULL && t->layout->table == TABLE_COUNT)
        buffer_append_string(&text, "drop the table");
    else if (is_event(t))
        buffer_append_string(&text, "declare the member as personal, and "
                                    "forget the subject again");
    else
        buffer_append_string(&text, m->first != NULL
                                        ? t->layout->remedy
                                        : "correct or delete the row");
    reason = arena_copy(arena, buffer_text(&text));
    buffer_free(&text);
    return t->layout->kind == KIND_EVENT &&
                   erasure_strangers_event(row, arena, &event) &&
                   erasure_checks_is_orphan(m->request->work, &event, arena)
               ? TEXT_LITERAL(ERASURE_ORPHAN)
               : reason;
}

/* Operators know these rows by their keys. */
static struct text shown_of(const struct matches *m,
                            const struct erasure_row *row)
{
    const enum erasure_kind kind = row->table->layout->kind;
    struct erased_values values = *m->request->work->values;

    values.arena = &m->search->scratch;
    if ((kind != KIND_SAGA || row->roles[ROLE_KEY].data == NULL) &&
        kind != KIND_STATE && kind != KIND_MODEL && kind != KIND_HANDLER)
        return row->roles[ROLE_ID];
    return erased_values_redact(&values, row->roles[ROLE_KEY]);
}

static struct text flag(bool set)
{
    return set ? TEXT_LITERAL("") : TEXT_NONE;
}

static void spool_row(const struct matches *m, const struct erasure_row *row,
                      const struct erasure_clues *clues)
{
    struct search *s = m->search;
    const size_t index = (size_t)(m->request - s->requests);
    const struct text texts[TEXTS] = {
        [REQUEST] = {(const char *)&index, sizeof(index)},
        [SHOWN] = shown_of(m, row),
        [NAME] = name_of(row, &s->scratch),
        [REASON] = reason_of(m, row),
        [STREAM] = clues->stream,
        [KEY] = clues->key,
        [CAUSE] = clues->cause,
        [PERSON] = clues->person,
        [RARE] = flag(m->rare),
        [WIDESPREAD] = flag(!m->narrow),
        [BY_PARTS] = flag(m->first != NULL && !m->unexplained),
        [BY_ROW] = flag(m->first != NULL && !m->linked && s->namesakes.read &&
                        erasure_evidence_row(&m->evidence, row, &m->in_row))};

    for (size_t i = 0; i < TEXTS; i++)
        erasure_spool_add(&s->spool, texts[i]);
}

/* Most searches report nothing, and need no namesakes. The first row to report
 * ends that attempt. */
static bool may_report(struct search *s)
{
    s->again |= !s->namesakes.read;
    return !s->again;
}

/* A handler may have copied the value there from a read model. */
static void warn(const struct request *r, const struct erasure_table *t,
                 const char *name, struct text id)
{
    const struct erasure_entry entry = {
        t->layout->place, t->name, name,
        "the row stems from another subject, but holds an erased value that no "
        "other event has",
        .count = 1};

    erasure_report_add(r->work->report, &r->work->report->warnings, &entry, id);
}

static struct erasure_evidence evidence_of(const struct search *s,
                                           const struct erasure_work *work,
                                           const struct erasure_row *row,
                                           struct erasure_sender saga)
{
    const enum erasure_kind kind = row->table->layout->kind;
    const struct text name = row->roles[ROLE_NAME], key = row->roles[ROLE_KEY];

    if (kind == KIND_SAGA)
        saga = (struct erasure_sender){erasure_origins_of(work, name, key),
                                       erasure_origins_cover(work, name)};
    return (struct erasure_evidence){
        &s->namesakes, work, .unrelated = saga.covered && saga.origin == 0,
        .collects = saga.origin != 0
                        ? (saga.origin & ORIGIN_SHARED) != 0
                        : (saga.covered || kind == KIND_SAGA ||
                           kind == KIND_MODEL || kind == KIND_STATE) &&
                              !erasure_work_owns(work, key)};
}

static void judge_row(struct search *s, struct request *r,
                      const struct erasure_row *row)
{
    struct erasure_work *work = r->work;
    const struct erasure_table *t = row->table;
    struct erasure_clues clues;
    const enum erasure_verdict verdict = erasure_strangers_judge(
        work, row, &s->scratch, &clues);
    const struct erasure_sender sender = erasure_origins_of_sender(
        work, row->roles[ROLE_METADATA]);
    struct matches m = {s,
                        r,
                        verdict == VERDICT_SUBJECT,
                        .evidence = evidence_of(s, work, row, sender),
                        .in_row.arena = &s->scratch,
                        .known = judged_in(work, row, &s->scratch),
                        .fixed_names = t->layout->kind == KIND_LETTER ||
                                       t->layout->table ==
                                           TABLE_COMMAND_RESULTS};
    bool related;

    for (size_t i = 0; is_event(t) && !m.linked && i < t->ncolumns; i++)
        if (t->columns[i].searched)
            erased_values_add_held(&r->common, work->values, row->cells[i]);
    if (row->roles[ROLE_ID].data != NULL &&
        map_get(&work->accounted, row->roles[ROLE_ID]) != MAP_ABSENT)
        return;
    m.linked |= m.known != NULL;
    find_matches(&m, row);
    /* The subject's events have reached the saga that has sent the row. */
    m.linked |= sender.origin != 0 &&
                (m.rare || !(sender.origin & ORIGIN_SHARED)) &&
                verdict != VERDICT_STRANGER;
    related = m.linked || verdict == VERDICT_NUMBER;
    if (m.first == NULL ? !(r->blind && related && m.known == NULL)
                        : t->alien && !related)
        return;
    if (m.linked || m.first == NULL) {
        spool_row(&m, row, &(struct erasure_clues){.key = TEXT_NONE});
        return;
    }
    /* A projection has its other rows from other events, which are judged
     * themselves. */
    if (!m.rare && erasure_work_has_name(&work->explained,
                                         t->layout->kind == KIND_STATE
                                             ? name_of(row, &s->scratch).data
                                             : t->name))
        return;
    if (verdict != VERDICT_STRANGER)
        spool_row(&m, row, &clues);
    else if (m.rare && may_report(s))
        warn(r, t, name_of(row, &s->scratch).data, shown_of(&m, row));
}

static enum status take_row(void *arg, const struct erasure_row *row,
                            struct diag *diag)
{
    struct search *s = arg;
    const bool holds = s->blind || erasure_tables_holds(row, &s->all);

    (void)diag;
    for (size_t i = 0; holds && i < s->count; i++) {
        arena_reset(&s->scratch);
        if (!s->requests[i].skips)
            judge_row(s, &s->requests[i], row);
    }
    return STATUS_OK;
}

/* --- reporting ------------------------------------------------------------ */

static void report(struct request *r, const struct erasure_entry *entry,
                   struct text id)
{
    struct erasure_report *report = r->work->report;

    erasure_report_add(report, &report->remaining, entry, id);
    report->partial |= !r->work->order->accept;
}

static void report_row(struct request *r, const struct erasure_table *t,
                       const struct text *texts)
{
    const struct erasure_entry entry = {is_event(t) ? "events"
                                                    : t->layout->place,
                                        is_event(t) ? NULL : t->name,
                                        texts[NAME].data,
                                        texts[REASON].data,
                                        .count = 1,
                                        .unclear = true};

    report(r, &entry, texts[SHOWN]);
    if (is_event(t) && !text_equal(texts[REASON], TEXT_LITERAL(LATER)) &&
        r->due++ < SIZE(ERASURE_DUE_EVENTS))
        erasure_due_keep(r->work, texts[SHOWN], TEXT_NONE);
}

/* Reads the rest of a row from the spool, and reports it unless it is other
 * subjects'. */
static enum status judge_spooled_row(struct search *s,
                                     const struct erasure_table *t,
                                     struct text *texts, struct diag *diag)
{
    struct request *r;
    size_t index;
    enum erasure_verdict origin;
    enum status status;

    for (size_t i = REQUEST + 1; i < TEXTS; i++)
        if (!erasure_spool_next(&s->spool, &s->scratch, &texts[i]))
            return STATUS_OK; /* closing the spool reports the error */
    memcpy(&index, texts[REQUEST].data, sizeof(index));
    r = &s->requests[index];
    status = erasure_strangers_follow(
        &s->strangers, r->work,
        &(struct erasure_clues){texts[STREAM], texts[KEY], texts[CAUSE],
                                texts[PERSON]},
        &origin, diag);
    if (status != STATUS_OK || texts[BY_PARTS].data != NULL ||
        (texts[BY_ROW].data != NULL && origin != VERDICT_SUBJECT) ||
        (texts[WIDESPREAD].data != NULL && origin == VERDICT_LIKELY))
        return status;
    if (origin != VERDICT_STRANGER && may_report(s))
        report_row(r, t, texts);
    else if (texts[RARE].data != NULL && may_report(s))
        warn(r, t, texts[NAME].data, texts[SHOWN]);
    return status;
}

/* Whether another entry covers the table as a whole. A dry run has not run the
 * handlers that will clean it. */
static bool is_covered(const struct erasure_work *work,
                       const struct erasure_table *t)
{
    const struct erasure_entries *lists[] = {&work->report->obstacles,
                                             &work->report->remaining};
    bool covered = erasure_work_has_name(&work->kept, t->name) ||
                   (work->order->dry_run &&
                    (t->layout->table == TABLE_SNAPSHOTS ||
                     (t->layout->kind == KIND_HANDLER && t->cleans)));

    for (size_t l = 0; t->owner != NULL && t->type == NULL && l < 2; l++)
        for (size_t i = 0; i < lists[l]->count; i++) {
            const struct erasure_entry *entry = &lists[l]->items[i];

            covered |= entry->count == 0 && !entry->advisory &&
                       !entry->unclear &&
                       strcmp(entry->place, t->layout->place) == 0 &&
                       text_equal(text_of(entry->name), text_of(t->owner));
        }
    return covered;
}

static enum status search_table(struct search *s, const struct erasure_table *t,
                                struct diag *diag)
{
    const struct erasure_entry unread = {
        t->layout->place, t->name, t->owner,
        "the user lacks SELECT on the table; grant it, or check the table "
        "yourself",
        .unclear = true};
    struct text texts[TEXTS];
    bool wanted = false;
    enum status status = STATUS_OK;
    struct diag ignored;

    s->blind = s->again = false;
    for (struct request *r = s->requests; r < s->requests + s->count; r++) {
        r->blind = t->owner != NULL && t->type == NULL &&
                   !(t->layout->kind == KIND_HANDLER && t->cleans) &&
                   erasure_work_has_name(&r->work->blind, t->owner);
        r->skips = is_covered(r->work, t) ||
                   (r->work->values->count == 0 && !r->blind);
        if (!r->skips && !t->readable && !t->alien)
            report(r, &unread, TEXT_NONE);
        wanted |= !r->skips;
        s->blind |= r->blind;
    }
    if (wanted && t->readable)
        status = erasure_tables_read(s->requests->work, t, NULL, take_row, s,
                                     diag);
    while (status == STATUS_OK && !s->again &&
           (arena_reset(&s->scratch),
            erasure_spool_next(&s->spool, &s->scratch, texts)))
        status = judge_spooled_row(s, t, texts, diag);
    if (status != STATUS_OK)
        diag_wrap(diag, "searching %s", t->name);
    return erasure_spool_close(
               &s->spool, status == STATUS_OK ? diag : &ignored) == STATUS_OK
               ? status
               : STATUS_FAILED;
}

static enum status search_all(struct search *s, struct diag *diag)
{
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < s->tables.count;
         i += !s->again) {
        status = search_table(s, &s->tables.items[i], diag);
        if (status != STATUS_OK || !s->again)
            continue;
        map_clear(&s->strangers.answers); /* more subjects become known */
        status = erasure_namesakes_read(&s->namesakes, &s->tables, diag);
    }
    for (size_t i = 0; i < s->count; i++)
        for (size_t t = 0; t < s->tables.qualified.count; t++)
            erasure_work_advise(s->requests[i].work, "sql-projections",
                                s->tables.qualified.items[t], NULL,
                                "a table in another schema is not searched; "
                                "check it yourself");
    return status;
}

static enum status list_unsearched(const struct search *s, struct diag *diag)
{
    struct erasure_names names;
    const enum status status = erasure_tables_omitted(s->requests->work,
                                                      &s->tables, &names, diag);

    for (size_t i = 0; i < s->count; i++) {
        struct erasure_report *report = s->requests[i].work->report;

        report->unsearched = arena_alloc(report->arena,
                                         (names.count + 1) * sizeof(char *));
        report->nunsearched = names.count;
        for (size_t t = 0; t < names.count; t++)
            report->unsearched[t] = arena_string(report->arena,
                                                 text_of(names.items[t]));
    }
    return status;
}

enum status erasure_verify(struct erasure_work *const *works, size_t count,
                           struct diag *diag)
{
    struct arena *arena = &works[0]->arena;
    struct search s = {
        .requests = arena_alloc(arena, count * sizeof(*s.requests)),
        .count = count,
        .all.arena = arena,
        .namesakes = {works, count, .values = &s.all},
        .strangers = {&s.tables, .namesakes = &s.namesakes}};
    enum status status;

    for (size_t i = 0; i < count; i++) {
        s.requests[i] = (struct request){works[i], .common.arena = arena};
        erased_values_add_all(&s.all, works[i]->values);
        s.blind |= works[i]->blind.count > 0;
    }
    status = erasure_tables_list(works[0], true, &s.tables, diag);
    if (status == STATUS_OK)
        status = list_unsearched(&s, diag);
    if (status == STATUS_OK && (s.all.count > 0 || s.blind))
        status = search_all(&s, diag);
    erasure_namesakes_free(&s.namesakes);
    erasure_strangers_free(&s.strangers);
    arena_free(&s.scratch);
    return status;
}
