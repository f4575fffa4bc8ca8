#include "front/cli/help.h"

#include "front/cli/operator.h"
#include "front/cli/parse.h"

#define COLUMN    24 /* column at which descriptions start */
#define TEXT_COLS 78

void help_wrap(FILE *out, const char *text, int at, int indent)
{
    while (*text != '\0') {
        int len = (int)strcspn(text, " ");

        if (at > indent && at + 1 + len > TEXT_COLS) {
            fprintf(out, "\n%*s", indent, "");
            at = indent;
        } else if (at > indent) {
            fputc(' ', out);
            at++;
        }
        fprintf(out, "%.*s", len, text);
        at += len;
        text += len;
        text += strspn(text, " ");
    }
    fputc('\n', out);
}

static void print_entry(FILE *out, const char *left, const char *doc)
{
    int width = fprintf(out, "  %s", left);

    if (width >= COLUMN - 1) {
        fputc('\n', out);
        width = 0;
    }
    fprintf(out, "%*s", COLUMN - width, "");
    help_wrap(out, doc, COLUMN, COLUMN);
}

static void print_options(FILE *out, const struct cli_option *options)
{
    for (; options->name != NULL; options++) {
        char left[80];

        snprintf(left, sizeof(left), "--%s%s%s%s%s%c", options->name,
                 options->argument == NULL ? ""
                 : options->optional       ? " ["
                                           : " ",
                 options->argument != NULL ? options->argument : "",
                 options->optional ? "]" : "",
                 options->letter != 0 ? ", -" : "", options->letter);
        print_entry(out, left, options->doc);
    }
}

static void print_heading(const struct cli *cli, FILE *out, const char *text)
{
    bool color = out == cli->out ? cli->color_out : cli->color_err;

    fprintf(out, color ? "\n\033[1m%s\033[0m\n" : "\n%s\n", text);
}

static void print_subcommand(const struct cli *cli,
                             const struct cli_subcommand *subcommand, FILE *out)
{
    fprintf(out, "Usage: moontide %s%s%s%s\n\n", subcommand->name,
            OPERATOR_OPTIONS(subcommand)->name != NULL ? " [OPTIONS]" : "",
            subcommand->arguments[0] != '\0' ? " " : "", subcommand->arguments);
    fprintf(out, "%s: %s.\n", subcommand->name, subcommand->doc);
    if (subcommand->details != NULL) {
        fputc('\n', out);
        help_wrap(out, subcommand->details, 0, 0);
    }
    if (OPERATOR_OPTIONS(subcommand)->name != NULL) {
        print_heading(cli, out, "Options");
        print_options(out, OPERATOR_OPTIONS(subcommand));
    }
}

static void print_program(const struct cli *cli, FILE *out)
{
    fputs("Usage: moontide [OPTIONS] SUBCOMMAND [ARGUMENTS]\n"
          "\n"
          "An event processing host: runs Lua projections, listeners and sagas "
          "inside\n"
          "database transactions.\n",
          out);
    print_heading(cli, out, "Subcommands");
    for (const struct cli_subcommand *subcommand = cli_subcommands;
         subcommand->name != NULL; subcommand++) {
        char left[80];

        if ((subcommand->flags & CLI_HIDDEN) != 0)
            continue;
        snprintf(left, sizeof(left), "%s%s%s", subcommand->name,
                 subcommand->arguments[0] != '\0' ? " " : "",
                 subcommand->arguments);
        print_entry(out, left, subcommand->doc);
    }
}

void help_print(const struct cli *cli, const struct cli_subcommand *subcommand,
                FILE *out)
{
    if (subcommand != NULL)
        print_subcommand(cli, subcommand, out);
    else
        print_program(cli, out);
    print_heading(cli, out, "Global options");
    print_options(out, cli_global_options);
    print_heading(cli, out, "Exit codes");
    fputs("  0 success, 1 failed, 2 differences (diff), 3 refused, 64 usage "
          "error,\n"
          "  69 database unreachable, 75 try again later, 78 configuration or "
          "script error\n",
          out);
    if (subcommand == NULL)
        fputs("\n"
              "Run moontide help SUBCOMMAND for details.\n",
              out);
}

void help_version(const struct cli *cli)
{
    if (cli->json)
        fprintf(cli->out, "{\"version\":\"%s\"}\n", MOONTIDE_VERSION);
    else
        fprintf(cli->out, "moontide %s\n", MOONTIDE_VERSION);
}

enum status cli_help(struct cli *cli, struct diag *diag)
{
    const struct cli_subcommand *subcommand = NULL;

    if (cli->nargs > 0) {
        enum status status = parse_subcommand(cli->args[0], &subcommand, diag);

        if (status != STATUS_OK)
            return status;
    }
    help_print(cli, subcommand, cli->out);
    return STATUS_OK;
}
