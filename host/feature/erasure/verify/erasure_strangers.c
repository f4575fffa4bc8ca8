#include "feature/erasure/verify/erasure_strangers.h"

#include "app/tagging.h"
#include "base/sizes.h"
#include "engine/rows/message_copy.h"
#include "feature/erasure/copies/erasure_origins.h"
#include "feature/erasure/copies/erasure_owners.h"
#include "feature/erasure/events/erasure_checks.h"
#include "feature/erasure/events/erasure_search.h"
#include "model/tags/tag_values.h"
#include "store/topic/events/event_stream.h"

#include <stdlib.h>

#define CAUSES_MAX 8 /* the length of a chain of causes that is followed */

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
    return true;
}

static bool is_linked(const struct erasure_work *work, struct text saga,
                      struct text id)
{
    return id.data != NULL && (event_rewrite_is_subject(work->subject, id) ||
                               map_get(&work->links, id) != MAP_ABSENT ||
                               erasure_origins_of(work, saga, id) != 0);
}

/* The type of a stream tells it from the subject's stream with the same number.
 */
static bool is_key_linked(const struct erasure_work *work, struct text saga,
                          const struct erasure_clues *clues,
                          struct arena *arena)
{
    const bool paired = clues->stream.data != NULL && clues->key.data != NULL &&
                        map_get(&work->links, clues->key) == LINK_AMBIGUOUS;

    return is_linked(work, saga,
                     paired
                         ? erasure_work_pair(arena, clues->stream, clues->key)
                         : clues->key);
}

/* The column that names the person of a typed event or of a user's table. */
static struct text person_of(const struct erasure_work *work,
                             const struct erasure_row *row)
{
    const struct erasure_table *t = row->table;
    const struct text id = erasure_tables_tag(row, work->subject);

    if (t->layout->kind == KIND_TYPED && t->type != NULL &&
        t->type->personal != NULL)
        return erasure_tables_tag(
            row, &(struct erasure_subject){.tag = t->type->personal->member});
    return erased_values_any(work->values, id) ? TEXT_NONE : id;
}

enum erasure_verdict erasure_strangers_judge(const struct erasure_work *work,
                                             const struct erasure_row *row,
                                             struct arena *arena,
                                             struct erasure_clues *clues)
{
    const struct erasure_table *t = row->table;
    const enum erasure_kind kind = t->layout->kind;
    struct erasure_census people = {.arena = arena};
    struct message event = {.payload = row->roles[ROLE_PAYLOAD]};
    bool subject;

    *clues = (struct erasure_clues){row->roles[ROLE_STREAM],
                                    row->roles[ROLE_KEY],
                                    erasure_tables_cause(row)};
    if (erasure_strangers_event(row, arena, &event)) {
        erasure_checks_people(work, &event, &people);
        clues->stream = event.aggregate_type;
        clues->key = event.key;
    }
    subject = people.spellings.count > 0 ||
              erasure_owners_named(work, event.payload).subject ||
              is_linked(work, TEXT_NONE, clues->cause) ||
              (kind != KIND_MODEL &&
               is_linked(work, TEXT_NONE, row->roles[ROLE_ID]));
    for (size_t i = 0; kind >= KIND_MODEL && i < t->ncolumns; i++)
        subject |= row->cells[i].data != NULL &&
                   t->columns[i].shape.kind <= DB_KIND_DOCUMENT &&
                   erasure_owners_named(work, row->cells[i]).subject;
    if (subject || event_rewrite_is_subject(
                       work->subject, erasure_tables_tag(row, work->subject)))
        return VERDICT_SUBJECT;
    /* Other people's events may have the subject's keys. */
    if (people.other.data != NULL ||
        (kind > KIND_MODEL && person_of(work, row).data != NULL))
        return VERDICT_STRANGER;
    if (kind == KIND_HANDLER &&
        row->table->columns[t->roles[ROLE_KEY]].shape.kind == DB_KIND_INTEGER &&
        !erasure_work_may_own(work, clues->key))
        clues->key = TEXT_NONE; /* it may be a row number */
    /* A shared key, such as that of a course, is outweighed by a cause. */
    if (kind != KIND_SAGA && clues->cause.data != NULL &&
        clues->key.data != NULL && !erasure_work_owns(work, clues->key) &&
        is_key_linked(work, TEXT_NONE, clues, arena))
        clues->key = TEXT_NONE;
    return is_key_linked(work,
                         kind == KIND_SAGA ? row->roles[ROLE_NAME] : TEXT_NONE,
                         clues, arena)
               ? VERDICT_SUBJECT
               : VERDICT_OPEN;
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

/* Sets *exists, and *other if the stream names one person, who is another. */
static enum status read_stream(struct inquiry *q, struct text type,
                               struct text id, bool *exists, bool *other,
                               struct diag *diag)
{
    struct application *app = q->work->app;
    struct erasure_census people = {.arena = &q->arena};
    struct arena page = ARENA_EMPTY;
    size_t count = SIZE(ERASURE_STREAM_EVENTS);
    int64_t from = 0;
    enum status status = STATUS_OK;

