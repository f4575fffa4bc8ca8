#include "app/ops/operate/operate_json.h"

#include "base/json_member.h"

void operate_json_result(struct buffer *out,
                         const struct operate_result *result)
{
    bool first = true;

    buffer_append_char(out, '{');
    json_member_string(out, &first, "consumer", result->name);
    json_member_string(out, &first, "type", result->type);
    json_member_bool(out, &first, "changed", result->changed);
    json_member_string(out, &first, "state_before",
                       consumer_state_word(result->before));
    if (result->reason_before != HALT_NONE)
        json_member_string(out, &first, "halt_reason_before",
                           halt_reason_word(result->reason_before));
    if (!result->gone)
        json_member_string(out, &first, "state",
                           consumer_state_word(result->after));
    if (!result->gone && result->reason_after != HALT_NONE)
        json_member_string(out, &first, "halt_reason",
                           halt_reason_word(result->reason_after));
    json_member_bool(out, &first, "gone", result->gone);
    json_member_int64(out, &first, "retried", result->retried);
    json_member_int64(out, &first, "undelivered_removed", result->undelivered);
    json_member_int64(out, &first, "skips", result->skipped);
    json_member_int64(out, &first, "checkpoints_removed", result->checkpoints);
    if (result->unread != NULL)
        json_member_string(out, &first, "unread_topic", result->unread);
    if (result->declaration_accepted)
        json_member_bool(out, &first, "declaration_accepted", true);
    if (result->incomplete_through > 0)
        json_member_int64(out, &first, "incomplete_through",
                          result->incomplete_through);
    buffer_append_char(out, '}');
}

void operate_json_rebuild(struct buffer *out, const struct rebuild_order *order,
                          const struct rebuild_report *report)
{
    bool first = true;
    const struct rebuild_result *result = &report->result;

    buffer_append_char(out, '{');
    json_member_string(out, &first, "consumer", order->consumer);
    if (report->side_by_side) {
        json_member_bool(out, &first, "changed", result->changed);
        json_member_string(out, &first, "phase", report->phase);
        buffer_append_char(out, '}');
        return;
    }
    if (order->keys != NULL) {
        if (order->keys->recreates)
            json_member_text(out, &first, "key", order->keys->keys[0]);
        json_member_bool(out, &first, "changed", report->rebuilt.keys > 0);
        json_member_int64(out, &first, "messages", report->rebuilt.messages);
        json_member_int64(out, &first, "keys", report->rebuilt.keys);
        json_member_int64(out, &first, "absent", report->rebuilt.absent);
        json_member_int64(out, &first, "skipped", report->rebuilt.skipped);
        buffer_append_char(out, '}');
        return;
    }
    json_member_bool(out, &first, "changed", result->changed);
    json_member_string(out, &first, "state_before",
                       consumer_state_word(result->was));
    json_member_string(
        out, &first, "state",
        consumer_state_word(result->changed ? CONSUMER_RUNNING : result->was));
    json_member_int64(out, &first, "epoch", result->epoch);
    if (result->replay_through != CHECKPOINT_NONE)
        json_member_int64(out, &first, "replay_through",
                          result->replay_through);
    if (report->table != NULL)
        json_member_string(out, &first, "table", report->table);
    buffer_append_char(out, '}');
}
