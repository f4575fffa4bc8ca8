/*
 * Erasure checks -- notices declarations that do not fit the stored events,
 * which would otherwise let an erasure succeed without erasing.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_ERASURE_CHECKS_H
#define HOST_FEATURE_ERASURE_EVENTS_ERASURE_CHECKS_H

#include "feature/erasure/erasure_work.h"

/** Whether the event has personal members to erase, but names no subject. */
bool erasure_checks_is_orphan(const struct erasure_work *work,
                              const struct message *event, struct arena *arena);

/** Notes which members of `erase` an event of the subject has. */
void erasure_checks_note(struct erasure_work *work,
                         const struct message *event);

/** Warns of an unknown subject, and of members that no noted event has. */
void erasure_checks_warn(struct erasure_work *work);

/** Reports the keys of the subject's events that hold an erased value. */
void erasure_checks_keys(struct erasure_work *work);

/** Whether the event has the subject as its key, or may be the subject's. */
bool erasure_checks_concerns(struct erasure_work *work,
                             const struct message *event);

/** A person whom an event names. The texts are borrowed. */
struct erasure_person {
    struct text tag, id;
    /* NULL if the event only has a member with the name of the subject's tag.
     */
    const struct event_personal *rule;
    struct text payload; /* upcast; TEXT_NONE for a typed event */
};

typedef void (*erasure_person_fn)(void *arg, const struct erasure_person *who);

void erasure_checks_each_person(const struct erasure_work *work,
                                const struct message *event,
                                erasure_person_fn fn, void *arg);

/** The people whom some events name. Set `arena`, and zero the rest. */
struct erasure_census {
    struct arena *arena;
    struct erasure_names spellings; /* of the subject, without repeats */
    struct text other;              /* the first other person, of any tag */
    bool several;                   /* there is a further one */
    bool same_tag;                  /* one of them has the subject's tag */
};

/** Adds the subjects of an event. In an undeclared event, a member with the
 * name of the subject's tag counts. */
void erasure_checks_people(const struct erasure_work *work,
                           const struct message *event,
                           struct erasure_census *census);

/** Reports the event types of which the last deployment declares further
 * personal members, and leaves all events to a later run. */
enum status erasure_checks_scripts(struct erasure_work *work,
                                   struct diag *diag) MUST_CHECK;

#endif
