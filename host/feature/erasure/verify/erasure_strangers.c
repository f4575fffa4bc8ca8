#include "feature/erasure/verify/erasure_strangers.h"

#include "app/tagging.h"
#include "base/sizes.h"
#include "engine/rows/message_copy.h"
#include "feature/erasure/copies/erasure_origins.h"
#include "feature/erasure/copies/erasure_owners.h"
#include "feature/erasure/events/erasure_search.h"
#include "model/tags/tag_values.h"
#include "store/topic/events/event_stream.h"

#include <stdlib.h>

#define CAUSES_MAX 8 /* the length of a chain of causes that is followed */
#define TAGGED_MAX                                                             \
    20 /* the events of an id among which one must be personal                 \
        */

bool erasure_strangers_event(const struct erasure_row *row, struct arena *arena,
                             struct message *event)
{
    const struct text *roles = row->roles;
    struct diag ignored;

    if (row->table->layout->kind == KIND_LETTER)
        return roles[ROLE_PAYLOAD].data != NULL &&
               message_copy_read(roles[ROLE_PAYLOAD], arena, event, &ignored) ==
                   STATUS_OK;
    if (row->table->layout->kind != KIND_EVENT)
        return false;
    *event = (struct message){
        .type = arena_copy(arena, roles[ROLE_NAME]),
        .revision = (int)strtol(arena_string(arena, roles[ROLE_NUMBER]), NULL,
                                10),
        .key = roles[ROLE_KEY],
        .aggregate_type = roles[ROLE_STREAM],
        .aggregate_id = roles[ROLE_STREAM].data != NULL ? roles[ROLE_KEY]
                                                        : TEXT_NONE,
        .payload = roles[ROLE_PAYLOAD],
        .metadata = roles[ROLE_METADATA],
        .sequence = MESSAGE_NO_SEQUENCE};
    (void)uuid_parse(roles[ROLE_ID], &event->id); /* for its correction */
    return true;
}

void erasure_strangers_people(const struct erasure_work *work,
                              const struct erasure_row *row,
                              erasure_person_fn fn, void *arg)
{
    const struct erasure_table *t = row->table;
    struct erasure_person who = {work->subject->tag,
                                 .id = erasure_tables_tag(row, work->subject)};
    struct arena scratch = ARENA_EMPTY;
    struct message event;

    if (erasure_strangers_event(row, &scratch, &event))
        erasure_checks_each_person(work, &event, fn, arg);
    arena_free(&scratch);
    if (t->layout->kind != KIND_TYPED)
        return;
    if (t->type != NULL && t->type->personal != NULL) {
        who.rule = t->type->personal;
        who.tag = who.rule->subject;
        who.id = erasure_tables_tag(
            row, &(struct erasure_subject){.tag = who.rule->member});
    }
    if (who.id.len > 0)
        fn(arg, &who);
}

/* Whom some events name. A declared subject outweighs an undeclared member. */
struct people {
    const struct erasure_work *work;
    struct arena *arena;
    struct text other;
    bool subject, declared, several;
};

static void take_person(void *arg, const struct erasure_person *who)
{
    struct people *p = arg;
    const bool declared = who->rule != NULL;

    if (text_equal(who->tag, p->work->subject->tag) &&
        event_rewrite_is_subject(p->work->subject, who->id)) {
        p->subject = true;
    } else if (p->other.data == NULL || declared > p->declared) {
        p->other = arena_copy(p->arena, who->id);
        p->declared = declared;
        p->several = false;
    } else if (declared == p->declared) {
        p->several |= !text_equal(p->other, who->id);
    }
}

static bool is_linked(const struct erasure_work *work, struct text id)
{
    return id.data != NULL && (event_rewrite_is_subject(work->subject, id) ||
                               map_get(&work->links, id) != MAP_ABSENT ||
                               erasure_origins_of(work, TEXT_NONE, id) != 0);
}

