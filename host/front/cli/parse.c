#include "front/cli/parse.h"

#include "base/memory.h"
#include "engine/rows/release_history.h"
#include "front/cli/operator.h"

#include <getopt.h>

#define OPTIONS_MAX     32 /* global plus subcommand options */
#define SUBCOMMANDS_MAX 64

#define LOWER "abcdefghijklmnopqrstuvwxyz"
#define UPPER "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

/* The global and subcommand options in getopt_long's format. */
struct option_set {
    const struct cli_option *known[OPTIONS_MAX];
    struct option longs[OPTIONS_MAX + 1];
    char shorts[2 * OPTIONS_MAX + 4];
    int count;
};

static void option_set_add(struct option_set *set,
                           const struct cli_option *options)
{
    for (; options->name != NULL; options++) {
        char *end = set->shorts + strlen(set->shorts);
        int i = set->count++;

        set->known[i] = options;
        set->longs[i] = (struct option){
            .name = options->name,
            .has_arg = options->argument == NULL ? no_argument
                       : options->optional       ? optional_argument
                                                 : required_argument,
            .val = 256 + i,
        };
        if (options->letter != 0) {
            *end++ = options->letter;
            if (options->argument != NULL)
                *end++ = ':';
            *end = '\0';
        }
    }
}

static const struct cli_option *option_set_find(const struct option_set *set,
                                                int code)
{
    if (code >= 256)
        return set->known[code - 256];
    for (int i = 0; i < set->count; i++) {
        if (set->known[i]->letter == code)
            return set->known[i];
    }
    return NULL;
}

static enum status unknown_option(const struct option_set *set,
                                  const struct cli_subcommand *subcommand,
                                  const char *given, struct diag *diag)
{
    const char *names[OPTIONS_MAX + 1];
    const char *near;
    char word[64];
    size_t len;

    for (int i = 0; i < set->count; i++)
        names[i] = set->known[i]->name;
    names[set->count] = NULL;

    len = strcspn(given, "=");
    if (strncmp(given, "--", 2) == 0 && len - 2 < sizeof(word)) {
        memcpy(word, given + 2, len - 2);
        word[len - 2] = '\0';
        near = text_nearest(word, names);
        if (near != NULL)
            return diag_set(diag, STATUS_USAGE,
                            "unknown option %.*s; did you mean --%s?", (int)len,
                            given, near);
    }
    return diag_set(diag, STATUS_USAGE,
                    "unknown option %.*s; see moontide %s%s",
                    (int)(len > 200 ? 200 : len), given,
                    subcommand != NULL ? subcommand->name : "",
                    subcommand != NULL ? " --help" : "--help");
}

static enum status bad_option(const struct option_set *set,
                              const struct cli_subcommand *subcommand, int code,
                              const char *given, struct diag *diag)
{
    const struct cli_option *option;
    char letter[3] = {'-', (char)optopt, '\0'};

    if (code == ':') {
        option = option_set_find(set, optopt);
        if (option != NULL)
            return diag_set(diag, STATUS_USAGE, "--%s needs a value: %s",
                            option->name, option->argument);
    }
    /* optopt is 0 or a letter for an unknown option, and the option's code for
     * a flag that was given a value */
    option = optopt >= 256 ? option_set_find(set, optopt) : NULL;
    if (option != NULL)
        return diag_set(diag, STATUS_USAGE, "--%s takes no value",
                        option->name);
    if (optopt != 0)
        return unknown_option(set, subcommand, letter, diag);
    return unknown_option(set, subcommand, given, diag);
}

static void keep_option(struct cli *cli, const struct cli_option *option,
                        const char *value)
{
    cli->given = mem_grow(cli->given, cli->ngiven + 1, sizeof(*cli->given));
    snprintf(cli->given[cli->ngiven].name, OP_OPTION_SIZE, "%s", option->name);
    cli->given[cli->ngiven++].value = value;
}

static void keep_argument(struct cli *cli, char *argument)
{
    cli->args = mem_grow(cli->args, (size_t)cli->nargs + 2, sizeof(*cli->args));
    cli->args[cli->nargs++] = argument;
    cli->args[cli->nargs] = NULL;
}

/* Takes the next word as an optional argument if it starts with a digit;
 * otherwise returns NULL. */
static char *take_number(int argc, char **argv)
{
    if (optind >= argc || argv[optind][0] < '0' || argv[optind][0] > '9')
        return NULL;
    return argv[optind++];
}

/* Whether the word is part of a digest, although it begins with a dash. Long
 * options have only lower-case letters and dashes. */
static bool is_digest(const struct cli *cli, const char *word)
{
    const char *rest = word + strspn(word, LOWER "-");

    return cli->subcommand != NULL &&
           (cli->subcommand->flags & CLI_DIGESTS) != 0 && word[0] == '-' &&
           strlen(word) >= RELEASE_PREFIX_MIN &&
           (word[1] != '-' || *rest != '\0') &&
           rest[strspn(rest, LOWER UPPER "0123456789-_")] == '\0';
}

