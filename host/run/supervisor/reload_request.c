#include "run/supervisor/reload_request.h"

#include "app/ipc/control.h"
#include "base/memory.h"

struct reload_waiting {
    struct control_asker *asker;
    struct reload_waiting *next;
};

void reload_request_wait(struct reload_request *request,
                         struct control_asker *asker)
{
    struct reload_waiting *waiting = mem_alloc(sizeof(*waiting));

    waiting->asker = asker;
    waiting->next = request->waiting;
    request->waiting = waiting;
}

static void answer_all(struct reload_request *request,
                       const struct buffer *line)
{
    while (request->waiting != NULL) {
        struct reload_waiting *waiting = request->waiting;

        request->waiting = waiting->next;
        control_answer(waiting->asker, buffer_text(line));
        mem_free(waiting);
    }
}

void reload_request_answer(struct reload_request *request,
                           const struct reload_answer *answer)
{
    struct buffer line = BUFFER_EMPTY;

    result_add(&line, &op_scripts_answer, answer);
    answer_all(request, &line);
    buffer_free(&line);
}