static struct erasure_named named_in(const struct erasure_work *work,
                                     const struct erasure_row *row,
                                     struct text payload)
{
    const struct erasure_table *t = row->table;
    struct erasure_named all = erasure_owners_named(work, payload);

    for (size_t i = 0; t->layout->kind >= KIND_MODEL && i < t->ncolumns; i++) {
        if (row->cells[i].data != NULL &&
            t->columns[i].shape.kind <= DB_KIND_DOCUMENT) {
            const struct erasure_named one = erasure_owners_named(
                work, row->cells[i]);

            all.subject |= one.subject;
            all.surely |= one.surely;
        }
    }
    all.surely |= event_rewrite_is_subject(
        work->subject, erasure_tables_tag(row, work->subject));
    return all;
}

/* Removes the key from the clues, unless it may lead to another subject. */
static enum erasure_verdict judge_key(const struct erasure_work *work,
                                      const struct erasure_row *row,
                                      struct arena *arena,
                                      struct erasure_clues *clues)
{
    const enum erasure_kind kind = row->table->layout->kind;
    const bool number = erasure_work_is_number(clues->key);
    const bool bare = number && clues->stream.data == NULL;
    const struct text key = number && !bare
                                ? erasure_work_pair(arena, clues->stream,
                                                    clues->key)
                                : clues->key;
    const bool linked = is_linked(work, key);

    /* A handler may write anybody's data under a key. */
    if (linked || bare || kind == KIND_HANDLER)
        clues->key = TEXT_NONE;
    if (kind == KIND_SAGA &&
        erasure_origins_of(work, row->roles[ROLE_NAME], key) != 0)
        return VERDICT_SUBJECT;
    /* Other people's events and rows may have the subject's keys. */
    if (!linked || clues->person.data != NULL ||
        (kind > KIND_MODEL &&
         erasure_tables_tag(row, work->subject).data != NULL &&
         !erased_values_any(work->values,
                            erasure_tables_tag(row, work->subject))))
        return VERDICT_OPEN;
    if (!bare && erasure_work_owns(work, key))
        return VERDICT_SUBJECT;
    /* A shared key, such as that of a course, is outweighed by a cause. */
    return bare || kind == KIND_HANDLER ||
                   (kind != KIND_SAGA && clues->cause.data != NULL)
               ? VERDICT_NUMBER
               : VERDICT_SUBJECT;
}

enum erasure_verdict erasure_strangers_judge(const struct erasure_work *work,
                                             const struct erasure_row *row,
                                             struct arena *arena,
                                             struct erasure_clues *clues)
{
    struct people people = {work, .arena = arena};
    struct message event = {.payload = row->roles[ROLE_PAYLOAD]};
    struct erasure_named named;
    enum erasure_verdict verdict;

    erasure_strangers_people(work, row, take_person, &people);
    *clues = (struct erasure_clues){
        row->roles[ROLE_STREAM], row->roles[ROLE_KEY],
        erasure_tables_cause(row, arena), people.other};
    if (erased_values_equal(work->values, clues->person))
        clues->person = TEXT_NONE; /* a name */
    if (erasure_strangers_event(row, arena, &event)) {
        clues->stream = event.aggregate_type;
        clues->key = event.key;
    }
    named = named_in(work, row, event.payload);
    if (people.subject || named.surely || is_linked(work, clues->cause) ||
        (row->table->layout->kind != KIND_MODEL &&
         is_linked(work, row->roles[ROLE_ID])))
        return VERDICT_SUBJECT;
    if (people.declared)
        return VERDICT_STRANGER;
    verdict = judge_key(work, row, arena, clues);
    return verdict == VERDICT_OPEN && named.subject ? VERDICT_NUMBER : verdict;
}

/* --- following clues ------------------------------------------------------ */

struct inquiry {
    struct erasure_strangers *strangers;
    struct erasure_work *work;
    struct arena arena;
    /* of the event that was read last */
    bool found;
    enum erasure_verdict verdict;
    struct erasure_clues clues;
};