/* Reads options to the end of argv. With `stop_at_word`, stops at the first
 * positional argument and leaves its index in optind. */
static enum status read_options(struct cli *cli, const struct option_set *set,
                                int argc, char **argv, bool stop_at_word,
                                struct diag *diag)
{
    const struct cli_option *option;
    int code;
    int at;

    opterr = 0;
    optind = 0; /* the next call resets getopt_long, and reads nothing */
    (void)getopt_long(1, argv, set->shorts, set->longs, NULL);
    for (;;) {
        at = optind;
        if (at < argc && is_digest(cli, argv[at])) {
            keep_argument(cli, argv[optind++]);
            continue;
        }
        code = getopt_long(argc, argv, set->shorts, set->longs, NULL);
        if (code == -1)
            break;
        if (code == '?' || code == ':')
            return bad_option(set, cli->subcommand, code,
                              argv[at < argc ? at : argc - 1], diag);
        if (code == 1) { /* a positional argument */
            keep_argument(cli, optarg);
            continue;
        }
        option = option_set_find(set, code);
        if (option->optional && optarg == NULL)
            optarg = take_number(argc, argv);
        keep_option(cli, option, optarg);
    }
    if (!stop_at_word) {
        for (; optind < argc; optind++)
            keep_argument(cli, argv[optind]);
    }
    return STATUS_OK;
}

enum status parse_subcommand(const char *name,
                             const struct cli_subcommand **subcommand,
                             struct diag *diag)
{
    const char *names[SUBCOMMANDS_MAX + 1];
    const char *near;
    size_t count = 0;

    for (const struct cli_subcommand *v = cli_subcommands; v->name != NULL;
         v++) {
        if (strcmp(v->name, name) == 0) {
            *subcommand = v;
            return STATUS_OK;
        }
        if ((v->flags & CLI_HIDDEN) == 0)
            names[count++] = v->name;
    }
    names[count] = NULL;
    near = text_nearest(name, names);
    if (near != NULL)
        return diag_set(diag, STATUS_USAGE,
                        "unknown subcommand '%.100s'; did you mean '%s'?", name,
                        near);
    return diag_set(diag, STATUS_USAGE,
                    "unknown subcommand '%.100s'; moontide --help lists them",
                    name);
}

static enum status check_once(const struct cli *cli,
                              const struct option_set *set, struct diag *diag)
{
    for (int i = 0; i < set->count; i++) {
        const struct cli_option *option = set->known[i];

        if (!option->repeated && option->argument != NULL &&
            cli_value_at(cli, option->name, 1) != NULL)
            return diag_set(diag, STATUS_USAGE,
                            "--%s is given twice; give it once", option->name);
    }
    return STATUS_OK;
}

static enum status check_choice(const struct cli_option *option,
                                const char *value, struct diag *diag)
{
    struct buffer list = BUFFER_EMPTY;
    enum status status;

    for (size_t i = 0; option->choices[i] != NULL; i++) {
        if (strcmp(option->choices[i], value) == 0) {
            buffer_free(&list);
            return STATUS_OK;
        }
        buffer_printf(&list, "%s%s", i > 0 ? ", " : "", option->choices[i]);
    }
    status = diag_set(diag, STATUS_USAGE, "--%s takes one of %s, not '%.100s'",
                      option->name, list.data, value);
    buffer_free(&list);
    return status;
}

static enum status check_choices(const struct cli *cli,
                                 const struct option_set *set,
                                 struct diag *diag)
{
    enum status status = STATUS_OK;

    for (int i = 0; status == STATUS_OK && i < set->count; i++) {
        const struct cli_option *option = set->known[i];
        const char *value;

        for (size_t n = 0; option->choices != NULL && status == STATUS_OK &&
                           (value = cli_value_at(cli, option->name, n)) != NULL;
             n++)
            status = check_choice(option, value, diag);
    }
    return status;
}

/* Values that reach a database must be UTF-8. Paths and URLs may be any
 * bytes. */
static enum status check_encoding(const struct cli *cli, struct diag *diag)
{
    for (size_t i = 0; i < cli->ngiven; i++) {
        const struct cli_given *given = &cli->given[i];

        if (strcmp(given->name, "config") != 0 &&
            strcmp(given->name, "database") != 0 &&
            !text_utf8_valid(text_of(given->value)))
            return diag_set(diag, STATUS_USAGE,
                            "--%s is not valid UTF-8: '%.100s'", given->name,
                            given->value);
    }
    for (int i = 0; (cli->subcommand->flags & CLI_PATHS) == 0 && i < cli->nargs;
         i++)
        if (!text_utf8_valid(text_of(cli->args[i])))
            return diag_set(diag, STATUS_USAGE,
                            "an argument of %s is not valid UTF-8: '%.100s'",
                            cli->subcommand->name, cli->args[i]);
    return STATUS_OK;
}

