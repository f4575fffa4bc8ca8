/* Draft -- draws one valid event of the application in this folder. */
#ifndef SPEC_FUZZ_APPLICATION_DRAFT_H
#define SPEC_FUZZ_APPLICATION_DRAFT_H

#include "store/topic/events/append.h"
#include "writer.h"

#define OWN_PREFIX "app." /* of the application's types */

enum entrance {
    ENTRANCE_APPEND,
    ENTRANCE_EMIT,
    ENTRANCE_INBOX,
    ENTRANCE_COMMAND
};

struct kind {
    const char *type;    /* NULL: any type, aggregate type and payload */
    const char *answers; /* the type of the saga's message */
    enum entrance entrance;
};

static const struct kind kinds[] = {
    {.type = "app.Noted"},
    {.type = "app.Legacy"},
    {.type = "app.Removed"},
    {.type = "app.Claimed"},
    {.type = "app.Asked"},
    {.type = "app.Priced", .answers = "app.Quote"},
    {.type = "app.Packed"},
    {.type = "app.Scanned"},
    {.type = "app.Ordered"},
    {.type = "app.Paid", .answers = "app.Pay"},
    {.type = "app.Declined", .answers = "app.Pay"},
    {.type = "app.Voided", .answers = "app.Void"},
    {.type = "app.Captured", .entrance = ENTRANCE_EMIT},
    {.type = "app.Wanted", .entrance = ENTRANCE_EMIT},
    {.type = "book", .entrance = ENTRANCE_COMMAND},
    {.type = NULL},
};

struct draft {
    const struct kind *kind;
    enum entrance entrance;
    struct append_event event;
    int n;
    int fate, later; /* see common.stumble; `later` is for jobs and deadlines */
    struct text ref, text;
    bool ends_batch;
    bool waits; /* deadlines and delays pass after the batch */
};

static bool draft_is(const struct draft *d, const char *type)
{
    return text_equal(d->event.type, text_of(type));
}

static struct text draw_foreign_type(struct writer *w)
{
    const struct text name = draw_name(w, 255);

    return strncmp(name.data, OWN_PREFIX, strlen(OWN_PREFIX)) == 0
               ? TEXT_LITERAL("*")
               : name;
}

/** Draws everything but the payload and the metadata. */
static void draft_begin(struct draft *d, struct writer *w, int n, bool plain)
{
    const unsigned kind = draw(w), style = draw(w), fates = draw(w);

    *d = (struct draft){
        .kind = &kinds[kind % COUNT(kinds)],
        .n = n,
        .fate = fates % 8 < 4 ? (int)fates % 8 : 0,
        .later = fates / 8 % 8 < 4 ? (int)fates / 8 % 8 : 0,
        .ends_batch = kind >= 192,
        .waits = kind >= 240,
    };
    w->style = plain ? 0 : style;
    w->random = style + 256 * (unsigned)n;
    w->big = false;
    w->allows_big = d->kind->entrance != ENTRANCE_COMMAND;
    d->entrance = d->kind->entrance;
    d->event = (struct append_event){
        .aggregate_type = TEXT_LITERAL("app.thing"),
        .type = text_of(d->kind->type),
        .has_revision = true,
        .has_id = true,
        .id = {{[0] = 0xF0, [6] = 0x40, [8] = 0x80, [15] = (uint8_t)n}},
    };
    d->event.key = d->event.aggregate_id = draw_name(w, 255);
    d->ref = draw_name(w, 200); /* the limit of an association */
    d->text = draw_text(w);
    if (d->kind->type == NULL) {
        d->event.type = draw_foreign_type(w);
        d->event.aggregate_type = draw_foreign_type(w);
    } else if (d->entrance == ENTRANCE_APPEND && fates >= 192) {
        d->entrance = ENTRANCE_INBOX;
    }
}

