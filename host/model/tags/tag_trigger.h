/*
 * Tag trigger -- determines whether the triggers of the event tables have seen
 * every event. Where no trigger indexes tags, they always count as sound.
 *
 * MOONTIDE_STATE has a seal per event table: the version of its trigger, and a
 * position up to which that version was in place. Disabling or replacing the
 * trigger changes its version, so the events after that position are indexed
 * again.
 */
#ifndef HOST_MODEL_TAGS_TAG_TRIGGER_H
#define HOST_MODEL_TAGS_TAG_TRIGGER_H

#include "model/tags/tag_rules.h"

enum tag_trigger_state {
    TAG_TRIGGER_SOUND,
    TAG_TRIGGER_CHANGED, /* enabled, but it may have missed events */
    TAG_TRIGGER_DISABLED,
    TAG_TRIGGER_MISSING,
};

struct tag_trigger_survey {
    enum tag_trigger_state state; /* the worst of all tables */
    const char *table;            /* the table that has this state */
    int64_t sound_to;             /* the index has the events up to here */
};

enum tag_trigger_action {
    TAG_TRIGGER_READ,
    TAG_TRIGGER_SEAL,    /* also seals the sound triggers that have no seal */
    TAG_TRIGGER_ADVANCE, /* also moves the seals of sound triggers forward */
    /* Also replaces bad triggers and seals them. The caller has excluded
     * appends, and restarts the index at `sound_to` in the same transaction. */
    TAG_TRIGGER_REPAIR,
};

/** The survey describes the state before the action. */
enum status tag_trigger_survey(const struct tag_index *index,
                               enum tag_trigger_action action,
                               struct tag_trigger_survey *survey,
                               struct diag *diag) MUST_CHECK;

/** Describes a survey that is not sound, for example "is missing". */
const char *tag_trigger_problem(const struct tag_trigger_survey *survey);

/** For a reader of the index, in its transaction: REFUSED with the cause
 * REFUSAL_TAGS unless the triggers are sound. After a sound survey, it only
 * queues a comparison that fails with CONFLICT; then call
 * event_tags_trust with 0. */
enum status tag_trigger_require(const struct tag_index *index,
                                struct diag *diag) MUST_CHECK;

#endif
