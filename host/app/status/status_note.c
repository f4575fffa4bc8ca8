#include "app/status/status_note.h"

#include "app/status/status_declaration.h"
#include "app/status/status_word.h"
#include "engine/rows/registry.h"

#include <inttypes.h>

static void replay_note(const struct status_consumer *consumer,
                        struct buffer *sentence)
{
    if (consumer->replay_through == 0)
        return;
    buffer_printf(sentence,
                  "%s '%s' is replaying its history: %" PRId64
                  " %%, position %" PRId64 " of %" PRId64,
                  consumer->type, consumer->name,
                  status_replay_percent(consumer), consumer->position,
                  consumer->replay_through);
    if (!status_word_is_in(consumer, CONSUMER_RUNNING)) {
        buffer_printf(sentence, "; it waits while it is %s", consumer->state);
    } else if (consumer->left_us != STATUS_UNKNOWN) {
        buffer_append_string(sentence, ", about ");
        status_word_age(sentence, consumer->left_us + CLOCK_SECOND - 1);
        buffer_append_string(sentence, " left");
    } else if (consumer->rate >= 0) {
        buffer_append_string(sentence,
                             "; it made no progress during this check");
    }
}

static void incomplete_note(const struct status_consumer *consumer,
                            struct buffer *sentence)
{
    if (consumer->incomplete_through == 0)
        return;
    buffer_printf(sentence,
                  "%s '%s' is incomplete up to position %" PRId64
                  ": unread messages were deleted from its topic, or skipped "
                  "by `moontide seek`",
                  consumer->type, consumer->name, consumer->incomplete_through);
}

static enum status_code declaration_code(const struct status_consumer *consumer)
{
    if (consumer->forecast == FORECAST_UNKNOWN)
        return CODE_NEEDS_PLAN;
    return consumer->forecast == FORECAST_REBUILD ? CODE_REBUILD_PENDING
                                                  : CODE_OLDER_CODE;
}

static void keep(struct status_report *report, enum status_code code,
                 struct buffer *sentence)
{
    if (sentence->len > 0)
        status_word_keep(report, false, code, sentence);
}

void status_note_find(struct status_report *report)
{
    struct buffer sentence = BUFFER_EMPTY;

    for (size_t i = 0; i < report->nconsumers; i++) {
        const struct status_consumer *consumer = &report->consumers[i];

        replay_note(consumer, &sentence);
        keep(report, CODE_REPLAYING, &sentence);
        status_declaration_note(consumer, &sentence);
        keep(report, declaration_code(consumer), &sentence);
        incomplete_note(consumer, &sentence);
        keep(report, CODE_INCOMPLETE, &sentence);
    }
    buffer_free(&sentence);
}

int64_t status_replay_percent(const struct status_consumer *consumer)
{
    if (consumer->replay_through <= 0)
        return 100;
    return (int64_t)(100.0 * (double)consumer->position /
                     (double)consumer->replay_through);
}
