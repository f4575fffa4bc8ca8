#include "script/declare/declare.h"

#include "model/empty_lists.h"
#include "script/declare/declare_associations.h"
#include "script/declare/declare_build.h"
#include "script/declare/declare_event_type.h"
#include "script/declare/declare_first_name.h"
#include "script/declare/declare_outbox.h"
#include "script/declare/declare_query.h"
#include "script/declare/declare_schedule.h"
#include "script/declare/declare_source.h"
#include "script/declare/declare_steps.h"
#include "script/declare/declare_tables.h"
#include "script/declare/fingerprint_compute.h"
#include "script/declare/library_digest.h"
#include "script/value/native.h"
#include "script/vm/lua_call.h"
#include "script/vm/require.h"
#include "script/vm/source_set.h"
#include "store/schema/names.h"
#include "store/schema/query_table.h"

#include <assert.h>
#include <strings.h>

#define FIELDS_MAX 1000 /* fits a table in every database */

/* Pushes a function of lua/moontide/declare.lua. */
static void push_function(lua_State *L, const char *name)
{
    lua_pushcfunction(L, require_module);
    lua_pushliteral(L, "moontide.declare");
    lua_call(L, 1, 1);
    lua_getfield(L, -1, name);
    lua_remove(L, -2);
}

void declare_begin(lua_State *L)
{
    script_state_push_native(script_state_of(L), L);
    native_open(L, true);
    lua_pop(L, 1);
    lua_pushcfunction(L, require_module);
    lua_pushliteral(L, "moontide");
    lua_call(L, 1, 0);
}

void declare_file(lua_State *L, const char *file, int count)
{
    luaL_checkstack(L, 4, NULL);
    push_function(L, "collect");
    lua_insert(L, -count - 1);
    lua_pushstring(L, file);
    lua_insert(L, -count - 1);
    lua_call(L, count + 1, 0);
}

/* --- one declaration
 * --------------------------------------------------------------------------
 */

/* Copies the fields of a query table. */
static void take_fields(const struct declare_build *b)
{
    struct declaration *d = b->declaration;

    lua_getfield(b->L, b->at, "fields");
    d->fields = declare_fields(b, &d->nfields);
    if (d->nfields <= FIELDS_MAX)
        return;
    lua_pushfstring(b->L, "has %d fields, but a query table allows %d",
                    (int)d->nfields, FIELDS_MAX);
    declare_fail(b, lua_tostring(b->L, -1));
}

static void take_handlers(const struct declare_build *b)
{
    const struct declaration *d = b->declaration;

    b->code->handlers = arena_alloc(b->set->arena,
                                    d->ntypes * sizeof(*b->code->handlers) + 1);
    lua_getfield(b->L, b->at, "handlers");
    for (size_t i = 0; i < d->ntypes; i++) {
        lua_pushlstring(b->L, d->types[i].data, d->types[i].len);
        lua_rawget(b->L, -2);
        if (lua_isnil(b->L, -1)) { /* a saga's start or reply type */
            lua_pop(b->L, 1);
            lua_getfield(b->L, -1, DECLARATION_ANY_TYPE.data);
        }
        b->code->handlers[i] = luaL_ref(b->L, LUA_REGISTRYINDEX);
    }
    lua_pop(b->L, 1);
}

static void take_omitted_args(const struct declare_build *b)
{
    const struct declaration *d = b->declaration;

    b->code->omits_args = arena_alloc_zero(b->set->arena,
                                           (d->ntypes + 1) * sizeof(bool));
    lua_getfield(b->L, b->at, "omits_args");
    for (size_t i = 0; lua_istable(b->L, -1) && i < d->ntypes; i++)
        b->code->omits_args[i] = declare_boolean(b, lua_gettop(b->L),
                                                 d->types[i].data);
    lua_pop(b->L, 1);
}

static void take_query_table(const struct declare_build *b)
{
    struct declaration *d = b->declaration;
    char name[TABLE_NAME_MAX + 1];
    struct diag diag;

    d->table = declare_text(b, "table").data;
    if (d->table != NULL) {
        if (names_table_name("table", d->table, &diag) != STATUS_OK)
            declare_fail(b, diag.message);
        return;
    }
    if (query_table_name(d->name, name, sizeof(name), &diag) != STATUS_OK)
        declare_fail(b, diag.message);
    d->table = arena_string(b->set->arena, text_of(name));
}

