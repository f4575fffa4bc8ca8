#include "front/http/problem.h"

#include <string.h>

static const struct {
    int code;
    const char *word;
} problems[] = {
#define ROW(name, code, word) {code, word},
    ADMIN_PROBLEMS(ROW)
#undef ROW
};

int admin_problem_code(enum admin_problem problem)
{
    return problems[problem].code;
}

const char *admin_problem_word(enum admin_problem problem)
{
    return problems[problem].word;
}

bool admin_problem_is_of_scripts(enum admin_problem problem)
{
    return problem == PROBLEM_INVALID_ARGUMENTS ||
           problem == PROBLEM_INVALID_EVENT ||
           problem == PROBLEM_UNKNOWN_COMMAND ||
           problem == PROBLEM_UNKNOWN_PROJECTION ||
           problem == PROBLEM_UNKNOWN_QUERY || problem == PROBLEM_SCRIPT;
}

enum admin_problem admin_problem_of_code(int code)
{
    for (enum admin_problem p = 0; p < ADMIN_PROBLEM_TYPES; p++)
        if (problems[p].code == code)
            return p;
    return PROBLEM_INTERNAL;
}

enum admin_problem admin_problem_of_diag(const struct diag *diag)
{
    switch (diag->status) {
    case STATUS_USAGE:
    case STATUS_INVALID:
        return PROBLEM_INVALID_REQUEST;
    case STATUS_REFUSED:
        for (enum admin_problem p = PROBLEM_CONFLICT; p < ADMIN_PROBLEM_TYPES;
             p++)
            if (strcmp(problems[p].word, diag->constraint) == 0)
                return p;
        return PROBLEM_CONFLICT;
    case STATUS_FAILED:
    case STATUS_CONFIG:
    case STATUS_UNIQUE:
        return PROBLEM_CONFLICT;
    case STATUS_LIMIT:
        return PROBLEM_TOO_LARGE;
    case STATUS_PERMANENT:
        return PROBLEM_INTERNAL;
    case STATUS_CONFLICT:
    case STATUS_BUSY:
        return PROBLEM_LOCKED;
    case STATUS_STOPPED:
        return PROBLEM_STOPPING;
    default:
        return PROBLEM_UNAVAILABLE;
    }
}

/* Returns the next ".lua:" or ".sql:" that a line number follows, or NULL. */
static const char *find_suffix(const char *text)
{
    for (; (text = strchr(text, '.')) != NULL; text++)
        if ((strncmp(text, ".lua:", 5) == 0 ||
             strncmp(text, ".sql:", 5) == 0) &&
            text[5] >= '0' && text[5] <= '9')
            return text;
    return NULL;
}

static const char *find_start(const char *text, const char *suffix,
                              const char *folder)
{
    const char *word = suffix;
    size_t len = strlen(folder);

    while (word > text && strchr(" \t\n(<'\"", word[-1]) == NULL)
        word--;
    for (const char *at = word; at >= text && *at != ':'; at--) {
        if (strncmp(at, folder, len) == 0 && at[len] == '/')
            return at;
        if (at == text)
            break;
    }
    return word;
}

void admin_problem_hide_paths(const char *text, const char *folder,
                              struct buffer *out)
{
    const char *suffix;

    while ((suffix = find_suffix(text)) != NULL) {
        const char *start = find_start(text, suffix, folder);
        const char *end = suffix + 5 + strspn(suffix + 5, "0123456789");
        bool bracketed = start - text >= 2 &&
                         strncmp(start - 2, " (", 2) == 0 && *end == ')';

        buffer_append(out, text, (size_t)(start - text) - (bracketed ? 2 : 0));
        if (bracketed)
            end++;
        else if (strncmp(end, ": ", 2) == 0 &&
                 (start == text || (start - text >= 2 && start[-2] == ':')))
            end += 2;
        else
            buffer_append_string(out, "a script");
        text = end;
    }
    buffer_append_string(out, text);
}
