/* `moontide explain` -- prints the explanations of codes, or lists them. */
#include "base/arena.h"
#include "base/result.h"
#include "front/cli/help.h"
#include "front/codes/codes.h"

#include <ctype.h>
#include <string.h>

#define NAME_COLUMNS  28
#define SUGGESTED_MAX 5
#define FRAGMENT_MIN  3 /* a shorter word is part of too many names */

static const char *bare_name(const struct code *code)
{
    return strchr(code->name, '/') + 1;
}

/* Findings have hyphens and the other names underscores, which is easy to
 * confuse. A code may also be pasted with its brackets. */
static void normalize(const char *word, struct buffer *out)
{
    buffer_clear(out);
    for (; *word != '\0'; word++)
        if (*word != '[' && *word != ']')
            buffer_append_char(
                out, *word == '-' ? '_' : (char)tolower((unsigned char)*word));
}

static bool is_same(const char *a, const char *b)
{
    struct buffer x = BUFFER_EMPTY, y = BUFFER_EMPTY;
    bool same;

    normalize(a, &x);
    normalize(b, &y);
    same = text_equal(buffer_text(&x), buffer_text(&y));
    buffer_free(&x);
    buffer_free(&y);
    return same;
}

/* Whether `word` is "plan" or "plan/" for a finding, for example. */
static bool is_family(const char *word, const struct code *code)
{
    const size_t len = (size_t)(bare_name(code) - code->name) - 1;

    return strncmp(word, code->name, len) == 0 &&
           (word[len] == '\0' || strcmp(word + len, "/") == 0);
}

static bool is_named(const char *word, const struct code *code)
{
    return is_same(word, code->name) || is_same(word, bare_name(code));
}

static bool is_near(const char *word, const struct code *code)
{
    struct buffer typed = BUFFER_EMPTY, name = BUFFER_EMPTY;
    const char *slash = strrchr(word, '/');
    bool near;

    normalize(slash != NULL ? slash + 1 : word, &typed);
    normalize(bare_name(code), &name);
    near = typed.len >= FRAGMENT_MIN &&
           (strstr(name.data, typed.data) != NULL ||
            text_nearest(typed.data, (const char *const[]){name.data, NULL}) !=
                NULL);
    buffer_free(&typed);
    buffer_free(&name);
    return near;
}

static enum status refuse_unknown(const char *word, struct diag *diag)
{
    int count = 0;

    diag_set(diag, STATUS_USAGE, "unknown code '%.100s'; ", word);
    for (const struct code *code = codes_all;
         code->name != NULL && count < SUGGESTED_MAX; code++)
        if (is_near(word, code))
            diag_append(diag, "%s%s", count++ == 0 ? "did you mean " : " or ",
                        code->name);
    return diag_append(diag, "%s`moontide explain` lists all codes",
                       count > 0 ? "? " : "");
}

struct selection {
    struct code *codes;
    size_t count;
    bool in_full; /* false: only families were asked for, so list them */
};

static enum status select_codes(const struct cli *cli, struct arena *arena,
                                struct selection *s, struct diag *diag)
{
    for (int i = 0; i == 0 || i < cli->nargs; i++) {
        const char *word = cli->nargs > 0 ? cli->args[i] : NULL;
        const size_t before = s->count;

        for (const struct code *code = codes_all; code->name != NULL; code++) {
            const bool named = word != NULL && is_named(word, code);

            if (!named && word != NULL && !is_family(word, code))
                continue;
            s->in_full |= named;
            s->codes = arena_grow(arena, s->codes, s->count, sizeof(*s->codes));
            s->codes[s->count++] = *code;
        }
        if (word != NULL && s->count == before)
            return refuse_unknown(word, diag);
    }
    return STATUS_OK;
}

static void print_bold(const struct cli *cli, const char *text)
{
    fprintf(cli->out, cli->color_out ? "\033[1m%s\033[0m\n" : "%s\n", text);
}

static void print_section(const struct cli *cli, const char *title,
                          const char *text)
{
    struct buffer line = BUFFER_EMPTY;

    fputc('\n', cli->out);
    print_bold(cli, title);
    for (const char *at = text; *at != '\0';) {
        const size_t len = strcspn(at, "\n");
        const bool is_item = strncmp(at, "* ", 2) == 0;
        const size_t mark = is_item ? 2 : 0;
        const int indent = 2 + (int)mark;

        buffer_clear(&line);
        buffer_append(&line, at + mark, len - mark);
        fputs(is_item ? "  * " : at == text ? "  " : "\n  ", cli->out);
        help_wrap(cli->out, buffer_text(&line).data, indent, indent);
        at += len + (at[len] == '\n');
    }
    buffer_free(&line);
}

static void print_explanation(const struct cli *cli, const struct code *code)
{
    print_bold(cli, code->name);
    fputs("  ", cli->out);
    help_wrap(cli->out, code->summary, 2, 2);
    if (code->start != NULL)
        fprintf(cli->out, "  Verdict: `%s`.\n", code->start);
    print_section(cli, "Cause", code->cause);
    print_section(cli, "Risk", code->risk);
    print_section(cli, "Remedy", code->remedy);
    fprintf(cli->out, "\nThe manual has more in %s.\n", code->see);
}

/* Each code has one line, so that `grep` finds it with its summary. */
static void print_list(const struct cli *cli, const struct selection *s)
{
    for (size_t i = 0; i < s->count; i++) {
        if (i == 0 ||
            strcmp(s->codes[i].subject, s->codes[i - 1].subject) != 0) {
            fputs(i > 0 ? "\n" : "", cli->out);
            print_bold(cli, s->codes[i].subject);
        }
        fprintf(cli->out, "  %-*s  %s\n", NAME_COLUMNS, s->codes[i].name,
                s->codes[i].summary);
    }
    if (!cli->quiet)
        fprintf(cli->out, "\n" CODES_HINT "\n", "CODE");
}

static void code_members(struct result *r, const void *value)
{
    const struct code *code = value;

    result_string(r, "code", code->name);
    result_string(r, "subject", code->subject);
    result_string(r, "summary", code->summary);
    result_string(r, "start|null", code->start);
    result_string(r, "reload|null", code->reload);
    result_string(r, "cause", code->cause);
    result_string(r, "risk", code->risk);
    result_string(r, "remedy", code->remedy);
    result_string(r, "see", code->see);
}

static void print_json(const struct cli *cli, const struct selection *s)
{
    struct buffer json = BUFFER_EMPTY;
    struct result r = result_begin(&json);

    result_list(&r, "codes", RESULT_OF(*s->codes, code_members), s->codes,
                s->count);
    result_end(&r);
    fprintf(cli->out, "%s\n", json.data);
    buffer_free(&json);
}

void cli_hint(const struct cli *cli, const char *code)
{
    if (cli->quiet || cli->json)
        return;
    /* The hint must come last where both streams go to one file. cli_flush
     * reports a failed write. */
    (void)fflush(cli->out);
    fprintf(cli->err, CODES_HINT "\n", code);
}

enum status cli_explain(struct cli *cli, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    struct selection selection = {.codes = NULL};
    const enum status status = select_codes(cli, &arena, &selection, diag);

    if (status == STATUS_OK && cli->json)
        print_json(cli, &selection);
    else if (status == STATUS_OK && !selection.in_full)
        print_list(cli, &selection);
    else if (status == STATUS_OK)
        for (size_t i = 0; i < selection.count; i++) {
            fputs(i > 0 ? "\n" : "", cli->out);
            print_explanation(cli, &selection.codes[i]);
        }
    arena_free(&arena);
    return status;
}
