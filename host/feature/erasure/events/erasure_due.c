#include "feature/erasure/events/erasure_due.h"

/* A line "events ID" of the request names an event that is still due. */
#define DUE     "events"
#define DUE_ALL "all"
/* A line "due-type NAME" names the type of such events. */
#define DUE_TYPE "due-type"

void erasure_due_keep(struct erasure_work *work, struct text id,
                      struct text type)
{
    erasure_work_keep_line(work, DUE, id);
    erasure_work_account_for(work, id);
    if (type.data != NULL)
        erasure_work_keep_line(work, DUE_TYPE, type);
}

void erasure_due_keep_all(struct erasure_work *work)
{
    erasure_work_keep_line(work, DUE, TEXT_LITERAL(DUE_ALL));
}

bool erasure_due_has(const struct erasure_work *work, struct text id)
{
    const char *lines = work->request.copies.data, *line;

    while ((line = erasure_work_next_line(&lines, DUE)) != NULL) {
        const struct text due = {line, strcspn(line, "\n")};

        if (text_equal(due, id) || text_equal(due, TEXT_LITERAL(DUE_ALL)))
            return true;
    }
    return false;
}

bool erasure_due_in_store(const struct erasure_work *work)
{
    const char *lines = work->request.copies.data, *line;

    while ((line = erasure_work_next_line(&lines, DUE_TYPE)) != NULL)
        if (erasure_work_lists(work, (struct text){line, strcspn(line, "\n")}))
            return true;
    return work->takes_new || erasure_due_has(work, TEXT_NONE);
}

void erasure_due_report_lost(struct erasure_work *work,
                             const struct event_types *types)
{
    const char *lines = work->request.copies.data, *line;
    bool lost = false;

    while ((line = erasure_work_next_line(&lines, DUE_TYPE)) != NULL) {
        const struct text name = arena_copy(
            &work->arena, (struct text){line, strcspn(line, "\n")});
        const struct event_type *type = event_types_find(types, name);

        if (erasure_work_lists(work, name) ||
            (type != NULL && erasure_work_erases(work, type)))
            continue;
        erasure_work_remaining(
            work, "events", NULL, name.data,
            "an event was not erased, and its type is no longer personal; "
            "declare it, or forget the subject again to keep the event");
        erasure_work_keep_line(work, DUE_TYPE, name);
        lost = true;
    }
    lines = work->request.copies.data;
    while (lost && (line = erasure_work_next_line(&lines, DUE)) != NULL)
        erasure_work_keep_line(work, DUE,
                               (struct text){line, strcspn(line, "\n")});
}
