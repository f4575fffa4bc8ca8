#include "feature/erasure/events/erasure_strays.h"

#include "feature/erasure/events/erasure_checks.h"
#include "feature/erasure/events/erasure_due.h"
#include "feature/erasure/events/erasure_recall.h"
#include "feature/erasure/events/erasure_search.h"
#include "feature/erasure/events/erasure_undeclared.h"
#include "feature/erasure/events/json_splice.h"
#include "model/typed/typed_store.h"

/* A line "stray ID" of the request names an event that a scan has found. */
#define STRAY "stray"

struct erasure_stray {
    struct text id, type;
    bool orphan;
};

struct reading {
    struct erasure_work *work;
    struct arena scratch;
    struct map earlier; /* the ids that an earlier run has found */
};

void erasure_strays_add_orphan(struct erasure_work *work, struct text id,
                               struct text type, bool own)
{
    const struct erasure_entry entry = {
        .place = "events",
        .name = arena_string(&work->arena, type),
        .reason =
            own ? "the event has personal members but no subject; set "
                  "personal.stream = true if its stream's id is the subject"
                : "the event has personal members but no subject; add "
                  "the subject in an upcast step",
        .count = 1,
        .unclear = !own,
    };

    erasure_report_add(work->report, &work->report->remaining, &entry, id);
    erasure_due_keep(work, id, type);
}

struct reference {
    const struct erasure_work *work;
    bool found;
};

static void find_link(void *arg, struct json_value leaf)
{
    struct reference *r = arg;

    if (leaf.kind == JSON_STRING)
        leaf.raw = (struct text){leaf.raw.data + 1, leaf.raw.len - 2};
    r->found |= map_get(&r->work->links, leaf.raw) != MAP_ABSENT;
}

/* Whether the event has the id of the subject, or of its events or streams. */
static bool refers(const struct erasure_work *work, const struct message *event)
{
    const struct text texts[] = {event->payload, event->metadata};
    struct reference r = {work,
                          map_get(&work->links, event->key) != MAP_ABSENT};
    struct diag ignored;

    for (size_t i = 0; i < 2; i++)
        if (texts[i].len > 0 &&
            json_check(texts[i], NULL, &ignored) == STATUS_OK)
            json_splice_leaves(json_first(texts[i]), find_link, &r);
    return r.found;
}

static enum status take_event(void *arg, const struct message *event,
                              struct diag *diag)
{
    struct reading *r = arg;
    struct erasure_work *work = r->work;
    struct erasure_strays *strays = work->strays;
    struct arena *arena = work->report->arena;
    const struct event_type *type;
    struct text id;
    bool known, personal;

    (void)diag;
    arena_reset(&r->scratch);
    id = typed_store_id(&r->scratch, &event->id);
    known = map_get(&r->earlier, id) != MAP_ABSENT;
    if (!known && (strays->count >= ERASURE_RECALL_ROWS ||
                   (!erased_values_any(work->values, event->payload) &&
                    !erased_values_any(work->values, event->metadata))))
        return STATUS_OK;
    type = event_types_find(script_event_types(work->app->script), event->type);
    personal = erasure_work_lists(work, event->type) ||
               (type != NULL && erasure_work_erases(work, type));
    if (personal ? !erasure_checks_is_orphan(work, event, &r->scratch)
                 : !known && !refers(work, event))
        return STATUS_OK;
    strays->items = arena_grow(arena, strays->items, strays->count,
                               sizeof(*strays->items));
    strays->items[strays->count++] = (struct erasure_stray){
        arena_copy(arena, id), arena_copy(arena, event->type), personal};
    return STATUS_OK;
}

static enum status read_events(struct reading *r, struct diag *diag)
{
    static const char *const topics[] = {TOPIC_EVENT_STORE,
                                         TOPIC_EVENT_CAPTURE};
    struct erasure_work *work = r->work;
    const struct event_types *types = script_event_types(work->app->script);
    const struct event_filter all = {.ntypes = 0};
    enum status status = STATUS_OK;

    for (size_t i = 0; status == STATUS_OK && i < types->count; i++)
        if (types->items[i].layout != NULL)
            status = erasure_search_typed(work, &types->items[i],
                                          &(struct typed_entry){.size = 0},
                                          take_event, r, diag);
    for (size_t i = 0; status == STATUS_OK && i < 2; i++)
        status = erasure_search_all(work, topics[i], &all, &(int64_t){0},
                                    take_event, r, diag);
    return status;
}

static enum status read_once(struct erasure_work *work, struct diag *diag)
{
    const char *lines = work->request.copies.data, *line;
    struct reading r = {.work = work};
    bool added;
    enum status status;

    while ((line = erasure_work_next_line(&lines, STRAY)) != NULL)
        (void)map_put(&r.earlier, (struct text){line, strcspn(line, "\n")}, 0,
                      &added);
    if (!work->order->scan && r.earlier.count == 0)
        return STATUS_OK;
    db_rollback(work->app->db);
    *work->strays = (struct erasure_strays){.count = 0};
    status = read_events(&r, diag);
    work->strays->read = status == STATUS_OK;
    map_free(&r.earlier);
    arena_free(&r.scratch);
    return status != STATUS_OK ? status
                               : diag_set(diag, STATUS_CONFLICT,
                                          "further events had to be read");
}

enum status erasure_strays_check(struct erasure_work *work, struct diag *diag)
{
    if (!work->strays->read)
        return read_once(work, diag);
    for (size_t i = 0; i < work->strays->count; i++) {
        const struct erasure_stray *stray = &work->strays->items[i];

        if (strstr(buffer_text(&work->copies).data, stray->id.data) != NULL)
            continue; /* an earlier step has reported it */
        if (stray->orphan)
            erasure_strays_add_orphan(work, stray->id, stray->type, false);
        else
            erasure_undeclared_add(work, stray->id, stray->type);
        erasure_work_keep_line(work, STRAY, stray->id);
    }
    return STATUS_OK;
}