static enum status read_stream(struct inquiry *q, struct text type,
                               struct text id, struct people *people,
                               struct diag *diag)
{
    struct application *app = q->work->app;
    struct arena page = ARENA_EMPTY;
    size_t count = SIZE(ERASURE_STREAM_EVENTS);
    int64_t from = 0;
    enum status status = STATUS_OK;

    while (status == STATUS_OK && !(people->several && people->declared) &&
           count == SIZE(ERASURE_STREAM_EVENTS)) {
        struct message *events = NULL;

        arena_reset(&page);
        status = event_stream_read(app->store, app->db, type, id, from,
                                   SIZE(ERASURE_STREAM_EVENTS), &page, &events,
                                   &count, diag);
        for (size_t i = 0; status == STATUS_OK && i < count; i++) {
            from = events[i].sequence + 1;
            erasure_checks_each_person(q->work, &events[i], take_person,
                                       people);
        }
    }
    arena_free(&page);
    return status;
}

/* Without a type, it reads the streams of all types. */
static enum status read_streams(struct inquiry *q, struct text type,
                                struct text id, struct people *people,
                                struct diag *diag)
{
    struct erasure_names *types = &q->strangers->types;
    enum status status = STATUS_OK;

    if (types->count == 0)
        status = erasure_search_types(q->work, types, diag);
    for (size_t i = 0; status == STATUS_OK && i < types->count; i++)
        if (type.data == NULL || text_equal(type, text_of(types->items[i])))
            status = read_stream(q, text_of(types->items[i]), id, people, diag);
    return status;
}

static bool is_storable(struct text key)
{
    return key.len > 0 && text_utf8_valid(key) &&
           memchr(key.data, '\0', key.len) == NULL &&
           text_utf8_length(key) <= MESSAGE_KEY_MAX;
}

/* A subject is known by a personal event with its tag, or in its own stream. */
static enum status follow_person(struct inquiry *q, struct text id,
                                 enum erasure_verdict *verdict,
                                 struct diag *diag)
{
    struct application *app = q->work->app;
    const struct tag_index index = tagging_index(app, app->script);
    struct tag tag = {.name = q->work->subject->tag, .value = id};
    struct people tagged = {q->work, .arena = &q->arena}, own = tagged;
    struct message *events;
    size_t count = 0;
    enum status status = STATUS_OK;

    if (!is_storable(id))
        return STATUS_OK;
    tag_values_fill(script_event_types(app->script), &tag, &q->arena);
    /* The index of tags has no captured or typed event. */
    tagged.declared = erasure_namesakes_know(q->strangers->namesakes, id);
    if (!tagged.declared && tagging_is_used(app->script))
        status = tag_index_read(&index, &tag, 1, 0, TAGGED_MAX, &q->arena,
                                &events, &count, diag);
    for (size_t i = 0; status == STATUS_OK && !tagged.declared && i < count;
         i++)
        erasure_checks_each_person(q->work, &events[i], take_person, &tagged);
    if (status == STATUS_OK && !tagged.declared)
        status = read_streams(q, TEXT_NONE, id, &own, diag);
    if (tagged.declared || (own.declared && text_equal(own.other, id)))
        *verdict = erasure_work_is_number(id) ? VERDICT_LIKELY
                                              : VERDICT_STRANGER;
    return status;
}

static enum status follow_key(struct inquiry *q, struct text stream,
                              struct text key, enum erasure_verdict *verdict,
                              struct diag *diag)
{
    struct people people = {q->work, .arena = &q->arena};
    const enum status status = read_streams(q, stream, key, &people, diag);

    if (status != STATUS_OK || people.subject)
        return status;
    if (people.other.data == NULL || people.several)
        return erasure_work_is_number(key)
                   ? STATUS_OK
                   : follow_person(q, key, verdict, diag);
    if (!people.declared)
        return follow_person(q, people.other, verdict, diag);
    *verdict = VERDICT_STRANGER;
    return STATUS_OK;
}