static enum status check_arguments(const struct cli *cli, struct diag *diag)
{
    const struct cli_subcommand *subcommand = cli->subcommand;

    if (cli->nargs < subcommand->min_args)
        return diag_set(
            diag, STATUS_USAGE, "%s needs more arguments: moontide %s %s",
            subcommand->name, subcommand->name, subcommand->arguments);
    if (subcommand->max_args != CLI_MANY && cli->nargs > subcommand->max_args)
        return diag_set(
            diag, STATUS_USAGE,
            "%s does not take the argument '%.200s': moontide "
            "%s%s%s",
            subcommand->name, cli->args[subcommand->max_args], subcommand->name,
            subcommand->arguments[0] != '\0' ? " " : "", subcommand->arguments);
    if (subcommand->words != NULL && cli->nargs > 0 &&
        (subcommand->flags & CLI_ANY_WORD) == 0) {
        const char *near;

        for (size_t i = 0; subcommand->words[i] != NULL; i++) {
            if (strcmp(subcommand->words[i], cli->args[0]) == 0)
                return STATUS_OK;
        }
        near = text_nearest(cli->args[0], subcommand->words);
        if (near != NULL)
            return diag_set(diag, STATUS_USAGE,
                            "%s does not accept '%.200s'; did you mean '%s'?",
                            subcommand->name, cli->args[0], near);
        return diag_set(diag, STATUS_USAGE,
                        "%s does not accept '%.200s': moontide %s %s",
                        subcommand->name, cli->args[0], subcommand->name,
                        subcommand->arguments);
    }
    return STATUS_OK;
}

/* Passes the arguments on unchanged, except that a leading --help is handled
 * here and a leading -- is dropped. */
static bool pass_through(struct cli *cli, int argc, char **argv, int from)
{
    if (from < argc &&
        (strcmp(argv[from], "--help") == 0 || strcmp(argv[from], "-h") == 0))
        return true;
    if (from < argc && strcmp(argv[from], "--") == 0)
        from++;
    for (; from < argc; from++)
        keep_argument(cli, argv[from]);
    return false;
}

static void apply_globals(struct cli *cli)
{
    cli->json = cli_given(cli, "json");
    cli->quiet = cli_given(cli, "quiet");
    cli->config = cli_value(cli, "config");
    cli->database = cli_value(cli, "database");
    if (cli_given(cli, "no-color")) {
        cli->color_out = false;
        cli->color_err = false;
    }
}

enum status parse_command_line(int argc, char **argv, struct cli *cli,
                               enum parse_outcome *outcome, struct diag *diag)
{
    struct option_set globals = {.shorts = "+:"};
    struct option_set all = {.shorts = "-:"};
    enum status status;
    struct operator_options options;
    int subcommand_at;

    option_set_add(&globals, cli_global_options);
    status = read_options(cli, &globals, argc, argv, true, diag);
    apply_globals(cli);
    if (status != STATUS_OK)
        return status;
    subcommand_at = optind;
    if (subcommand_at < argc) {
        if (cli_given(cli, "version")) {
            *outcome = PARSE_VERSION;
            return STATUS_OK;
        }
        status = parse_subcommand(argv[subcommand_at], &cli->subcommand, diag);
        if (status != STATUS_OK)
            return status;
        if ((cli->subcommand->flags & CLI_PASS_THROUGH) != 0) {
            *outcome = pass_through(cli, argc, argv, subcommand_at + 1) ||
                               cli_given(cli, "help")
                           ? PARSE_HELP
                           : PARSE_RUN;
            if (*outcome == PARSE_HELP)
                return STATUS_OK;
            return check_arguments(cli, diag);
        }
        option_set_add(&all, cli_global_options);
        option_set_add(&all, operator_options(cli->subcommand, &options));
        status = read_options(cli, &all, argc - subcommand_at,
                              argv + subcommand_at, false, diag);
        apply_globals(cli);
        if (status != STATUS_OK)
            return status;
    }
    if (cli_given(cli, "help"))
        *outcome = PARSE_HELP;
    else if (cli_given(cli, "version"))
        *outcome = PARSE_VERSION;
    else if (cli->subcommand == NULL)
        *outcome = PARSE_NOTHING;
    else
        *outcome = PARSE_RUN;
    if (*outcome != PARSE_RUN)
        return STATUS_OK;
    status = check_encoding(cli, diag);
    if (status == STATUS_OK)
        status = check_once(cli, &all, diag);
    if (status == STATUS_OK)
        status = check_choices(cli, &all, diag);
    if (status != STATUS_OK)
        return status;
    return check_arguments(cli, diag);
}

void parse_free(struct cli *cli)
{
    mem_free(cli->given);
    mem_free(cli->args);
    cli->given = NULL;
    cli->args = NULL;
    cli->ngiven = 0;
    cli->nargs = 0;
}