static double take_number(const struct declare_build *b, int at,
                          const char *key, double otherwise)
{
    double value;

    lua_getfield(b->L, at, key);
    value = lua_isnumber(b->L, -1) ? lua_tonumber(b->L, -1) : otherwise;
    lua_pop(b->L, 1);
    return value;
}

/* declare.lua has checked the values; durations are in microseconds. */
static void take_retry(const struct declare_build *b,
                       struct retry_policy *retry)
{
    int at;

    lua_getfield(b->L, b->at, "retry");
    at = lua_gettop(b->L);
    if (lua_istable(b->L, at)) {
        retry->attempts = (int)take_number(b, at, "attempts", retry->attempts);
        retry->delay_us = (int64_t)take_number(b, at, "delay",
                                               (double)retry->delay_us);
        retry->factor = take_number(b, at, "factor", retry->factor);
        retry->max_delay_us = (int64_t)take_number(b, at, "max_delay",
                                                   (double)retry->max_delay_us);
        retry->jitter = take_number(b, at, "jitter", retry->jitter);
    }
    lua_pop(b->L, 1);
}

static void take_policy(const struct declare_build *b)
{
    struct failure_policy *policy = &b->declaration->policy;

    *policy = b->set->policy;
    if (b->declaration->publisher != NULL)
        policy->retry = b->declaration->publisher->retry;
    take_retry(b, &policy->retry);
    b->code->on_error = LUA_NOREF;
    lua_getfield(b->L, b->at, "on_error");
    policy->decides = lua_isfunction(b->L, -1);
    if (policy->decides) {
        b->code->on_error = luaL_ref(b->L, LUA_REGISTRYINDEX);
        return;
    }
    if (lua_isstring(b->L, -1))
        error_policy_parse(text_of(lua_tostring(b->L, -1)), &policy->on_error);
    policy->on_error = declaration_error_policy(b->declaration,
                                                policy->on_error);
    lua_pop(b->L, 1);
}

/* Computes the fingerprint. Some tests have no source set, and get no
 * fingerprint. */
static void take_fingerprint(const struct declare_build *b,
                             struct text raw_tables)
{
    const struct fingerprint_code code = {
        .file = declare_text(b, "returned_by").data,
        .key_field = b->code->key_field.data,
        .key = b->code->key,
        .key_digest = declare_text(b, "key_digest"),
        .key_values = declare_text(b, "key_values"),
        .strict_key = declare_text(b, "strict_key"),
        .strict_code = declare_boolean(b, b->at, "strict_code"),
        .raw_tables = raw_tables,
    };

    if (script_state_of(b->L)->sources != NULL)
        fingerprint_compute(b->L, b->declaration, &code, b->set);
}

static void take_earlier_keys(const struct declare_build *b)
{
    struct declaration *d = b->declaration;

    lua_getfield(b->L, b->at, "earlier_keys");
    assert(lua_objlen(b->L, -1) <= FINGERPRINT_EARLIER);
    for (size_t i = 0; i < lua_objlen(b->L, -1); i++) {
        struct declaration earlier = *d;
        struct declare_build its = *b;

        lua_rawgeti(b->L, -1, (int)i + 1);
        its.at = lua_gettop(b->L);
        its.declaration = &earlier;
        take_fingerprint(&its, TEXT_NONE);
        memcpy(d->fingerprint.earlier_keys[i],
               earlier.fingerprint.part[FINGERPRINT_KEY], DIGEST_LEN + 1);
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
}

static enum declaration_kind kind_of(const struct declare_build *b)
{
    static const enum declaration_kind kinds[] = {
        DECLARATION_PROJECTION, DECLARATION_SQL_PROJECTION,
        DECLARATION_LISTENER,   DECLARATION_SAGA,
        DECLARATION_AGGREGATE,  DECLARATION_ROUTE};
    struct text word = declare_text(b, "kind");

    if (declare_boolean(b, b->at, "by_tags"))
        return DECLARATION_AGGREGATE;
    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++)
        if (text_equal(text_of(declaration_kind_word(kinds[i])), word))
            return kinds[i];
    return DECLARATION_PROJECTION; /* declare.lua allows no other value */
}

