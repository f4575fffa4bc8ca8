/* The operation that counts failed messages by cause. */
#include "app/ops/ops.h"
#include "engine/operate/operate_dead_letters.h"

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

struct group {
    struct letter latest;
    int64_t count;
};

static void group_members(struct result *r, const void *value)
{
    const struct group *group = value;

    result_string(r, "consumer", group->latest.consumer);
    result_text(r, "cause", cause_of(&group->latest));
    result_integer(r, "count", group->count);
    result_string(r, "reason|null", group->latest.reason);
    result_time(r, "recorded_at", group->latest.recorded_at);
}

static const struct result_type group_type = RESULT(NULL, struct group,
                                                    group_members);

static void groups_members(struct result *r, const void *value)
{
    const struct letters *letters = value;

    op_items(r, "groups", &group_type);
    result_integer(r, "grouped", (int64_t)letters->count);
    result_integer(r, "total", letters->total);
}

static enum status run_groups(struct op_call *call, struct diag *diag)
{
    struct letters letters;
    enum status status = operate_list(&call->env, op_text(call, "consumer"),
                                      &(struct dead_letter_filter){.id = NULL},
                                      LETTERS_MAX, DEAD_LETTER_BARE,
                                      &call->arena, &letters, diag);

    if (status != STATUS_OK)
        return status;
    if (letters.count > 0)
        qsort(letters.items, letters.count, sizeof(*letters.items), compare);
    for (size_t start = 0, end = 0; start < letters.count; start = end) {
        const struct letter *latest = &letters.items[start];

        for (; end < letters.count && compare(latest, &letters.items[end]) == 0;
             end++)
            if (letters.items[end].recorded_at > latest->recorded_at)
                latest = &letters.items[end];
        result_add(&call->items, &group_type,
                   &(struct group){*latest, (int64_t)(end - start)});
    }
    op_write(call, &letters);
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
     .run = run_groups,
     .result = RESULT_OF(struct letters, groups_members)},
    {.name = NULL},
};