    while (status == STATUS_OK && !people.several &&
           count == SIZE(ERASURE_STREAM_EVENTS)) {
        struct message *events = NULL;

        arena_reset(&page);
        status = event_stream_read(app->store, app->db, type, id, from,
                                   SIZE(ERASURE_STREAM_EVENTS), &page, &events,
                                   &count, diag);
        for (size_t i = 0; status == STATUS_OK && i < count; i++) {
            from = events[i].sequence + 1;
            erasure_checks_people(q->work, &events[i], &people);
        }
    }
    arena_free(&page);
    *exists = from > 0;
    *other = people.other.data != NULL && !people.several &&
             people.spellings.count == 0;
    return status;
}

static enum status is_person(struct inquiry *q, struct text id, bool *other,
                             struct diag *diag)
{
    struct application *app = q->work->app;
    const struct tag_index index = tagging_index(app, app->script);
    struct tag tag = {.name = q->work->subject->tag, .value = id};
    struct message *events;
    size_t count = 0;
    enum status status = STATUS_OK;

    tag_values_fill(script_event_types(app->script), &tag, &q->arena);
    if (tagging_is_used(app->script))
        status = tag_index_read(&index, &tag, 1, 0, 1, &q->arena, &events,
                                &count, diag);
    *other = count > 0;
    return status;
}

/* A number is often the id of unrelated things too, so all streams that have it
 * must be other people's. */
static enum status follow_key(struct inquiry *q, struct text stream,
                              struct text key, bool *other, struct diag *diag)
{
    struct erasure_names *types = &q->strangers->types;
    const bool number = erasure_work_is_number(key);
    bool exists, named = false, nobodys = false;
    enum status status = STATUS_OK;

    if (types->count == 0)
        status = erasure_search_types(q->work, types, diag);
    for (size_t i = 0; status == STATUS_OK && i < types->count; i++) {
        if (stream.data != NULL &&
            !text_equal(stream, text_of(types->items[i])))
            continue;
        status = read_stream(q, text_of(types->items[i]), key, &exists, other,
                             diag);
        named |= *other;
        nobodys |= exists && !*other;
    }
    *other = named && !(number && nobodys);
    if (status != STATUS_OK || *other || (number && nobodys))
        return status;
    return is_person(q, key, other, diag);
}

static enum status ask_key(struct inquiry *q, const struct erasure_clues *clues,
                           bool *other, struct diag *diag)
{
    struct erasure_strangers *s = q->strangers;
    const struct text key = arena_copy(&q->arena, clues->key);
    const struct text name = erasure_work_pair(
        &q->arena, uuid_bytes(&q->work->subject->id),
        erasure_work_pair(&q->arena, clues->stream, key));
    const int64_t known = map_get(&s->answers, name);
    enum status status;
    bool added;

    *other = known == true;
    if (known != MAP_ABSENT || key.len == 0 || !text_utf8_valid(key) ||
        strlen(key.data) < key.len || text_utf8_length(key) > MESSAGE_KEY_MAX)
        return STATUS_OK;
    status = follow_key(q, clues->stream, key, other, diag);
    if (s->answers.count >= SIZE(ERASURE_ANSWERS)) {
        map_clear(&s->answers);
        arena_reset(&s->arena);
    }
    (void)map_put(&s->answers, arena_copy(&s->arena, name), *other, &added);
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
                                      arena_copy(&q->arena, clues.cause)};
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
                                     bool *other, struct diag *diag)
{
    struct inquiry q = {strangers, work, .found = true, .clues = *clues};
    enum status status = STATUS_OK;

    *other = false;
    for (int step = 0; status == STATUS_OK && !*other && q.found &&
                       q.verdict == VERDICT_OPEN && step < CAUSES_MAX;
         step++) {
        if (q.clues.key.data != NULL &&
            !is_key_linked(work, TEXT_NONE, &q.clues, &q.arena))
            status = ask_key(&q, &q.clues, other, diag);
        if (status == STATUS_OK && !*other)
            status = read_cause(&q, q.clues.cause, diag);
        *other |= q.verdict == VERDICT_STRANGER;
    }
    arena_free(&q.arena);
    return status;
}

void erasure_strangers_free(struct erasure_strangers *strangers)
{
    map_free(&strangers->answers);
    arena_free(&strangers->arena);
}