/** Writes the member `index` of those that the handlers read. */
static void write_own_member(struct writer *w, const struct draft *d,
                             bool *first, unsigned index)
{
    static const char *const names[] = {"n",   "fate", "later",
                                        "ref", "at",   "text"};
    const int numbers[] = {d->n, d->fate, d->later};
    const struct text texts[] = {
        d->ref, TEXT_LITERAL("2030-01-02T10:00:00+01:00"), d->text};
    const bool renamed = index == 3 && draft_is(d, "app.Legacy");

    write_name(w, first, text_of(renamed ? "old" : names[index]));
    if (index < COUNT(numbers))
        write_integer(w, numbers[index]);
    else
        write_string(w, texts[index - COUNT(numbers)]);
}

static void write_other_member(struct writer *w, bool *first)
{
    static const char *const taken[] = {"n",  "fate", "later", "ref",
                                        "at", "text", "old",   "big"};
    struct text name = draw_text(w);

    /* SQLite, which checks the rules, ends a name at its first NUL. */
    for (size_t i = 0; i < COUNT(taken); i++)
        if (strcmp(name.data, taken[i]) == 0)
            name = TEXT_LITERAL("data");
    write_name(w, first, name);
    write_value(w, NESTING_MAX);
}

static void write_payload(struct writer *w, const struct draft *d)
{
    const bool typed = draft_is(d, "app.Wanted");
    const unsigned own = typed ? 5 : 6, others = typed ? 0 : draw(w) % 4;
    const unsigned start = vary(w, STYLE_ORDER, own);
    const unsigned before = vary(w, STYLE_ORDER, own + 1);
    bool first = true;

    write_mark(w, '{');
    for (unsigned i = 0; i <= own; i++) {
        if (i == before && !typed) {
            write_name(w, &first, TEXT_LITERAL("data"));
            write_value(w, NESTING_MAX);
            for (unsigned k = 0; k < others; k++)
                write_other_member(w, &first);
        }
        if (i < own)
            write_own_member(w, d, &first, (start + i) % own);
    }
    if (w->big && !typed) {
        write_name(w, &first, TEXT_LITERAL("big"));
        buffer_append_string(&w->out, "true");
    }
    write_mark(w, '}');
}

static struct text draw_metadata(struct writer *w, struct text command_id)
{
    /* The host reads or writes these members. */
    static const char *const names[] = {
        "correlation_id", "causation_id",    "traceparent",
        "command_id",     "tenant_id",       "execution_id",
        "saga_id",        "saga_type",       "step",
        "kind",           "round",           "reply_to",
        "message_id",     "inbox",           "hlc",
        "resend",         "moontide_headers"};
    static const char *const values[] = {
        "0195f3a0-7c1e-7000-8000-00000000000b",
        "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"};
    const unsigned count = draw(w) % 5;
    bool first = true;

    if (count == 0 && command_id.data == NULL)
        return TEXT_NONE;
    write_mark(w, '{');
    for (unsigned i = 1; i < count; i++) {
        const unsigned choice = draw(w);

        write_name(w, &first,
                   choice % 2 ? text_of(names[choice / 4 % COUNT(names)])
                              : draw_text(w));
        if (choice % 4 == 3)
            write_string(w, text_of(values[choice / 128]));
        else
            write_value(w, NESTING_MAX);
    }
    if (command_id.data != NULL) {
        write_name(w, &first, TEXT_LITERAL("command_id"));
        write_string(w, command_id);
    }
    write_mark(w, '}');
    return writer_take(w);
}

/** `command_id` is that of the message which the event answers, if any. */
static void draft_finish(struct draft *d, struct writer *w,
                         struct text command_id)
{
    /* A CloudEvents envelope cannot keep the space around its payload. */
    const bool padded = d->entrance != ENTRANCE_INBOX;

    d->event.metadata = draw_metadata(w, command_id);
    if (padded)
        write_space(w);
    if (d->kind->type != NULL)
        write_payload(w, d);
    else
        write_value(w, NESTING_MAX);
    if (padded)
        write_space(w);
    d->event.payload = writer_take(w);
}

#endif