/* Copies the fields that all kinds of declaration have. */
static void take_common(struct declare_build *b, size_t index)
{
    struct declaration *d = &b->set->items[index];

    b->declaration = d;
    b->code = &b->set->code[index];
    *b->code = (struct declare_code){
        .key_field = declare_text(b, "key_field"),
        .key = LUA_NOREF,
        .reset = LUA_NOREF,
        .on_error = LUA_NOREF,
        .on_failed = LUA_NOREF,
        .on_end = LUA_NOREF,
        .on_cancel_refused = LUA_NOREF,
        .map = LUA_NOREF,
    };
    d->kind = kind_of(b);
    d->index = index;
    d->name = declare_text(b, "name").data;
    d->file = declare_text(b, "file").data;
    d->line = (int)declare_integer(b, b->at, "line");
    d->source = declare_text(b, "source").data;
    d->types = declare_texts(b, "types", &d->ntypes);
    d->retracts = declare_boolean(b, b->at, "retracts");
    d->applies_all = declare_boolean(b, b->at, "applies_all");
    d->beside_personal = declare_boolean(b, b->at, "beside_personal");
    d->beside_closing = declare_boolean(b, b->at, "beside_closing");
    declare_stored_types(b);
    take_handlers(b);
    b->code->initial = declare_function(b, "initial");
    b->code->initial_takes_id = declare_boolean(b, b->at, "initial_takes_id");
    take_omitted_args(b);
}

static enum saga_unknown unknown_of(struct text word)
{
    static const enum saga_unknown all[] = {
        SAGA_UNKNOWN_IGNORE, SAGA_UNKNOWN_DEAD_LETTER, SAGA_UNKNOWN_ERROR};

    for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++)
        if (text_equal(text_of(declaration_unknown_word(all[i])), word))
            return all[i];
    return SAGA_UNKNOWN_IGNORE; /* declare_saga.lua allows no other value */
}

/* Pushes the member `name` of the table on top of the stack. */
static void push_member(const struct declare_build *b, struct text name)
{
    lua_pushlstring(b->L, name.data, name.len);
    lua_rawget(b->L, -2);
}

static void take_saga(const struct declare_build *b)
{
    struct declaration *d = b->declaration;
    bool *starts = arena_alloc_zero(b->set->arena, d->ntypes + 1);

    lua_getfield(b->L, b->at, "starts");
    for (size_t i = 0; i < d->ntypes; i++) {
        push_member(b, d->types[i]);
        starts[i] = lua_toboolean(b->L, -1) != 0;
        lua_pop(b->L, 1);
    }
    lua_pop(b->L, 1);
    d->starts = starts;
    d->restarts = declare_boolean(b, b->at, "restarts");
    d->reports_starts = declare_boolean(b, b->at, "reports_starts");
    d->unknown = unknown_of(declare_text(b, "unknown"));
    d->deadlines = declare_texts(b, "deadlines", &d->ndeadlines);
    b->code->deadlines = arena_alloc(
        b->set->arena, d->ndeadlines * sizeof(*b->code->deadlines) + 1);
    lua_getfield(b->L, b->at, "deadline_functions");
    for (size_t i = 0; i < d->ndeadlines; i++) {
        push_member(b, d->deadlines[i]);
        b->code->deadlines[i] = luaL_ref(b->L, LUA_REGISTRYINDEX);
    }
    lua_pop(b->L, 1);
    d->state_revision = (int)declare_integer(b, b->at, "state_revision");
    d->state_oldest = (int)declare_integer(b, b->at, "state_oldest");
    b->code->upcast = declare_upcast_steps(b, "upcast");
    declare_steps(b);
    declare_associations(b);
}

static const struct declaration_field *
take_arguments(const struct declare_build *b, const struct declaration *d)
{
    struct declaration_field *records = arena_alloc_zero(
        b->set->arena, d->ncommands * sizeof(*records) + 1);

    lua_getfield(b->L, b->at, "command_args");
    for (size_t i = 0; i < d->ncommands; i++) {
        lua_getfield(b->L, -1, d->commands[i].data);
        records[i].name = lua_istable(b->L, -1) ? "args" : NULL;
        records[i].type = FIELD_RECORD;
        records[i].inner = declare_fields(b, &records[i].ninner);
    }
    lua_pop(b->L, 1);
    return records;
}

