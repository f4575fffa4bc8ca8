#include "app/ops/operate/op_scripts.h"

#include "app/deploy/plan/plan.h"
#include "app/ipc/control.h"
#include "base/json.h"

/* One host's answer. */
struct said {
    struct buffer status, version, changes, message;
    struct text plan; /* a JSON array in the answer, or empty */
    bool changed;
};

struct hearing {
    const char *code; /* see struct op_reloaded */
    struct buffer lines;
    struct buffer json; /* all answers, for --json */
    int count;
};

static void said_free(struct said *said)
{
    buffer_free(&said->status);
    buffer_free(&said->version);
    buffer_free(&said->changes);
    buffer_free(&said->message);
}

static void take_member(struct said *said, struct text key,
                        struct json_value value)
{
    const struct {
        const char *name;
        struct buffer *to;
    } texts[] = {
        {"status", &said->status},
        {"version", &said->version},
        {"changes", &said->changes},
        {"message", &said->message},
    };

    if (text_equal(key, TEXT_LITERAL("changed")))
        said->changed = value.kind == JSON_TRUE;
    if (text_equal(key, TEXT_LITERAL("plan")) && value.kind == JSON_ARRAY)
        said->plan = value.raw;
    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++)
        if (value.kind == JSON_STRING &&
            text_equal(key, text_of(texts[i].name)))
            json_decode_string(value, texts[i].to);
}

static enum status take_apart(struct text line, struct said *said,
                              struct diag *diag)
{
    struct json_members members;
    struct buffer scratch = BUFFER_EMPTY;
    struct json_value value;
    struct text key;
    enum status status = json_check(line, NULL, diag);

    *said = (struct said){.changed = false};
    if (status != STATUS_OK || json_first(line).kind != JSON_OBJECT)
        return diag_set(diag, STATUS_FAILED,
                        "cannot parse the host's response; it may be a "
                        "different Moontide version");
    members = json_members_of(json_first(line));
    while (json_members_next(&members, &scratch, &key, &value))
        take_member(said, key, value);
    buffer_free(&scratch);
    return STATUS_OK;
}

static enum status status_of(const struct said *said)
{
    static const enum status known[] = {
        STATUS_OK,      STATUS_CONFIG,    STATUS_REFUSED,    STATUS_STOPPED,
        STATUS_INVALID, STATUS_PERMANENT, STATUS_UNAVAILABLE};

    for (size_t i = 0; i < sizeof(known) / sizeof(known[0]); i++)
        if (text_equal(buffer_text(&said->status),
                       text_of(status_word(known[i]))))
            return known[i] == STATUS_STOPPED ? STATUS_FAILED : known[i];
    return STATUS_FAILED;
}

static enum status hear(void *arg, struct text line, struct diag *diag)
{
    struct hearing *hearing = arg;
    struct said said;
    enum status status = take_apart(line, &said, diag);

    if (status != STATUS_OK)
        return status;
    status = status_of(&said);
    buffer_append_string(&hearing->json, hearing->count++ > 0 ? "," : "");
    buffer_append_text(&hearing->json, line);
    if (status != STATUS_OK)
        diag_set(diag, status, "%s", buffer_text(&said.message).data);
    else if (said.changed)
        buffer_printf(&hearing->lines, "version %.8s is live: %s%s%s\n",
                      buffer_text(&said.version).data,
                      buffer_text(&said.changes).data,
                      said.message.len > 0 ? "; but " : "",
                      buffer_text(&said.message).data);
    else if (said.message.len > 0)
        buffer_printf(&hearing->lines,
                      "version %.8s is already running, but %s\n",
                      buffer_text(&said.version).data, said.message.data);
    else
        buffer_printf(&hearing->lines,
                      "version %.8s is already running: nothing has changed\n",
                      buffer_text(&said.version).data);
    if (said.plan.len > 0)
        hearing->code = plan_write_lines(said.plan, &hearing->lines);
    if (said.plan.len > 0 && status != STATUS_OK)
        plan_name_refusal(
            diag,
            plan_code_of_refusal(said.plan, buffer_text(&said.message).data));
    said_free(&said);
    return status;
}

static void answer_members(struct result *r, const void *value)
{
    const struct reload_answer *answer = value;

    result_string(r, "status", status_word(answer->status));
    result_string(r, "version|null", answer->version);
    result_bool(r, "changed", answer->changed);
    result_string(r, "changes|null", answer->changes);
    result_string(r, "message|null", answer->message);
    result_added(r, "plan", &plan_finding_type,
                 answer->plan.len > 2 ? (struct text){answer->plan.data + 1,
                                                      answer->plan.len - 2}
                                      : TEXT_NONE);
}

const struct result_type op_scripts_answer = RESULT(NULL, struct reload_answer,
                                                    answer_members);

static void answers_member(struct result *r, const void *value)
{
    result_added(r, "", &op_scripts_answer, *(const struct text *)value);
}

static const struct result_type answers_type = {
    .size = sizeof(struct text), .members = answers_member, .bare = true};

static enum status run_reload(struct op_call *call, struct diag *diag)
{
    struct op_reloaded *result = op_data(call, sizeof(*result));
    struct hearing hearing = {.count = 0};
    int asked;
    enum status status = control_ask(call->context.app->settings->app_dir,
                                     op_flag(call, "accept") ? "reload accept"
                                                             : "reload",
                                     hear, &hearing, &asked, diag);

    result->hosts = hearing.count;
    result->code = hearing.code;
    result->lines = arena_copy(&call->arena, buffer_text(&hearing.lines));
    op_write(call, &(struct text){hearing.json.data, hearing.json.len});
    buffer_free(&hearing.json);
    buffer_free(&hearing.lines);
    return status;
}

static void file_members(struct result *r, const void *value)
{
    const struct source_digest *file = value;

    result_string(r, "name", file->file);
    result_string(r, "digest", file->digest);
}

struct version {
    const char *digest;
    const struct source_digest *files;
    size_t count;
};

static void version_members(struct result *r, const void *value)
{
    const struct version *v = value;

    result_string(r, "version", v->digest);
    result_list(r, "files", RESULT_OF(*v->files, file_members), v->files,
                v->count);
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    struct version *version = op_data(call, sizeof(*version));

    (void)diag;
    version->digest = script_version(call->context.app->script);
    version->files = script_files(call->context.app->script, &version->count);
    return STATUS_OK;
}

static const struct op_param reload_params[] = {
    {.name = "accept",
     .type = OP_FLAG,
     .doc = "accept changed declarations and keep the existing read models"},
    {.name = NULL},
};

const struct op op_scripts[] = {
    {.name = "scripts.list",
     .doc = "Show the version and the files of the live scripts",
     .params = op_no_params,
     .needs = OP_SCRIPTS,
     .run = run_list,
     .result = RESULT_OF(struct version, version_members)},
    {.name = "scripts.reload",
     .doc = "Reload the scripts in the hosts on this machine",
     .params = reload_params,
     .needs = OP_WRITES,
     .run = run_reload,
     .result = &answers_type},
    {.name = NULL},
};
