#include "model/tags/tag_trigger.h"

#include "base/json.h"
#include "base/refusal.h"
#include "store/schema/state_table.h"
#include "store/topic/high_water_mark.h"

#include <inttypes.h>
#include <stdio.h>

#define KIND "tag-trigger"

struct seal {
    int64_t version; /* 0: the table has no seal */
    int64_t position;
};

struct surveying {
    const struct tag_index *index;
    enum tag_trigger_action action;
    struct state_table state;
    int64_t mark; /* read before the versions, which vouch for it */
    int64_t versions;
    struct tag_trigger_survey *survey;
};

static int64_t number_of(const char *json, const char *name)
{
    struct json_value value;
    int64_t number;

    return json_find(json_first(text_of(json)), text_of(name), &value) &&
                   json_decode_int64(value, &number)
               ? number
               : 0;
}

static enum status read_seal(const struct surveying *s, const char *table,
                             struct seal *seal, struct diag *diag)
{
    struct arena arena = ARENA_EMPTY;
    const char *value;
    enum status status = state_table_get(&s->state, KIND, table, "", &arena,
                                         &value, diag);

    *seal = (struct seal){0, 0};
    if (status == STATUS_OK && value != NULL &&
        json_check(text_of(value), NULL, NULL) == STATUS_OK)
        *seal = (struct seal){number_of(value, "version"),
                              number_of(value, "position")};
    arena_free(&arena);
    return status;
}

static enum status write_seal(const struct surveying *s, const char *table,
                              int64_t version, struct diag *diag)
{
    char value[80];

    snprintf(value, sizeof(value),
             "{\"version\":%" PRId64 ",\"position\":%" PRId64 "}", version,
             s->mark);
    return state_table_put(&s->state, KIND, table, "", value, diag);
}

static enum tag_trigger_state judge(const struct tag_trigger *trigger,
                                    const struct seal *seal)
{
    if (!trigger->exists)
        return TAG_TRIGGER_MISSING;
    if (trigger->version == 0)
        return TAG_TRIGGER_DISABLED;
    return seal->version == 0 || seal->version == trigger->version
               ? TAG_TRIGGER_SOUND
               : TAG_TRIGGER_CHANGED;
}

static void note(struct surveying *s, const char *table,
                 enum tag_trigger_state state, const struct seal *seal)
{
    struct tag_trigger_survey *survey = s->survey;
    /* A table without its trigger may be a copy with other events. */
    const int64_t sound_to = state == TAG_TRIGGER_MISSING ? 0 : seal->position;

    if (state > survey->state) {
        survey->state = state;
        survey->table = table;
    }
    if (sound_to < survey->sound_to)
        survey->sound_to = sound_to;
}

static enum status survey_table(struct surveying *s, size_t table,
                                struct diag *diag)
{
    const struct tag_index *index = s->index;
    struct tag_trigger trigger;
    struct seal seal;
    enum tag_trigger_state state;
    enum status status = event_tags_trigger(index->store, index->db, table,
                                            &trigger, diag);

    if (status == STATUS_OK)
        status = read_seal(s, trigger.table, &seal, diag);
    if (status != STATUS_OK)
        return status;
    state = judge(&trigger, &seal);
    s->versions += trigger.version;
    if (state == TAG_TRIGGER_SOUND)
        return s->action != TAG_TRIGGER_READ &&
                       (seal.version == 0 || (s->action != TAG_TRIGGER_SEAL &&
                                              seal.position < s->mark))
                   ? write_seal(s, trigger.table, trigger.version, diag)
                   : STATUS_OK;
    note(s, trigger.table, state, &seal);
    if (s->action != TAG_TRIGGER_REPAIR)
        return STATUS_OK;
    if (state != TAG_TRIGGER_CHANGED)
        status = event_tags_renew(index->store, index->db, table, &trigger,
                                  diag);
    return status == STATUS_OK
               ? write_seal(s, trigger.table, trigger.version, diag)
               : status;
}

enum status tag_trigger_survey(const struct tag_index *index,
                               enum tag_trigger_action action,
                               struct tag_trigger_survey *survey,
                               struct diag *diag)
{
    struct surveying s = {.index = index,
                          .action = action,
                          .state = state_table_of(index->db, index->names),
                          .survey = survey};
    struct high_water_mark mark = {0};
    enum status status = STATUS_OK;

    *survey = (struct tag_trigger_survey){.sound_to = INT64_MAX};
    if (!event_tags_by_trigger(index->db))
        return STATUS_OK;
    if (action != TAG_TRIGGER_READ)
        status = high_water_mark_read(index->db, TOPIC_EVENT_STORE, &mark,
                                      diag);
    s.mark = mark.mark;
    for (size_t t = 0;
         status == STATUS_OK && t < event_tags_tables(index->store); t++)
        status = survey_table(&s, t, diag);
    event_tags_trust(index->store,
                     status == STATUS_OK && survey->state == TAG_TRIGGER_SOUND
                         ? s.versions
                         : 0);
    return status;
}

const char *tag_trigger_problem(const struct tag_trigger_survey *survey)
{
    return survey->state == TAG_TRIGGER_MISSING    ? "is missing"
           : survey->state == TAG_TRIGGER_DISABLED ? "is or was disabled"
                                                   : "was disabled or replaced";
}

enum status tag_trigger_require(const struct tag_index *index,
                                struct diag *diag)
{
    struct tag_trigger_survey survey;
    enum status status;

    if (event_tags_are_trusted(index->store))
        return event_tags_compare(index->store, index->db, diag);
    status = tag_trigger_survey(index, TAG_TRIGGER_READ, &survey, diag);
    if (status != STATUS_OK || survey.state == TAG_TRIGGER_SOUND)
        return status;
    diag_set(diag, STATUS_REFUSED,
             "the trigger moontide_tags of table %s %s, so the tag index may "
             "lack events; wait for a running host to repair it, or run "
             "`moontide tags index`",
             survey.table, tag_trigger_problem(&survey));
    return refusal_set(diag, REFUSAL_TAGS);
}
