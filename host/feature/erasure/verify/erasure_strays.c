#include "feature/erasure/verify/erasure_strays.h"

#include "feature/erasure/copies/erasure_tables.h"
#include "feature/erasure/erasure_indexes.h"
#include "feature/erasure/events/erasure_checks.h"
#include "feature/erasure/events/erasure_due.h"
#include "feature/erasure/events/erasure_events.h"
#include "feature/erasure/verify/erasure_strangers.h"
#include "model/typed/typed_layout.h"

#define STRAY "stray"

#define UNDECLARED                                                             \
    "an earlier run found an erased value in it; declare the member as "       \
    "personal, and forget the subject again"
#define UNREAD                                                                 \
    "an earlier run found an erased value in it, and the user lacks SELECT "   \
    "on a table of events; grant it, or check the event yourself"

struct stray {
    struct erasure_work *work;
    struct text id;
    bool found;
};

static void report(const struct stray *s, const char *type, const char *reason)
{
    struct erasure_work *work = s->work;
    const struct erasure_entry entry = {
        "events", .name = type, .reason = reason, .count = 1, .unclear = true};

    if (map_get(&work->accounted, s->id) == MAP_ABSENT)
        erasure_report_add(work->report, &work->report->remaining, &entry,
                           s->id);
    erasure_due_keep(work, s->id, TEXT_NONE);
    erasure_work_keep_line(work, STRAY, s->id);
}

/* For the row of a typed event with personal members. */
static bool lacks_subject(const struct erasure_row *row)
{
    const struct event_type *type = row->table->type;
    const size_t at = erasure_indexes_subject(type)->column;
    const struct erasure_subject column = {
        .tag = text_of(type->layout->tables->columns[at].name)};

    return erasure_tables_tag(row, &column).data == NULL;
}

static enum status take_event(void *arg, const struct erasure_row *row,
                              struct diag *diag)
{
    struct stray *s = arg;
    struct erasure_work *work = s->work;
    const struct erasure_table *t = row->table;
    struct message event;

    (void)diag;
    s->found = true;
    if (erasure_strangers_event(row, &work->arena, &event)) {
        if (!erasure_work_lists(work, event.type))
            report(s, event.type.data, UNDECLARED);
        else if (erasure_checks_is_orphan(work, &event, &work->arena))
            report(s, event.type.data, ERASURE_ORPHAN);
    } else if (t->type == NULL || !erasure_work_erases(work, t->type)) {
        report(s, t->owner, UNDECLARED);
    } else if (lacks_subject(row)) {
        report(s, t->owner, ERASURE_ORPHAN);
    }
    return STATUS_OK;
}

static enum status look_up(struct stray *s, const struct erasure_tables *tables,
                           struct diag *diag)
{
    struct uuid id;
    bool unread = false;
    enum status status = STATUS_OK;

    if (!uuid_parse(s->id, &id))
        return STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && !s->found && i < tables->count;
         i++) {
        const struct erasure_table *t = &tables->items[i];

        if (t->layout->kind != KIND_EVENT && t->layout->kind != KIND_TYPED)
            continue;
        if (t->readable)
            status = erasure_tables_read(s->work, t, &id, take_event, s, diag);
        unread |= !t->readable && !t->alien;
    }
    if (unread && !s->found)
        report(s, NULL, UNREAD);
    return status;
}

enum status erasure_strays_report(struct erasure_work *work, struct diag *diag)
{
    const char *lines = work->request.copies.data;
    const char *line = erasure_work_next_line(&lines, STRAY);
    struct erasure_tables tables;
    enum status status;

    if (line == NULL || work->repeats)
        return STATUS_OK;
    status = erasure_tables_list(work, true, &tables, diag);
    for (; status == STATUS_OK && line != NULL;
         line = erasure_work_next_line(&lines, STRAY))
        status = look_up(
            &(struct stray){work, {line, strcspn(line, "\n")}, false}, &tables,
            diag);
    return status;
}