static void take_aggregate(struct declare_build *b, size_t index)
{
    struct declaration *d = &b->set->items[index];

    take_common(b, index);
    d->commands = declare_texts(b, "commands", &d->ncommands);
    d->internal = declare_texts(b, "internal", &d->ninternal);
    b->code->commands = arena_alloc(
        b->set->arena, d->ncommands * sizeof(*b->code->commands) + 1);
    lua_getfield(b->L, b->at, "command_functions");
    for (size_t i = 0; i < d->ncommands; i++) {
        lua_pushlstring(b->L, d->commands[i].data, d->commands[i].len);
        lua_rawget(b->L, -2);
        b->code->commands[i] = luaL_ref(b->L, LUA_REGISTRYINDEX);
    }
    lua_pop(b->L, 1);
    d->arguments = take_arguments(b, d);
    d->by_tags = declare_boolean(b, b->at, "by_tags");
    d->closes = declare_boolean(b, b->at, "closes");
    b->code->query = declare_function(b, "query");
    d->snapshot_every = declare_integer(b, b->at, "snapshot_every");
    d->snapshot_version = (int)declare_integer(b, b->at, "snapshot_version");
    d->state_reach = declare_text(b, "state_reach").data;
}

static void take_route(const struct declare_build *b)
{
    struct declaration *d = b->declaration;

    d->publisher = publishers_find(&b->set->publishers, declare_text(b, "to"));
    b->code->map = declare_function(b, "map");
    d->maps = b->code->map != LUA_NOREF;
    /* a route without `map` forwards events as stored, without splitting
     * them */
    if (!d->maps)
        d->nstored = d->ntypes;
}

static void take_listener(const struct declare_build *b)
{
    struct delivery_rule *rule = &b->declaration->delivery;
    struct event_types *types = &b->set->event_types;
    const char *mode = declare_text(b, "delivery").data;

    rule->ordered = declare_boolean(b, b->at, "ordered");
    rule->concurrency = (int)declare_integer(b, b->at, "concurrency");
    rule->key_concurrency = (int)declare_integer(b, b->at, "key_concurrency");
    rule->batch = (int)declare_integer(b, b->at, "batch");
    rule->priority = (int)declare_integer(b, b->at, "priority");
    rule->throttles = declare_boolean(b, b->at, "throttle");
    b->code->on_failed = declare_function(b, "on_failed");
    rule->on_failed = b->code->on_failed != LUA_NOREF;
    rule->interval_us = declare_integer(b, b->at, "interval");
    rule->max_age_us = declare_integer(b, b->at, "max_age");
    rule->saga = declare_text(b, "saga").data;
    rule->step = declare_text(b, "step").data;
    rule->former = declare_texts(b, "former", &rule->nformer);
    declare_tables(b);
    declare_tables_normalize(b);
    if (mode == NULL)
        return;
    rule->mode = strcmp(mode, "sync") == 0 ? DELIVERY_SYNC : DELIVERY_DEFERRED;
    b->declaration->nstored = b->declaration->ntypes;
    if (types->nlisteners++ == 0)
        types->listeners = b->declaration;
}

static void take_sources(const struct declare_build *b)
{
    struct declaration *d = b->declaration;
    const struct text *list = declare_texts(b, "sources", &d->nsources);
    const char **names = arena_alloc_zero(b->set->arena,
                                          (d->nsources + 1) * sizeof(*names));

    for (size_t i = 0; i < d->nsources; i++)
        names[i] = list[i].data;
    d->sources = names;
}

static void take_on_change(const struct declare_build *b)
{
    struct declaration *d = b->declaration;
    const struct text word = declare_text(b, "on_change");

    d->is_replayable = d->kind == DECLARATION_PROJECTION;
    for (size_t i = 0; i < d->nsources; i++)
        d->is_replayable &= topic_table_source(d->sources[i]) == NULL;
    d->code = declare_texts(b, "code", &d->ncode);
    d->fingerprint.binds_code = word.data == NULL;
    d->follows_code = d->is_replayable && word.data == NULL;
    d->rebuild_on_change = text_equal(word, TEXT_LITERAL("rebuild"));
    d->side_by_side = text_equal(word, TEXT_LITERAL("side-by-side"));
}

/* Makes one copy of the declaration per source. All other fields must already
 * be set. */
static void copy_per_source(struct declaration *d, struct arena *arena)
{
    struct declaration *copies = arena_alloc(arena, d->nsources * sizeof(*d));

    d->per_source = copies;
    for (size_t i = 0; i < d->nsources; i++) {
        copies[i] = *d;
        copies[i].source = d->sources[i];
        if (strcmp(d->sources[i], "event-store") != 0)
            copies[i].naggregates = 0;
    }
}

