/*
 * Event rewrite -- computes what one stored event becomes when a subject is
 * forgotten. It reads no database.
 *
 * `personal` names the members of the newest revision. For an older event, the
 * module finds the stored members behind them by trial: it varies one stored
 * member at a time, runs the upcast steps, and compares the results.
 */
#ifndef HOST_FEATURE_ERASURE_EVENTS_EVENT_REWRITE_H
#define HOST_FEATURE_ERASURE_EVENTS_EVENT_REWRITE_H

#include "base/json.h"
#include "feature/erasure/events/erased_values.h"
#include "script/script.h"

struct erasure_subject {
    struct text tag, value;
    struct tag
        as_tag; /* both, and the canonical text if it is compared by value */
    /* The value, its canonical text, and for a UUID its upper case. */
    struct text spellings[3];
    size_t nspellings;
    /* JSON with the subject has one of these texts, however it is spelled. A
     * text may be empty. */
    struct text parts[3];
    size_t nparts;
    struct uuid id; /* derived from both; the id of its request */
    char token[PERSONAL_TOKEN_LEN + 1];
    bool adopts; /* an event that names nobody is the subject's too */
};

bool event_rewrite_is_subject(const struct erasure_subject *subject,
                              struct text text);

/** Like json_id, but a number that is spelled exactly like the subject keeps
 * that spelling, under which a request may have been made. */
struct text event_rewrite_id(const struct erasure_subject *subject,
                             struct json_value value, struct buffer *out);

/**
 * Sets *concerns if the event has personal members of the subject, and sets
 * *after, with texts in the arena of `removed`. The replaced values are added
 * to `removed`. REFUSED if the event cannot be erased; the error quotes no
 * data.
 */
enum status event_rewrite(struct script *script,
                          const struct erasure_subject *subject,
                          const struct message *before, struct message *after,
                          bool *concerns, struct erased_values *removed,
                          struct diag *diag) MUST_CHECK;

#endif
