#include "app/status/status_declaration.h"

static void what_to_do(const struct status_consumer *consumer,
                       struct buffer *sentence)
{
    if (consumer->rebuildable)
        buffer_printf(sentence, "`moontide rebuild %s` rebuilds them",
                      consumer->name);
    else
        buffer_append_string(sentence, "add a reset function to rebuild them");
    if (consumer->change.needs_rebuild == NULL)
        buffer_printf(
            sentence,
            ", `moontide resume %s --accept` keeps them and continues",
            consumer->name);
}

static void what_changed(const struct status_consumer *consumer,
                         struct buffer *sentence)
{
    fingerprint_describe(&consumer->change, sentence);
    buffer_append_string(sentence,
                         " changed since its read models were derived");
    if (consumer->change.reverted)
        buffer_append_string(
            sentence, " (back to the declaration before the last rebuild)");
}

void status_declaration_halted(const struct status_consumer *consumer,
                               struct buffer *sentence)
{
    if (consumer->declared && consumer->registered &&
        consumer->change.verdict != FINGERPRINT_CHANGED) {
        buffer_printf(sentence,
                      "; its previous declaration is restored: restart the "
                      "host or run `moontide resume %s --accept` to continue",
                      consumer->name);
        return;
    }
    if (consumer->declared) {
        buffer_append_string(sentence, ": ");
        what_changed(consumer, sentence);
    }
    buffer_append_string(sentence, "; ");
    what_to_do(consumer, sentence);
    buffer_append_string(
        sentence, ", or restore the previous declaration and restart the host");
    fingerprint_describe_tables(&consumer->change, consumer->tables,
                                consumer->name, sentence);
}

void status_declaration_warn(const struct status_consumer *consumer,
                             struct buffer *sentence)
{
    buffer_printf(sentence, "%s '%s' cannot continue with these scripts: ",
                  consumer->type, consumer->name);
    what_changed(consumer, sentence);
    buffer_append_string(sentence, "; ");
    what_to_do(consumer, sentence);
    fingerprint_describe_tables(&consumer->change, consumer->tables,
                                consumer->name, sentence);
}

void status_declaration_note(const struct status_consumer *consumer,
                             struct buffer *sentence)
{
    enum fingerprint_verdict verdict = consumer->change.verdict;
    bool older = verdict == FINGERPRINT_OLDER_CODE ||
                 (verdict == FINGERPRINT_EQUAL && consumer->has_other_code);
    bool due = verdict == FINGERPRINT_REBUILD_DUE;

    if (consumer->awaits_switch)
        return;
    if (consumer->forecast == FORECAST_UNKNOWN) {
        buffer_printf(sentence,
                      "%s '%s' has a changed declaration; `moontide plan` "
                      "shows whether it can continue",
                      consumer->type, consumer->name);
    } else if (consumer->forecast == FORECAST_REBUILD) {
        buffer_printf(
            sentence, "%s '%s' will be rebuilt %s because ", consumer->type,
            consumer->name,
            consumer->table_in_use
                ? "once its table is free and a host runs these scripts,"
                : "by the next start of the host");
        what_changed(consumer, sentence);
        fingerprint_describe_tables(&consumer->change, consumer->tables,
                                    consumer->name, sentence);
    } else if (older) {
        buffer_printf(sentence, "%s '%s' has data derived by older code",
                      consumer->type, consumer->name);
        if (consumer->rebuildable)
            buffer_printf(sentence,
                          "; run `moontide rebuild %s` to apply the current "
                          "code to all events",
                          consumer->name);
    } else if (due) {
        buffer_printf(
            sentence,
            "%s '%s' needs a rebuild because its revision was raised: until "
            "`moontide rebuild %s` it has data derived by older code",
            consumer->type, consumer->name, consumer->name);
    }
}
