#include "store/source/source_holders.h"

#include "base/clock.h"

#include <stdio.h>

/* A reader of pg_sequences looks like a holder until its first write. It is
 * awaited only this long, because it is most likely a report. */
#define READER_WAIT_US (3 * CLOCK_SECOND)

#define WEAKER "or set settle = \"5s\" to wait that long for each gap"

static enum status take_sequence(void *arg, const struct text *cells,
                                 struct diag *diag)
{
    struct source_sequence *sequence = arg;

    (void)diag;
    sequence->replica = text_equal(cells[0], TEXT_LITERAL("1"));
    (void)source_reader_integer(cells[1], &sequence->id);
    text_clean(cells[2], sequence->name, sizeof(sequence->name));
    (void)source_reader_integer(cells[3], &sequence->increment);
    (void)source_reader_integer(cells[4], &sequence->cache);
    sequence->cycles = text_equal(cells[5], TEXT_LITERAL("1"));
    sequence->guessed = text_equal(cells[6], TEXT_LITERAL("1"));
    return STATUS_OK;
}

enum status source_holders_sequence(struct source_table *table,
                                    struct source_sequence *sequence,
                                    struct diag *diag)
{
    const struct db_value params[] = {
        db_string(table->parts[0].name),
        db_string(table->parts[0].position_column),
        db_string(table->declared->text[SOURCE_POSITION_SEQUENCE])};

    *sequence = (struct source_sequence){.id = 0};
    return source_table_ask(table, SOURCE_QUERY_SEQUENCE, params, 3,
                            take_sequence, sequence, diag);
}

enum status source_holders_check_blocks(const struct source_sequence *s,
                                        struct diag *diag)
{
    if (s->id == 0 || (s->increment == 1 && s->cache == 1 && !s->cycles))
        return STATUS_OK;
    return diag_set(diag, STATUS_CONFIG,
                    "sequence %s has INCREMENT %lld CACHE %lld%s, so several "
                    "writers use positions out of order, and no waiting time "
                    "makes up for that; alter it to INCREMENT 1 CACHE 1 NO "
                    "CYCLE, and make the writers draw one position at a time",
                    s->name, (long long)s->increment, (long long)s->cache,
                    s->cycles ? " CYCLE" : "");
}

enum status source_holders_check(struct source_table *table,
                                 struct source_sequence *s, struct diag *diag)
{
    const char *named = table->declared->text[SOURCE_POSITION_SEQUENCE];
    enum status status = source_holders_sequence(table, s, diag);

    if (status == STATUS_OK)
        status = source_holders_check_blocks(s, diag);
    if (status != STATUS_OK)
        return status;
    if (s->replica)
        return diag_set(
            diag, STATUS_CONFIG,
            "the table is on a replica, which does not show the "
            "writers' open transactions; read the primary, " WEAKER);
    if (s->id == 0 && named != NULL)
        return diag_set(diag, STATUS_CONFIG,
                        "there is no sequence %s; correct `sequence`, " WEAKER,
                        named);
    if (s->id == 0 || s->guessed)
        return diag_set(diag, STATUS_CONFIG,
                        "column %s of %s has no sequence of its own; name the "
                        "writers' sequence with sequence = \"NAME\", " WEAKER,
                        table->parts[0].position_column, table->parts[0].name);
    return STATUS_OK;
}

/* Sets of transactions are lists of ids, each ending with a NUL. */
struct survey {
    const struct buffer *awaited;
    struct buffer all;      /* the current holders */
    struct buffer left;     /* holders that are awaited */
    struct buffer prepared; /* prepared holders that are not awaited */
    char oldest[MARK_BLOCKED_SIZE / 2]; /* "" if all holders are readers */
    bool overdue; /* readers have been awaited long enough */
};

static bool contains(const struct buffer *set, struct text id)
{
    for (size_t at = 0; at < set->len; at += strlen(set->data + at) + 1)
        if (text_equal(text_of(set->data + at), id))
            return true;
    return false;
}

static void add(struct buffer *set, struct text id)
{
    buffer_append_text(set, id);
    buffer_append_char(set, '\0');
}

static enum status take_holder(void *arg, const struct text *cells,
                               struct diag *diag)
{
    struct survey *survey = arg;
    const bool reads = text_equal(cells[3], TEXT_LITERAL("1"));
    const bool awaited = contains(survey->awaited, cells[0]);

    (void)diag;
    if (survey->oldest[0] == '\0' && !reads)
        text_clean(cells[2], survey->oldest, sizeof(survey->oldest));
    add(&survey->all, cells[0]);
    if (awaited && reads && survey->overdue)
        return STATUS_OK;
    if (awaited)
        add(&survey->left, cells[0]);
    else if (text_equal(cells[1], TEXT_LITERAL("1")))
        add(&survey->prepared, cells[0]);
    return STATUS_OK;
}

static void await(struct source_mark *m, const struct buffer *holders)
{
    buffer_clear(&m->holders);
    buffer_append_text(&m->holders, buffer_text(holders));
    if (holders->len == 0 && m->awaited > m->released)
        m->released = m->awaited;
}

enum status source_holders_follow(struct source_mark *m,
                                  struct source_table *table, struct diag *diag)
{
    struct survey survey = {.awaited = &m->holders,
                            .overdue = clock_monotonic() - m->awaited_at >=
                                       READER_WAIT_US};
    struct source_sequence sequence;
    struct db_value param;
    enum status status = source_holders_check(table, &sequence, diag);

    param = db_integer(sequence.id);
    if (status == STATUS_OK)
        status = source_table_ask(table, SOURCE_QUERY_HOLDERS, &param, 1,
                                  take_holder, &survey, diag);
    /* An awaited transaction that is gone may have been prepared, which changes
     * its id. The prepared holders are therefore awaited too. */
    if (survey.left.len < m->holders.len)
        buffer_append_text(&survey.left, buffer_text(&survey.prepared));
    if (status == STATUS_OK)
        await(m, &survey.left);
    if (status == STATUS_OK &&
        (m->holders.len == 0 || m->awaited <= m->state.mark.mark)) {
        m->awaited = m->state.mark.end;
        m->awaited_at = clock_monotonic();
        await(m, &survey.all);
    }
    m->state.settles = m->holders.len > 0 && survey.oldest[0] == '\0';
    if (m->holders.len > 0 && !m->state.settles)
        (void)snprintf(m->state.blocked, sizeof(m->state.blocked),
                       "rows after a gap wait for %s, which holds the sequence "
                       "%s",
                       survey.oldest, sequence.name);
    buffer_free(&survey.all);
    buffer_free(&survey.left);
    buffer_free(&survey.prepared);
    return status;
}
