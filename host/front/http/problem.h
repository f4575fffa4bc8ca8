/*
 * Problems -- the types of RFC 9457 problem documents.
 * docs/reference/rules/http.md lists them.
 */
#ifndef HOST_FRONT_HTTP_PROBLEM_H
#define HOST_FRONT_HTTP_PROBLEM_H

#include "base/buffer.h"
#include "base/refusal.h"

#define ADMIN_PROBLEM_PREFIX "urn:moontide:problem:"

/* The first type of each status code is the default for that code. */
/* clang-format off */
#define ADMIN_PROBLEMS(X)                                                      \
    X(MOVED, 308, "moved")                                                     \
    X(INVALID_REQUEST, 400, "invalid-request")                                 \
    X(INVALID_ARGUMENTS, 400, "invalid-arguments")                             \
    X(INVALID_EVENT, 400, "invalid-event")                                     \
    X(UNAUTHORIZED, 401, "unauthorized")                                       \
    X(INVALID_TICKET, 401, "invalid-ticket")                                   \
    X(MISSING_SCOPE, 403, "missing-scope")                                     \
    X(FOREIGN_HOST, 403, "foreign-host")                                       \
    X(FOREIGN_ORIGIN, 403, "foreign-origin")                                   \
    X(NOT_FOUND, 404, "not-found")                                             \
    X(UNKNOWN_ROUTE, 404, "unknown-route")                                     \
    X(UNKNOWN_COMMAND, 404, "unknown-command")                                 \
    X(UNKNOWN_PROJECTION, 404, "unknown-projection")                           \
    X(UNKNOWN_QUERY, 404, "unknown-query")                                     \
    X(METHOD, 405, "method-not-allowed")                                       \
    X(ABANDONED, 408, "abandoned")                                             \
    X(CONFLICT, 409, "conflict")                                               \
    X(VERSION, 409, REFUSAL_VERSION)                                           \
    X(ID_REUSED, 409, REFUSAL_ID)                                              \
    X(HALTED, 409, REFUSAL_HALTED)                                             \
    X(DEAD_LETTER, 409, REFUSAL_DEAD_LETTER)                                   \
    X(TAGS, 409, REFUSAL_TAGS) \
    X(CLOSED, 409, REFUSAL_CLOSED) \
    X(ARCHIVED, 409, REFUSAL_ARCHIVED) \
    X(HISTORY, 409, REFUSAL_HISTORY) \
    X(TOO_LARGE, 413, "too-large")                                             \
    X(MEDIA_TYPE, 415, "unsupported-media-type")                               \
    X(REJECTED, 422, "rejected")                                               \
    X(HEADERS, 431, "headers-too-large")                                       \
    X(INTERNAL, 500, "internal-error")                                         \
    X(SCRIPT, 500, "script-error")                                             \
    X(UNAVAILABLE, 503, "unavailable")                                         \
    X(OVERLOADED, 503, "overloaded")                                           \
    X(STOPPING, 503, "stopping")                                               \
    X(LOCKED, 503, "locked")                                                   \
    X(REPLAYING, 503, REFUSAL_REPLAYING)                                       \
    X(WAIT_TIMEOUT, 504, "wait-timeout")                                       \
    X(QUERY_TIMEOUT, 504, "query-timeout")

enum admin_problem {
#define ADMIN_PROBLEM_NAME(name, code, word) PROBLEM_##name,
    ADMIN_PROBLEMS(ADMIN_PROBLEM_NAME)
#undef ADMIN_PROBLEM_NAME
    ADMIN_PROBLEM_TYPES
};
/* clang-format on */

int admin_problem_code(enum admin_problem problem);
/** The type without ADMIN_PROBLEM_PREFIX. */
const char *admin_problem_word(enum admin_problem problem);
/** Whether the scripts cause it, before anything is stored. */
bool admin_problem_is_of_scripts(enum admin_problem problem);
enum admin_problem admin_problem_of_code(int code);
enum admin_problem admin_problem_of_diag(const struct diag *diag);

/** Appends `text` without locations such as "handlers/a.lua:12". `folder` is
 * the scripts folder, which marks the start of a path that contains spaces. */
void admin_problem_hide_paths(const char *text, const char *folder,
                              struct buffer *out);

#endif
