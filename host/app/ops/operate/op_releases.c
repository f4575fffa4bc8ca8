#include "app/ops/operate/op_releases.h"

#include "app/deploy/facts/script_version.h"
#include "app/release_load.h"
#include "engine/rows/release_history.h"
#include "script/vm/source_bundle.h"
#include "script/vm/tool.h"

#include <stdlib.h>

struct file {
    const char *name;
    struct text text; /* TEXT_NONE in a listing */
    int64_t bytes;
};

struct files {
    struct file *items; /* sorted by name */
    size_t count;
};

struct difference {
    const char *name, *change;
    struct text before, after, hunks;
    struct arena *arena;
};

/* The value of every operation. */
struct shown {
    struct release_history history;
    const struct release_entry *entry, *previous;
    size_t count; /* of the entries from `entry` on, or of the differences */
    int64_t next;
    struct files files;
    struct difference *differences;
};

static void entry_members(struct result *r, const void *value)
{
    const struct release_entry *e = value;

    result_integer(r, "deployment", e->number);
    result_string(r, "release", e->digest);
    result_string(r, "origin", e->origin);
    result_string(r, "machine", e->machine);
    result_time(r, "deployed_at", e->at);
    result_string(r, "changes", e->changes);
    result_bool(r, "current", e->current);
    result_bool(r, "stored", e->stored);
}

static const struct result_type entry_type = RESULT(
    "Deployment", struct release_entry, entry_members);

static void own_members(struct result *r, const struct shown *shown)
{
    entry_members(r, shown->entry != NULL ? shown->entry
                                          : &(struct release_entry){.at = 0});
}

static void list_members(struct result *r, const void *value)
{
    const struct shown *shown = value;

    result_list(r, "releases", &entry_type, shown->entry, shown->count);
    result_integer_if(r, "next|null", shown->next > 0, shown->next);
}

static void file_members(struct result *r, const void *value)
{
    const struct file *file = value;

    result_string(r, "name", file->name);
    result_integer(r, "bytes", file->bytes);
    result_text(r, "text?", file->text);
}

static void show_members(struct result *r, const void *value)
{
    const struct shown *shown = value;

    own_members(r, shown);
    result_list(r, "files", RESULT_OF(struct file, file_members),
                shown->files.items, shown->files.count);
}

static void difference_members(struct result *r, const void *value)
{
    const struct difference *d = value;

    result_string(r, "name", d->name);
    result_string(r, "change", d->change);
    result_text(r, "diff", d->hunks);
}

static void diff_members(struct result *r, const void *value)
{
    const struct shown *shown = value;

    own_members(r, shown);
    result_object(r, "previous|null", &entry_type, shown->previous);
    result_list(r, "files", RESULT_OF(struct difference, difference_members),
                shown->differences, shown->count);
}

static enum status read_history(struct op_call *call, struct shown *shown,
                                struct diag *diag)
{
    const struct releases all = releases_of(call->context.app);

    return release_history_read(&all, &call->arena, &shown->history, diag);
}

static enum status run_list(struct op_call *call, struct diag *diag)
{
    struct shown *shown = op_data(call, sizeof(*shown));
    const enum status status = read_history(call, shown, diag);

    for (size_t i = 0; i < shown->history.count && shown->next == 0; i++) {
        const struct release_entry *e = &shown->history.items[i];

        if (e->number >= op_integer(call, "before"))
            continue;
        if ((int64_t)shown->count == op_integer(call, "limit"))
            shown->next = e[-1].number;
        else if (shown->count++ == 0)
            shown->entry = e;
    }
    return status;
}

static enum status find_entry(struct op_call *call, struct shown *shown,
                              struct diag *diag)
{
    enum status status = read_history(call, shown, diag);

    if (status != STATUS_OK)
        return status;
    status = release_history_find(&shown->history, op_text(call, "release"),
                                  &shown->entry, diag);
    call->missing = status == STATUS_FAILED;
    return status;
}

/* Skips the files that the argument `file` excludes. */
static void add_file(struct op_call *call, struct files *files,
                     const char *name, struct text text)
{
    const char *only = op_text(call, "file");

    if (only != NULL && strcmp(only, name) != 0)
        return;
    files->items = arena_grow(&call->arena, files->items, files->count,
                              sizeof(*files->items));
    files->items[files->count++] = (struct file){
        arena_string(&call->arena, text_of(name)),
        {arena_string(&call->arena, text), text.len},
        (int64_t)text.len};
}

static int by_name(const void *a, const void *b)
{
    return strcmp(((const struct file *)a)->name,
                  ((const struct file *)b)->name);
}

static void add_files(struct op_call *call, struct source_set *set,
                      struct files *files)
{
    size_t count;
    const struct source_digest *list = source_set_files(set, &count);
    struct buffer settings = BUFFER_EMPTY;

    source_set_describe(set, &settings);
    add_file(call, files, "(settings)", buffer_text(&settings));
    buffer_free(&settings);
    for (size_t i = 0; i < count; i++)
        add_file(call, files, list[i].file, source_set_text(set, list[i].file));
    if (files->count > 1)
        qsort(files->items, files->count, sizeof(*files->items), by_name);
}

static enum status read_files(struct op_call *call,
                              const struct release_entry *entry,
                              struct files *files, struct diag *diag)
{
    const struct releases all = releases_of(call->context.app);
    struct release_text text = {.bundle = BUFFER_EMPTY};
    struct source_set *set = NULL;
    enum status status = release_read_text(&all, entry->digest, &text, diag);

