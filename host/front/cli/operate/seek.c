#include "app/ops/operate/op_seek.h"
#include "front/cli/operator.h"

#include <inttypes.h>

static void add_count(struct buffer *out, const char *verb, int64_t count,
                      const char *thing)
{
    buffer_printf(out, ", %s ", verb);
    operator_count(out, count, thing);
}

static void print_result(struct cli *cli, const struct op_call *call)
{
    const struct op_sought *sought = call->data;
    const struct seek_order *order = &sought->order;
    const struct seek_result *r = &sought->result;
    const bool goes_back = order->position < r->before;
    struct buffer out = BUFFER_EMPTY;

    buffer_printf(&out, "%s from position %" PRId64 " to %" PRId64,
                  order->dry_run ? "would move" : "moved", r->before,
                  order->position);
    if (r->skipped > 0 || !goes_back)
        add_count(&out, "skipping", r->skipped, "message");
    if (goes_back)
        add_count(&out, r->new_ids ? "reading" : "repeating", r->repeated,
                  "message");
    if (r->new_ids)
        buffer_append_string(
            &out, goes_back ? " at positions that it has passed, with new ids"
                            : ", with new ids for later rows");
    if (r->undelivered > 0)
        add_count(&out, "and discarding", r->undelivered,
                  "undelivered message");
    if (r->incomplete)
        buffer_printf(&out, "; it %s marked as incomplete",
                      order->dry_run ? "would be" : "is");
    if (r->state == CONSUMER_RUNNING)
        buffer_append_string(&out, "; it is no longer halted");
    else if (!order->dry_run)
        buffer_printf(&out, "; continue with `moontide resume %s%s`",
                      order->name.name,
                      r->reason == HALT_MISSING_HISTORY ? " --accept" : "");
    operator_print(
        cli,
        &(struct operate_result){.type = order->name.type,
                                 .name = order->name.name,
                                 .changed = r->changed,
                                 .unchanged = "is already at that position"},
        out.data);
    buffer_free(&out);
}

enum status cli_seek(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"consumer", "position", NULL};

    return operator_run(cli, positional, print_result, diag);
}