static void take_declaration(struct declare_build *b, size_t index)
{
    struct declaration *d = &b->set->items[index];

    take_common(b, index);
    take_sources(b);
    d->revision = declare_integer(b, b->at, "revision");
    d->aggregates = declare_texts(b, "aggregates", &d->naggregates);
    d->renamed_from = declare_texts(b, "renamed_from", &d->nrenamed_from);
    d->passes_gaps = declare_boolean(b, b->at, "passes_gaps");
    d->single_owner = declare_boolean(b, b->at, "single_owner");
    take_on_change(b);
    b->code->key = declare_function(b, "key");
    b->code->reset = declare_function(b, "reset");
    d->own_key = b->code->key != LUA_NOREF;
    d->first_field = declare_text(b, "first_field").data;
    d->resettable = b->code->reset != LUA_NOREF;
    d->denies_moves = declare_boolean(b, b->at, "denies_moves");
    d->starts_now = declare_boolean(b, b->at, "starts_now");
    d->states_start = declare_boolean(b, b->at, "states_start");
    d->states_rebuild = declare_text(b, "on_rebuild").data != NULL;
    d->ignores_rebuilt = text_equal(declare_text(b, "on_rebuild"),
                                    TEXT_LITERAL("ignore"));
    d->topic = declare_boolean(b, b->at, "topic");
    d->every_change = declare_boolean(b, b->at, "every_change");
    if (d->kind == DECLARATION_ROUTE)
        take_route(b);
    take_policy(b);
    take_fields(b);
    if (d->kind == DECLARATION_PROJECTION)
        take_query_table(b);
    else if (d->kind == DECLARATION_SQL_PROJECTION)
        declare_tables(b);
    else if (d->kind == DECLARATION_SAGA)
        take_saga(b);
    else if (d->kind == DECLARATION_LISTENER)
        take_listener(b);
    take_fingerprint(b, declaration_is_projection(d)
                            ? declare_tables_normalize(b)
                            : TEXT_NONE);
    fingerprint_version(&d->fingerprint, d->version);
    take_earlier_keys(b);
    d->key_reach = declare_text(b, "key_reach").data;
    d->state_reach = declare_text(b, "state_reach").data;
    d->logic = declare_text(b, "logic").data;
    d->key_logic = declare_text(b, "key_logic").data;
    d->stable_key = declare_boolean(b, b->at, "stable_key");
    if (!declaration_is_projection(d))
        d->fingerprint = (struct fingerprint){.raw_shape = ""};
    if (d->nsources > 1)
        copy_per_source(d, b->set->arena);
}

/* Table names must differ in more than case, which a database may ignore. */
static void check_tables(struct declare_build *b)
{
    for (size_t i = 0; i < b->set->count; i++) {
        b->declaration = &b->set->items[i];
        for (size_t j = 0; b->declaration->table != NULL && j < i; j++) {
            const struct declaration *other = &b->set->items[j];

            if (other->table == NULL ||
                strcasecmp(other->table, b->declaration->table) != 0)
                continue;
            lua_pushfstring(
                b->L,
                "its table %s is already used by projection \"%s\" (%s:%d); "
                "give one of them another name or table = \"...\"",
                b->declaration->table, other->name, other->file, other->line);
            declare_fail(b, lua_tostring(b->L, -1));
        }
    }
}

/* Copies the lists of consumers and aggregates that `finish` returned. */
static void take_declarations(struct declare_build *b, int consumers,
                              int aggregates)
{
    struct declare_set *set = b->set;

    set->count = lua_objlen(b->L, consumers);
    set->total = set->count + lua_objlen(b->L, aggregates);
    set->items = arena_alloc_zero(set->arena,
                                  set->total * sizeof(*set->items) + 1);
    set->code = arena_alloc_zero(set->arena,
                                 set->total * sizeof(*set->code) + 1);
    for (size_t i = 0; i < set->total; i++) {
        bool consumer = i < set->count;

        lua_rawgeti(b->L, consumer ? consumers : aggregates,
                    (int)(consumer ? i : i - set->count) + 1);
        b->at = lua_gettop(b->L);
        if (kind_of(b) != DECLARATION_AGGREGATE)
            take_declaration(b, i);
        else
            take_aggregate(b, i);
        lua_pop(b->L, 1);
    }
}

