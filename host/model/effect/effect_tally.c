#include "model/effect/effect_tally.h"

#include "base/telemetry/metrics.h"

void effect_tally_add(struct effect_tally *tally, const char *source,
                      const char *kind, struct text target)
{
    struct buffer *entries = &tally->entries;

    buffer_append(entries, source, strlen(source) + 1);
    buffer_append_string(entries, kind);
    buffer_append_char(entries, ':');
    buffer_append(entries, target.data, strnlen(target.data, target.len));
    buffer_append_char(entries, '\0');
}

void effect_tally_flush(struct effect_tally *tally, struct metrics *metrics)
{
    for (size_t at = 0; at < tally->entries.len;) {
        const char *source = tally->entries.data + at;
        const char *target = source + strlen(source) + 1;

        metrics_add(metrics, METRIC_HANDLER_EFFECTS, source, target, 1);
        at += (size_t)(target - source) + strlen(target) + 1;
    }
    buffer_clear(&tally->entries);
}
