/*
 * Event types -- what a script declares about each event type: the newest
 * revision, the oldest one that `upcast` reaches, the types that a step may
 * split it into, and the payload's fields.
 *
 * The steps run when an event is read
 * (script/call/upcast.c). An undeclared type is read as stored, whatever its
 * revision.
 */
#ifndef HOST_MODEL_EVENT_TYPES_H
#define HOST_MODEL_EVENT_TYPES_H

#include "base/canonical.h"
#include "engine/rows/failure.h"
#include "model/declaration.h"
#include "model/event_personal.h"

#define EVENT_TAGS_MAX 64 /* own tags of a type; see declare_tags.lua */

/** What a rule adds to the index. */
enum tag_form {
    TAG_TEXT,   /* "email": the text of top-level members */
    TAG_NESTED, /* "email:nested": the text of nested members */
    TAG_VALUE,  /* "starts:timestamp": the canonical text of all members */
    TAG_TYPE,   /* "$Opened": the value "" for each event of that type */
};

/** A rule for a tag of an event type, or of the types that it may split into.
 */
struct event_tag {
    struct text name; /* of the rule */
    struct text tag;
    enum tag_form form;
    enum canonical_kind kind; /* of TAG_VALUE */
    const struct text
        *members; /* of TAG_TEXT, unless only parts have the tag */
    size_t nmembers;
    /* A JSON object by stored revision: the list of members to read, or a
     * string if upcast steps must run. It changes when the tag's values do. The
     * other forms have {"members": list} in place of the list. */
    struct text paths;
    const struct text
        *earlier_paths; /* the same, as earlier releases wrote it */
    size_t nearlier_paths;
    struct text spelling; /* of the tag; see model/tags/tag_spelling.h */
    bool as_written;      /* it has one, but a member is not converted to it */
};

struct event_type {
    const char *name; /* "account.Opened" */
    const char *file; /* handlers/accounts.lua, relative to the app */
    int line;
    const char *returned_by; /* the file that the loader read */
    int revision;            /* newest revision; 0 if none is declared */
    int oldest;              /* lowest revision that has an upcast step */
    /* types that a step may split the event into; may be empty */
    const struct text *into;
    size_t ninto;
    const struct event_tag *tags; /* by tag, and TAG_TEXT first */
    size_t ntags;
    bool has_fields; /* appends validate the payload against `fields` */
    const struct declaration_field *fields; /* sorted by name */
    size_t nfields;
    struct typed_layout *layout; /* NULL unless store = "typed" */
    bool recorded;
    bool archives; /* archive = true: its tags do not keep it in the store */
    bool extra_fields;                     /* undeclared members are allowed */
    size_t index;                          /* index in the list */
    const struct event_personal *personal; /* or NULL */
    const struct event_correction *corrections; /* sorted by id */
    size_t ncorrections;
    /* Only corrections are declared, so each revision is read as stored. */
    bool any_revision;
};

/** Sorted by name. Owned by the script until it closes. */
struct event_types {
    const struct event_type *items;
    size_t count;
    const struct declaration *listeners; /* of typed events; not consumers */
    size_t nlisteners;
    bool has_corrections;
};

/** Finds a declared type, or returns NULL. */
const struct event_type *event_types_find(const struct event_types *types,
                                          struct text name);

bool event_types_have_personal(const struct event_types *types);

enum event_age {
    EVENT_CURRENT,
    EVENT_OLDER,   /* can be upcast to the newest revision */
    EVENT_NEWER,   /* written by a newer script */
    EVENT_UNKNOWN, /* older than the first upcast step */
};

enum event_age event_type_age(const struct event_type *type, int revision);

/**
 * INVALID if the scripts could not read a stored event of this type and
 * revision. The message starts with "an event of type". An undeclared type is
 * accepted.
 */
enum status event_types_admit(const struct event_types *types, struct text name,
                              int revision, struct diag *diag) MUST_CHECK;

/** Fills *failure with the reason why this revision cannot be read. `how` says
 * where the event came from, for example "is stored". An event with a newer
 * revision waits for a script that declares that revision. */
void event_type_refuse(const struct event_type *type, int revision,
                       const char *how, struct failure *failure);

/**
 * Whether an event of type `name` may split, directly or indirectly, into one
 * of the wanted types.
 */
bool event_types_lead(const struct event_types *types, struct text name,
                      const struct text *wanted, size_t nwanted);

#endif