static void take_publishers(struct declare_build *b, int list)
{
    struct declare_set *set = b->set;
    size_t count = lua_objlen(b->L, list);
    struct publisher *items = arena_alloc_zero(set->arena,
                                               count * sizeof(*items) + 1);

    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(b->L, list, (int)i + 1);
        b->at = lua_gettop(b->L);
        items[i] = (struct publisher){
            .name = declare_text(b, "name").data,
            .file = declare_text(b, "file").data,
            .line = (int)declare_integer(b, b->at, "line"),
            .to = declare_text(b, "to").data,
            .function = declare_function(b, "send"),
            .broker = declare_text(b, "broker").data,
            .secret = declare_text(b, "secret").data,
            .exchange = declare_text(b, "exchange").data,
            .relay = declare_boolean(b, b->at, "relay"),
            .continues = declare_boolean(b, b->at, "continues"),
            .timeout_us = declare_integer(b, b->at, "timeout"),
            .retry = set->policy.retry,
        };
        take_retry(b, &items[i].retry);
        lua_pop(b->L, 1);
    }
    set->publishers = (struct publishers){.items = items, .count = count};
}

static void take_inboxes(struct declare_build *b, int list)
{
    size_t count = lua_objlen(b->L, list);
    struct inbox_declaration *items = arena_alloc(b->set->arena,
                                                  count * sizeof(*items) + 1);

    for (size_t i = 0; i < count; i++) {
        const struct first_name *name;

        lua_rawgeti(b->L, list, (int)i + 1);
        b->at = lua_gettop(b->L);
        name = declare_first_name(b, FIRST_NAME_INBOX);
        items[i] = (struct inbox_declaration){
            .name = name->name,
            .renamed_from = name->renamed_from,
            .nrenamed_from = name->nrenamed_from,
            .file = name->file,
            .line = name->line,
            .from = declare_text(b, "from").data,
            .broker = declare_text(b, "broker").data,
            .group = declare_text(b, "group").data,
            .secret = declare_text(b, "secret").data,
            .aggregate = declare_text(b, "aggregate").data,
            .reply_to = declare_text(b, "reply_to").data,
            .id_header = declare_text(b, "id_header").data,
            .signature = declare_text(b, "signature").data,
            .denies_rename = declare_boolean(b, b->at, "denies_rename"),
            .map = declare_function(b, "map"),
        };
        items[i].maps = items[i].map != LUA_NOREF;
        items[i].declares_group = items[i].group != NULL;
        lua_pop(b->L, 1);
    }
    b->set->inboxes = (struct inbox_declarations){items, count};
}

static void fix_schedules(const struct declare_set *set)
{
    for (size_t i = 0; i < set->schedules.count; i++) {
        struct schedule_declaration *s = (struct schedule_declaration *)&set
                                             ->schedules.items[i];
        const struct event_type *type = event_types_find(&set->event_types,
                                                         text_of(s->type));

        if (type != NULL)
            s->payload = empty_lists_fix(type->fields, type->nfields,
                                         s->payload, set->arena);
    }
}

/* untimed(fn, ...): for the host's own work, which runs none of the scripts. */
static int call_untimed(lua_State *L)
{
    struct limits *limits = limits_of(L);
    const int64_t left = limits_replace_time(limits, INT64_MAX);
    const size_t memory = limits->memory;

    /* The digest of a large table needs several copies of its text. */
    limits->memory = SIZE_MAX / 4;
    lua_call(L, lua_gettop(L) - 1, 0);
    limits->memory = memory;
    if (limits->used > memory / 2)
        limits_collect(L);
    (void)limits_replace_time(limits, left);
    return 0;
}

void declare_end(lua_State *L, struct declare_set *set)
{
    struct declare_build b = {.L = L, .set = set};
    int top = lua_gettop(L);

    luaL_checkstack(L, 20, NULL);
    push_function(L, "finish");
    fingerprint_compute_push_inspect(L);
    library_digest_push_describer(L);
    lua_pushcfunction(L, call_untimed);
    lua_call(L, 3, 5); /* one list per kind */
    take_inboxes(&b, top + 5);
    declare_schedules(&b, top + 3);
    declare_sources(&b, top + 1);
    declare_event_types(&b, top + 3);
    fix_schedules(set);
    take_publishers(&b, top + 4);
    declare_outboxes(&b, top + 4);
    for (size_t i = 0; i < set->nfirst_names; i++)
        declare_first_name_set(set, i, set->first_names[i].name);
    take_declarations(&b, top + 1, top + 2);
    declare_queries(&b, top + 1);
    b.at = top + 3;
    set->exposed = declare_texts(&b, "exposed", &set->nexposed);
    set->ambiguous = declare_texts(&b, "ambiguous", &set->nambiguous);
    lua_settop(L, top);
    check_tables(&b);
}
