#include "app/ops/letters/op_dead_letter_groups.h"

#include "base/json_member.h"
#include "engine/operate/operate_dead_letters.h"

#include <inttypes.h>
#include <stdlib.h>

#define LETTERS_MAX 10000

/* Returns the failure reason up to the script line number; the rest often
 * differs for each message. */
static struct text cause_of(const struct letter *letter)
{
    const char *reason = letter->reason != NULL ? letter->reason : "";
    const char *end = strstr(reason, ".lua:");

    if (end == NULL)
        return text_of(reason);
    end += strlen(".lua:");
    end += strspn(end, "0123456789");
    return (struct text){reason, (size_t)(end - reason) + (*end == ':')};
}

static int compare(const void *left, const void *right)
{
    const struct letter *a = left, *b = right;
    int order = strcmp(a->consumer, b->consumer);

    return order != 0 ? order : text_compare(cause_of(a), cause_of(b));
}

static enum status run_groups(struct op_call *call, struct diag *diag)
{
    struct buffer *out = &call->json;
    struct letters letters;
    enum status status = operate_list(&call->env, op_text(call, "consumer"),
                                      &(struct dead_letter_filter){.id = NULL},
                                      LETTERS_MAX, DEAD_LETTER_BARE,
                                      &call->arena, &letters, diag);

    if (status != STATUS_OK)
        return status;
    if (letters.count > 0)
        qsort(letters.items, letters.count, sizeof(*letters.items), compare);
    buffer_append_string(out, "{\"groups\":[");
    for (size_t start = 0, end = 0; start < letters.count; start = end) {
        const struct letter *latest = &letters.items[start];
        bool first = true;

        for (; end < letters.count && compare(latest, &letters.items[end]) == 0;
             end++)
            if (letters.items[end].recorded_at > latest->recorded_at)
                latest = &letters.items[end];
        buffer_append_string(out, start > 0 ? ",{" : "{");
        json_member_string(out, &first, "consumer", latest->consumer);
        json_member_text(out, &first, "cause", cause_of(latest));
        json_member_int64(out, &first, "count", (int64_t)(end - start));
        json_member_string(out, &first, "reason", latest->reason);
        json_member_time(out, &first, "recorded_at", latest->recorded_at);
        buffer_append_char(out, '}');
    }
    buffer_printf(out, "],\"grouped\":%zu,\"total\":%" PRId64 "}",
                  letters.count, letters.total);
    return STATUS_OK;
}

static const struct op_param params[] = {
    {.name = "consumer", .doc = "only this consumer"},
    {.name = NULL},
};

const struct op op_dead_letter_groups[] = {
    {.name = "dead-letters.groups",
     .doc = "Count the first 10,000 failed messages by consumer and cause",
     .params = params,
     .needs = OP_DECLARATIONS,
     .run = run_groups},
    {.name = NULL},
};