/* Follows the key and the person of the current clues. */
static enum status ask(struct inquiry *q, enum erasure_verdict *verdict,
                       struct diag *diag)
{
    struct erasure_strangers *s = q->strangers;
    const struct erasure_clues *clues = &q->clues;
    const struct text name = erasure_work_pair(
        &q->arena,
        erasure_work_pair(&q->arena, uuid_bytes(&q->work->subject->id),
                          clues->person),
        erasure_work_pair(&q->arena, clues->stream, clues->key));
    const int64_t known = map_get(&s->answers, name);
    enum status status = STATUS_OK;
    bool added;

    *verdict = known != MAP_ABSENT ? (enum erasure_verdict)known : VERDICT_OPEN;
    if (known != MAP_ABSENT)
        return STATUS_OK;
    if (is_storable(clues->key))
        status = follow_key(q, clues->stream, clues->key, verdict, diag);
    if (status == STATUS_OK && *verdict == VERDICT_OPEN)
        status = follow_person(q, clues->person, verdict, diag);
    if (s->answers.count >= SIZE(ERASURE_ANSWERS)) {
        map_clear(&s->answers);
        arena_reset(&s->arena);
    }
    (void)map_put(&s->answers, arena_copy(&s->arena, name), *verdict, &added);
    return status;
}

static enum status take_cause(void *arg, const struct erasure_row *row,
                              struct diag *diag)
{
    struct inquiry *q = arg;
    struct erasure_clues clues;

    (void)diag;
    q->found = true;
    q->verdict = erasure_strangers_judge(q->work, row, &q->arena, &clues);
    q->clues = (struct erasure_clues){arena_copy(&q->arena, clues.stream),
                                      arena_copy(&q->arena, clues.key),
                                      arena_copy(&q->arena, clues.cause),
                                      arena_copy(&q->arena, clues.person)};
    return STATUS_OK;
}

static enum status read_cause(struct inquiry *q, struct text cause,
                              struct diag *diag)
{
    const struct erasure_tables *tables = q->strangers->tables;
    struct uuid id;
    enum status status = STATUS_OK;

    q->found = false;
    if (cause.data == NULL || !uuid_parse(cause, &id))
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && !q->found && i < tables->count;
         i++) {
        const struct erasure_table *t = &tables->items[i];
        const enum erasure_kind kind = t->layout->kind;

        if (t->readable &&
            (kind == KIND_EVENT || kind == KIND_TYPED || kind == KIND_STATE ||
             t->layout->table == TABLE_JOBS))
            status = erasure_tables_read(q->work, t, &id, take_cause, q, diag);
    }
    return status;
}

enum status erasure_strangers_follow(struct erasure_strangers *strangers,
                                     struct erasure_work *work,
                                     const struct erasure_clues *clues,
                                     enum erasure_verdict *verdict,
                                     struct diag *diag)
{
    struct inquiry q = {strangers, work, .found = true, .clues = *clues};
    enum status status = STATUS_OK;

    *verdict = VERDICT_OPEN;
    for (int step = 0; status == STATUS_OK && q.found &&
                       q.verdict < VERDICT_SUBJECT && step < CAUSES_MAX;
         step++) {
        status = ask(&q, &q.verdict, diag);
        if (q.verdict == VERDICT_LIKELY) { /* a cause may outweigh it */
            *verdict = VERDICT_LIKELY;
            q.verdict = VERDICT_OPEN;
        }
        if (status == STATUS_OK && q.verdict == VERDICT_OPEN)
            status = read_cause(&q, q.clues.cause, diag);
    }
    if (q.verdict >= VERDICT_SUBJECT)
        *verdict = q.verdict;
    arena_free(&q.arena);
    return status;
}

void erasure_strangers_free(struct erasure_strangers *strangers)
{
    map_free(&strangers->answers);
    arena_free(&strangers->arena);
}