    call->missing = status == STATUS_OK && text.bundle.len == 0;
    if (call->missing)
        status = diag_set(diag, STATUS_FAILED,
                          "the files of release %.*s are no longer stored; "
                          "only the last %d releases keep them",
                          SCRIPT_VERSION_SHOWN, entry->digest,
                          RELEASE_TEXTS_KEPT);
    if (status == STATUS_OK)
        status = source_bundle_read(buffer_text(&text.bundle), &set, diag);
    if (status == STATUS_OK)
        add_files(call, set, files);
    source_set_free(set);
    release_text_free(&text);
    return status;
}

static enum status no_file(struct op_call *call,
                           const struct release_entry *entry, struct diag *diag)
{
    call->missing = true;
    return diag_set(diag, STATUS_FAILED,
                    "release %.*s has no file '%.200s'; `moontide releases "
                    "show %lld` lists its files",
                    SCRIPT_VERSION_SHOWN, entry->digest, op_text(call, "file"),
                    (long long)entry->number);
}

static enum status run_show(struct op_call *call, struct diag *diag)
{
    struct shown *shown = op_data(call, sizeof(*shown));
    enum status status = find_entry(call, shown, diag);

    if (status == STATUS_OK)
        status = read_files(call, shown->entry, &shown->files, diag);
    if (status == STATUS_OK && op_given(call, "file"))
        return shown->files.count > 0 ? status
                                      : no_file(call, shown->entry, diag);
    for (size_t i = 0; i < shown->files.count; i++)
        shown->files.items[i].text = TEXT_NONE;
    return status;
}

static int compare_lines(lua_State *L)
{
    const struct shown *shown = lua_touserdata(L, 1);

    tool_require(L, "moontide.line_diff");
    for (size_t i = 0; i < shown->count; i++) {
        struct difference *d = &shown->differences[i];

        lua_pushvalue(L, -1);
        lua_pushlstring(L, d->before.data, d->before.len);
        lua_pushlstring(L, d->after.data, d->after.len);
        lua_call(L, 2, 1);
        d->hunks.data = lua_tolstring(L, -1, &d->hunks.len);
        d->hunks.data = arena_string(d->arena, d->hunks);
        lua_pop(L, 1);
    }
    return 0;
}

static void find_differences(struct op_call *call, struct files before,
                             struct shown *shown)
{
    const struct files after = shown->files;
    size_t b = 0, a = 0;

    while (b < before.count || a < after.count) {
        const int order = b == before.count  ? 1
                          : a == after.count ? -1
                                             : strcmp(before.items[b].name,
                                                      after.items[a].name);
        const struct difference d = {
            .name = order < 0 ? before.items[b].name : after.items[a].name,
            .change = order < 0   ? "removed"
                      : order > 0 ? "added"
                                  : "changed",
            .before = order <= 0 ? before.items[b].text : TEXT_LITERAL(""),
            .after = order >= 0 ? after.items[a].text : TEXT_LITERAL(""),
            .arena = &call->arena};

        b += order <= 0;
        a += order >= 0;
        if (order == 0 && text_equal(d.before, d.after))
            continue;
        shown->differences = arena_grow(&call->arena, shown->differences,
                                        shown->count, sizeof(d));
        shown->differences[shown->count++] = d;
    }
}

static enum status run_diff(struct op_call *call, struct diag *diag)
{
    struct shown *shown = op_data(call, sizeof(*shown));
    struct files before = {.count = 0};
    enum status status = find_entry(call, shown, diag);

    if (status != STATUS_OK)
        return status;
    shown->previous = release_history_before(&shown->history, shown->entry);
    status = read_files(call, shown->entry, &shown->files, diag);
    if (status == STATUS_OK && shown->previous != NULL)
        status = read_files(call, shown->previous, &before, diag);
    if (status != STATUS_OK)
        return status;
    if (op_given(call, "file") && before.count + shown->files.count == 0)
        return no_file(call, shown->entry, diag);
    find_differences(call, before, shown);
    return tool_run(compare_lines, shown, diag);
}

static const struct op_param list_params[] = {
    OP_PARAM_LIMIT,
    {.name = "before",
     .type = OP_INTEGER,
     .argument = "N",
     .min = 1,
     .max = INT32_MAX,
     .fallback = INT64_MAX,
     .doc = "list only the deployments before this number"},
    {.name = NULL},
};

static const struct op_param release_params[] = {
    {.name = "release",
     .no_option = true,
     .doc = "a deployment's number, or the beginning of a digest"},
    {.name = "file", .no_option = true, .doc = "only this file, with its text"},
    {.name = NULL},
};

const struct op op_releases[] = {
    {.name = "releases.list",
     .doc = "List the deployments, newest first",
     .params = list_params,
     .run = run_list,
     .result = RESULT_OF(struct shown, list_members)},
    {.name = "releases.show",
     .doc = "Show the files of a release, or the text of one",
     .path = "/v1/releases/{release}",
     .params = release_params,
     .run = run_show,
     .result = RESULT_OF(struct shown, show_members)},
    {.name = "releases.diff",
     .doc = "Show how a release differs from the one before it",
     .path = "/v1/releases/{release}/diff",
     .params = release_params,
     .run = run_diff,
     .result = RESULT_OF(struct shown, diff_members)},
    {.name = NULL},
};
