#include "script/script.h"

#include "base/buffer.h"
#include "base/encoding.h"
#include "base/memory.h"
#include "script/call/event_check.h"
#include "script/call/handler_call.h"
#include "script/call/inbox_call.h"
#include "script/call/personal_call.h"
#include "script/call/publish_call.h"
#include "script/call/source_call.h"
#include "script/declare/declare.h"
#include "script/declare/declare_first_name.h"
#include "script/declare/declare_lint.h"
#include "script/declare/declare_schedule.h"
#include "script/declare/declare_warnings.h"
#include "script/script_needs.h"
#include "script/vm/lua_call.h"
#include "script/vm/source_bundle.h"
#include "script/vm/source_set.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>

#define SOURCE_MAX ((size_t)4 << 20) /* bytes per script */

struct script {
    struct script_state *state;
    struct arena arena;
    struct declare_set set;
    struct handler_code *code;
    char version[DIGEST_LEN + 1];
    struct state_options state_options;
    bool linted;
    /* Holds the arena and declaration set of the current `state` after a memory
     * error has replaced the first state. The first set is kept, because
     * consumers point into it. */
    struct script *renewed;
};

struct file_list {
    char **names; /* sorted bytewise: the order of declarations */
    size_t count, capacity;
};

static void file_list_free(struct file_list *list)
{
    for (size_t i = 0; i < list->count; i++)
        mem_free(list->names[i]);
    mem_free(list->names);
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static bool is_script(const char *name)
{
    size_t len = strlen(name);

    return name[0] != '.' && len > 4 && strcmp(name + len - 4, ".lua") == 0;
}

/* Subfolders are skipped, because they hold only modules for require. */
static enum status list_files(const char *folder, struct file_list *list,
                              struct diag *diag)
{
    DIR *dir = opendir(folder);
    const struct dirent *entry;

    if (dir == NULL)
        return diag_set(diag, STATUS_CONFIG,
                        "the scripts folder %s cannot be read: %s; set "
                        "`scripts` or create the folder",
                        folder, strerror(errno));
    while ((entry = readdir(dir)) != NULL) {
        if (!is_script(entry->d_name))
            continue;
        if (list->count == list->capacity) {
            list->capacity = 2 * list->count + 16;
            list->names = mem_grow(list->names, list->capacity,
                                   sizeof(*list->names));
        }
        list->names[list->count++] = mem_copy_text(entry->d_name,
                                                   strlen(entry->d_name));
    }
    closedir(dir);
    if (list->count > 0)
        qsort(list->names, list->count, sizeof(*list->names), compare_names);
    return STATUS_OK;
}

/* The arguments of the protected steps below. */
struct loading {
    struct script *script;
    const char *file; /* name for messages */
    struct text source;
    struct diag diag; /* compile error */
    bool bad_source;
};

static int step_begin(lua_State *L)
{
    declare_begin(L);
    return 0;
}

static int step_file(lua_State *L)
{
    struct loading *loading = lua_touserdata(L, 1);
    int base = lua_gettop(L);

    if (lua_call_load(L, loading->source, loading->file, &loading->diag) !=
        STATUS_OK) {
        loading->bad_source = true;
        return 0;
    }
    if (!source_set_is_sealed(loading->script->state->sources))
        source_set_add(loading->script->state->sources, loading->file, NULL,
                       loading->source);
    lua_call(L, 0, LUA_MULTRET);
    declare_file(L, loading->file, lua_gettop(L) - base);
    return 0;
}

static int step_end(lua_State *L)
{
    struct loading *loading = lua_touserdata(L, 1);

    declare_end(L, &loading->script->set);
    return 0;
}

/* Runs after sealing, so that modules required only by handlers are
 * included. */
static int step_warn(lua_State *L)
{
    struct loading *loading = lua_touserdata(L, 1);

    declare_warnings_find(L, &loading->script->set);
    return 0;
}

static enum status run_step(struct loading *loading, lua_CFunction step,
                            struct diag *diag)
{
    struct lua_failure failure;

    loading->bad_source = false;
    if (lua_call_setup(loading->script->state, step, loading, &failure) !=
        LUA_CALL_OK)
        return diag_set(diag, STATUS_CONFIG, "%s", failure.message);
    if (loading->bad_source)
        return diag_set(diag, STATUS_CONFIG, "%s", loading->diag.message);
    return STATUS_OK;
}

static enum status load_file(struct loading *loading, const char *folder,
                             const char *shown, const char *name,
                             struct diag *diag)
{
    struct buffer path = BUFFER_EMPTY, file = BUFFER_EMPTY;
    struct buffer source = BUFFER_EMPTY;
    enum status status;

    buffer_printf(&path, "%s/%s", folder, name);
    buffer_printf(&file, "%s/%s", shown, name);
    status = encoding_read_file(&source, path.data, SOURCE_MAX, diag);
    if (status != STATUS_OK) {
        if (diag != NULL)
            diag->status = STATUS_CONFIG;
        status = STATUS_CONFIG;
    } else {
        loading->file = file.data;
        loading->source = buffer_text(&source);
        status = run_step(loading, step_file, diag);
    }
    buffer_free(&path);
    buffer_free(&file);
    buffer_free(&source);
    return status;
}

static enum status load_folder(struct loading *loading,
                               const struct script_options *options,
                               struct diag *diag)
{
    struct file_list list = {.names = NULL};
    struct buffer folder = BUFFER_EMPTY;
    enum status status;

    /* use the real path, so that all files come from one folder even if a
     * symlink is switched meanwhile */
    if (loading->script->state->scripts != NULL)
        buffer_append_string(&folder, loading->script->state->scripts);
    else
        buffer_printf(&folder, "%s/%s", options->app_dir, options->scripts);
    status = list_files(folder.data, &list, diag);
    for (size_t i = 0; status == STATUS_OK && i < list.count; i++)
        status = load_file(loading, folder.data, options->scripts,
                           list.names[i], diag);
    file_list_free(&list);
    buffer_free(&folder);
    return status;
}

static enum status load_bundle(struct loading *loading, struct diag *diag)
{
    const struct source_set *sources = loading->script->state->sources;
    enum status status = STATUS_OK;

    for (size_t i = 0;
         status == STATUS_OK &&
         source_set_declaring(sources, i, &loading->file, &loading->source);
         i++)
        status = run_step(loading, step_file, diag);
    return status;
}

static enum status load_all(struct script *script,
                            const struct script_options *options,
                            struct diag *diag)
{
    struct loading loading = {.script = script};
    enum status status;

    status = run_step(&loading, step_begin, diag);
    if (status == STATUS_OK && options->bundle.data != NULL)
        status = load_bundle(&loading, diag);
    else if (status == STATUS_OK)
        status = load_folder(&loading, options, diag);
    if (status == STATUS_OK)
        status = run_step(&loading, step_end, diag);
    return status;
}

/* Checks that modules required only by handlers at least compile. */
static enum status check_late(struct script_state *state, struct diag *diag)
{
    struct text source;
    const char *chunk;

    for (size_t i = 0; source_set_late(state->sources, i, &chunk, &source);
         i++) {
        enum status status = lua_call_load(state->L, source, chunk, diag);

        if (status != STATUS_OK)
            return status;
        lua_pop(state->L, 1);
    }
    return STATUS_OK;
}

static enum status find_warnings(struct script *script, struct diag *diag)
{
    struct loading loading = {.script = script};

    return run_step(&loading, step_warn, diag);
}

/* Frees the sources last, because finalizers may still require modules. */
static void close_state(struct script *script)
{
    struct source_set *sources = script->state->sources;

    script_state_close(script->state);
    source_set_free(sources);
}

static void free_renewed(struct script *renewed)
{
    if (renewed != NULL)
        arena_free(&renewed->arena);
    mem_free(renewed);
}

/* Whether two loads declare the same functions. Consumers refer to functions by
 * index, and a script with grants can declare something different on each
 * load. */
static bool declares_same(const struct declare_set *a,
                          const struct declare_set *b)
{
    bool same = a->total == b->total;

    for (size_t i = 0; same && i < a->total; i++) {
        const struct declaration *x = &a->items[i], *y = &b->items[i];

        same = x->kind == y->kind && strcmp(x->name, y->name) == 0 &&
               x->ntypes == y->ntypes && x->ncommands == y->ncommands &&
               x->ndeadlines == y->ndeadlines && x->nsteps == y->nsteps;
    }
    return same;
}

/* Loads the running version into a new Lua state, ignoring changes on disk. */
static bool renew(void *owner)
{
    struct script *script = owner, *fresh = mem_alloc(sizeof(*fresh));
    const struct script_options kept = {.bundle = TEXT_LITERAL("")};
    struct diag diag;
    bool moved = false;

    fresh->set = (struct declare_set){
        .arena = &fresh->arena,
        .dialect = script->set.dialect,
        .partitions = script->set.partitions,
        .policy = script->set.policy,
    };
    if (script_state_open(&script->state_options, &fresh->state, &diag) ==
        STATUS_OK) {
        fresh->state->sources = script->state->sources;
        moved = load_all(fresh, &kept, &diag) == STATUS_OK &&
                declares_same(&script->set, &fresh->set) &&
                handler_call_move(script->code, fresh->state, &fresh->set);
        fresh->state->inputs.stands_in = false;
    }
    script_state_close(moved ? script->state : fresh->state);
    free_renewed(moved ? script->renewed : fresh);
    if (moved) {
        script->state = fresh->state;
        script->renewed = fresh;
    }
    return moved;
}

/* A stored bundle is verified before any of its code runs. */
static enum status open_sources(const struct script_options *options,
                                struct source_set **sources, struct diag *diag)
{
    char version[DIGEST_LEN + 1];
    enum status status;

    if (options->bundle.data == NULL) {
        *sources = source_set_new();
        return STATUS_OK;
    }
    status = source_bundle_read(options->bundle, sources, diag);
    if (status != STATUS_OK || options->version == NULL)
        return status;
    source_set_version(*sources, version);
    if (strcmp(version, options->version) == 0)
        return STATUS_OK;
    source_set_free(*sources);
    return diag_set(diag, STATUS_INVALID, "its text does not match its digest");
}

static struct state_options
state_options_of(const struct script_options *options,
                 const struct source_set *sources)
{
    struct state_options state = {
        .time_us = options->limits.time_us,
        .memory = options->limits.memory,
        .jit = options->jit,
        .grants = options->grants,
        .inputs = options->inputs,
        .log = options->log,
    };

    if (options->bundle.data != NULL) {
        state.inputs.strict = source_set_settings(sources)->strict;
        state.inputs.released = source_set_settings(sources)->app.data;
        return state;
    }
    state.app_dir = options->app_dir;
    state.scripts = options->scripts;
    if (state.inputs.released == NULL)
        state.inputs.released = script_inputs_own_release(&state.inputs);
    return state;
}

/* Completes the release that has been read from disk. */
static enum status seal(struct script *script, struct diag *diag)
{
    struct script_state *state = script->state;
    struct buffer bundle = BUFFER_EMPTY;
    enum status status;

    source_set_seal(state->sources, state);
    status = script_needs_record(state, script->state_options.grants,
                                 &script->set, diag);
    source_bundle_write(state->sources, &bundle);
    if (status == STATUS_OK && bundle.len > (size_t)SOURCE_BUNDLE_MAX_MIB << 20)
        status = diag_set(
            diag, STATUS_CONFIG,
            "the scripts, their modules, their SQL files and "
            "`app` have %zu bytes, and a release holds at most %d "
            "MiB; move large data into a table",
            bundle.len, SOURCE_BUNDLE_MAX_MIB);
    buffer_free(&bundle);
    return status == STATUS_OK ? check_late(state, diag) : status;
}

static enum status load_release(struct script *script,
                                const struct script_options *options,
                                struct diag *diag)
{
    struct script_state *state = script->state;
    const bool from_disk = options->bundle.data == NULL;
    enum status status = from_disk || options->inputs.stands_in
                             ? STATUS_OK
                             : script_needs_check(state, options->grants, diag);

    if (status == STATUS_OK)
        status = load_all(script, options, diag);
    if (status == STATUS_OK)
        status = from_disk ? seal(script, diag)
                           : script_needs_check_keys(state->sources,
                                                     &script->set, diag);
    state->limits.loads = true;
    if (status == STATUS_OK)
        status = personal_call_check(state, &script->set.event_types, diag);
    state->limits.loads = state->inputs.stands_in = false;
    return status == STATUS_OK ? find_warnings(script, diag) : status;
}

enum status script_open(const struct script_options *options,
                        struct script **script_out, struct diag *diag)
{
    struct handler_call_options call_options = {
        .payload = options->limits.payload,
        .renew = renew,
        .log = options->log,
    };
    struct source_set *sources;
    struct script *script;
    enum status status = open_sources(options, &sources, diag);

    if (status != STATUS_OK)
        return status;
    script = mem_alloc(sizeof(*script));
    script->state_options = state_options_of(options, sources);
    status = script_state_open(&script->state_options, &script->state, diag);
    if (status != STATUS_OK)
        goto fail_state;
    script->state->sources = sources;
    script->set = (struct declare_set){
        .arena = &script->arena,
        .dialect = options->dialect,
        .partitions = options->partitions,
        .policy = options->policy,
    };
    status = load_release(script, options, diag);
    if (status != STATUS_OK)
        goto fail_load;
    /* A renewed state needs neither the disk nor the caller's text. */
    script->state_options.app_dir = NULL;
    script->state_options.inputs.released = script->state->inputs.released =
        source_set_settings(sources)->app.data;
    source_set_version(sources, script->version);
    call_options.owner = script;
    call_options.state = script->state;
    call_options.set = &script->set;
    status = handler_call_open(&call_options, &script->code, diag);
    if (status != STATUS_OK)
        goto fail_load;
    *script_out = script;
    return STATUS_OK;

fail_load:
    script_state_close(script->state);
    arena_free(&script->arena);
fail_state:
    source_set_free(sources);
    mem_free(script);
    return status;
}

void script_close(struct script *script)
{
    if (script == NULL)
        return;
    handler_call_close(script->code);
    close_state(script);
    free_renewed(script->renewed);
    arena_free(&script->arena);
    mem_free(script);
}

const struct declaration *script_declarations(const struct script *script,
                                              size_t *count)
{
    *count = script->set.count;
    return script->set.items;
}

const char *script_version(const struct script *script)
{
    return script->version;
}

const struct source_digest *script_files(const struct script *script,
                                         size_t *count)
{
    return source_set_files(script->state->sources, count);
}

void script_bundle(const struct script *script, struct buffer *out)
{
    source_bundle_write(script->state->sources, out);
}

const struct source_settings *script_settings(const struct script *script)
{
    return source_set_settings(script->state->sources);
}

static int step_lint(lua_State *L)
{
    struct loading *loading = lua_touserdata(L, 1);

    declare_lint(L, &loading->script->set);
    return 0;
}

const char *const *script_warnings(struct script *script)
{
    struct loading loading = {.script = script};
    struct diag diag;

    if (!script->linted && run_step(&loading, step_lint, &diag) != STATUS_OK)
        log_write(script->state_options.log, LOG_WARN, NULL,
                  "the scripts could not be searched for mistakes: %s",
                  diag.message);
    script->linted = true;
    return script->set.warnings;
}

static int step_annotate(lua_State *L)
{
    declare_annotate(L, lua_touserdata(L, 1));
    return 0;
}

enum status script_annotations(struct script *script, struct buffer *out,
                               struct diag *diag)
{
    struct lua_failure failure;

    if (lua_call_setup(script->state, step_annotate, out, &failure) !=
        LUA_CALL_OK)
        return diag_set(diag, STATUS_FAILED, "cannot make the annotations: %s",
                        failure.message);
    return STATUS_OK;
}

void script_log_warnings(struct script *script, const struct log *log)
{
    for (const char *const *w = script_warnings(script); *w != NULL; w++)
        log_write(log, LOG_WARN, &(struct log_about){.every = true}, "%s", *w);
}

bool script_is_strict(const struct script *script)
{
    return script->state_options.inputs.strict;
}

const struct text *script_exposed(const struct script *script, size_t *count)
{
    *count = script->set.nexposed;
    return script->set.exposed;
}

/* Returns the declaration set whose references are valid in script->state.
 * After a memory error, it replaces that state first. */
static const struct declare_set *current_set(const struct script *script)
{
    handler_call_recover(script->code);
    return script->renewed != NULL ? &script->renewed->set : &script->set;
}

enum status script_check_events(const struct script *script,
                                struct append_event *events, size_t count,
                                size_t *bad, struct diag *diag)
{
    const struct declare_set *set = current_set(script);

    for (size_t i = 0; set->event_types.count > 0 && i < count; i++) {
        enum status status = event_check(script->state, set, &events[i], diag);

        if (status == STATUS_OK)
            continue;
        *bad = i;
        return status;
    }
    return STATUS_OK;
}

enum status script_event_parts(struct script *script,
                               const struct message *message,
                               struct arena *arena, struct event_part **parts,
                               size_t *count, struct diag *diag)
{
    handler_call_recover(script->code);
    return personal_call_parts(script->code, message, arena, parts, count,
                               diag);
}

const struct declaration *script_aggregates(const struct script *script,
                                            size_t *count)
{
    *count = script->set.total - script->set.count -
             script->set.event_types.nlisteners;
    return script->set.items + script->set.count;
}

const struct event_types *script_event_types(const struct script *script)
{
    return &script->set.event_types;
}

const struct publishers *script_publishers(const struct script *script)
{
    return &script->set.publishers;
}

struct connector_result script_publish(struct script *script,
                                       const char *publisher,
                                       const struct cloudevent *event,
                                       struct arena *arena)
{
    const struct publisher *found = publishers_find(
        &current_set(script)->publishers, text_of(publisher));

    return publish_call_send(script->state, found->function, event, arena);
}

const struct first_name *script_first_names(const struct script *script,
                                            size_t *count)
{
    *count = script->set.nfirst_names;
    return script->set.first_names;
}

void script_set_first_name(struct script *script, size_t index,
                           const char *stored)
{
    declare_first_name_set(&script->set, index, stored);
}

const struct inbox_declarations *script_inboxes(const struct script *script)
{
    return &script->set.inboxes;
}

enum status script_inbox_map(struct script *script, const char *inbox,
                             const struct inbox_input *input,
                             struct buffer *out, char trace[FAILURE_TRACE_SIZE],
                             struct diag *diag)
{
    handler_call_recover(script->code);
    return inbox_call_map(script->code, inbox, input, out, trace, diag);
}

enum status script_inbox_check(struct script *script,
                               struct append_event *event, struct diag *diag)
{
    size_t bad;
    enum status status = script_check_events(script, event, 1, &bad, diag);

    return status == STATUS_OK ? inbox_call_check(script->code, event, diag)
                               : status;
}

const struct schedule_declarations *
script_schedules(const struct script *script)
{
    return &script->set.schedules;
}

enum status script_schedule_next(const struct script *script,
                                 const struct schedule_declaration *schedule,
                                 int64_t after, int64_t *next,
                                 struct diag *diag)
{
    const struct schedule_declaration *current =
        &current_set(script)
             ->schedules.items[schedule - script->set.schedules.items];

    return declare_schedule_next(script->state, current, after, next, diag);
}

const struct query_declarations *script_queries(const struct script *script)
{
    return &script->set.queries;
}

const struct source_declarations *script_sources(const struct script *script)
{
    return &script->set.sources;
}

enum status script_source_map(struct script *script, const char *source,
                              struct source_row *row, struct arena *arena,
                              bool *keep, struct diag *diag)
{
    handler_call_recover(script->code);
    return source_call_map(script->code, source, row, arena, keep, diag);
}

struct handler script_handler(struct script *script)
{
    const struct handler_ops *wrapper = script->state_options.inputs.wrapper;

    return (struct handler){wrapper != NULL ? wrapper : &handler_call_ops,
                            script->code, script_event_types(script)};
}

void script_watch(struct script *script, struct attempt_slot *slot)
{
    handler_call_watch(script->code, slot);
}

void script_fail_next(struct script *script, const char *consumer,
                      const char *type, int times)
{
    handler_call_fail_next(script->code, consumer, type, times);
}

void script_choose(struct script *script, struct handler_choice choice)
{
    handler_call_choose(script->code, choice);
}
