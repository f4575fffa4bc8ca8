#include "app/ops/replay/op_diff.h"
#include "base/key_list.h"
#include "front/cli/operator.h"
#include "front/cli/output.h"

#include <inttypes.h>

static void append_line(struct buffer *out, const struct diff_line *line,
                        bool starts_row)
{
    bool changed = strcmp(line->change, "changed") == 0;
    bool added = line->stored.data == NULL;

    if (starts_row) {
        buffer_append_string(out, changed ? "~ " : added ? "+ " : "- ");
        output_safe(out, line->key);
        buffer_append_char(out, '\n');
    }
    buffer_append_string(out, "    ");
    if (changed) {
        output_safe(out, line->path);
        buffer_append_string(out, ": ");
        output_value(out, line->stored);
        buffer_append_string(out, " -> ");
    }
    output_value(out, changed || added ? line->computed : line->stored);
    buffer_append_char(out, '\n');
}

static void append_table(struct buffer *out, const struct diff_table *t)
{
    static const char *const words[] = {" changed, ", " added, ", " removed, ",
                                        " unchanged\n"};
    const int64_t counts[] = {t->changed, t->added, t->removed, t->unchanged};
    int64_t unlisted = t->changed + t->added + t->removed - t->listed;

    for (size_t i = 0; i < t->nlines; i++)
        append_line(out, &t->lines[i],
                    i == 0 ||
                        !text_equal(t->lines[i].key, t->lines[i - 1].key));
    if (t->listed > 0 && unlisted > 0) {
        operator_count(out, unlisted, "more row");
        buffer_append_string(out, " not listed; see --limit\n");
    }
    buffer_printf(out, "%s%s: ", t->nlines > 0 ? "\n" : "", t->shape.name);
    for (size_t i = 0; i < 4; i++) {
        output_grouped(out, counts[i]);
        buffer_append_string(out, words[i]);
    }
    for (size_t i = 0; i < t->nfields; i++) {
        buffer_append_string(out, "    ");
        output_safe(out, t->fields[i].path);
        buffer_append_string(out, " differs in ");
        operator_count(out, t->fields[i].count, "row");
        buffer_append_char(out, '\n');
    }
}

static void print_keys(FILE *file, const struct diff_table *t)
{
    struct buffer list = BUFFER_EMPTY;

    for (size_t i = 0; i < t->nkeys; i++)
        key_list_write(&list, t->keys[i]);
    fwrite(buffer_text(&list).data, 1, list.len, file);
    buffer_free(&list);
}

static void print_report(struct cli *cli, const struct op_call *call)
{
    const struct diff_report *d = call->data;
    bool only_keys = op_flag(call, "keys");
    FILE *report = only_keys ? cli->err : cli->out;
    struct buffer out = BUFFER_EMPTY;

    if (only_keys)
        print_keys(cli->out, d->tables);
    if (only_keys && cli->quiet)
        return;
    for (size_t i = 0; !only_keys && i < d->ntables; i++)
        append_table(&out, &d->tables[i]);
    operator_count(&out, d->replay.replayed, "message");
    buffer_append_string(&out, " replayed, ");
    operator_count(&out, d->failed, "failure");
    buffer_append_char(&out, '\n');
    for (size_t i = 0; i < d->nfailures; i++) {
        const struct diff_failure *f = &d->failures[i];

        buffer_append_string(&out, "    ");
        operator_count(&out, f->count, "failure");
        buffer_printf(&out, ", first at position %" PRId64 " of %s, key ",
                      f->position, f->topic);
        output_safe(&out, f->key.data != NULL ? f->key : TEXT_LITERAL("?"));
        buffer_append_string(&out, ": ");
        output_safe(&out, text_of(f->reason));
        buffer_append_char(&out, '\n');
    }
    fwrite(out.data, 1, out.len, report);
    buffer_free(&out);
    operator_print_notes(report, &d->notes);
}

enum status cli_diff(struct cli *cli, struct diag *diag)
{
    static const char *const positional[] = {"projection", NULL};

    return operator_run(cli, positional, print_report, diag);
}
