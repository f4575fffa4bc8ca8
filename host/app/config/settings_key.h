/*
 * Settings key -- the table of configuration keys. Like settings_value.h and
 * settings_origins.h, it is private to the settings.
 */
#ifndef HOST_APP_CONFIG_SETTINGS_KEY_H
#define HOST_APP_CONFIG_SETTINGS_KEY_H

#include "app/config/settings.h"
#include "script/vm/table_file.h"

#include <stddef.h>

enum settings_kind {
    SETTINGS_TEXT,     /* char *, not empty */
    SETTINGS_NAME,     /* char *, not empty, without special characters */
    SETTINGS_DATABASE, /* char *, a URL, not empty */
    SETTINGS_NOTIFY,   /* char *, a URL, may be empty */
    SETTINGS_PREFIX,   /* text, may be empty */
    SETTINGS_OPTIONAL, /* char *, may be empty */
    SETTINGS_SECRET,   /* char *, may be empty, never printed */
    SETTINGS_INTEGER,  /* int */
    SETTINGS_COUNT,    /* int64_t, a whole number */
    SETTINGS_NUMBER,   /* double */
    SETTINGS_DURATION, /* int64_t, microseconds */
    SETTINGS_SIZE,     /* int64_t, bytes */
    SETTINGS_BOOLEAN,  /* bool */
    SETTINGS_WATCH,    /* enum settings_watch */
    SETTINGS_LIST,     /* char **, NULL-terminated */
    SETTINGS_LEVEL,    /* enum log_level */
    SETTINGS_FORMAT,   /* enum log_format */
    SETTINGS_POLICY,   /* enum error_policy */
};

struct settings_key {
    const char *name;
    enum settings_kind kind;
    size_t target;        /* offset in struct settings */
    const char *fallback; /* the default, as text; NULL: computed later */
    bool or_none;         /* "none" is stored as 0 */
    int64_t min, max;     /* limits of a length, or of a stored number */
    const char *allowed;  /* for the message: "a whole number from 1 to 9" */
    const char *doc;
};

/** All keys; ends with a NULL name. */
extern const struct settings_key settings_keys[];
#define SETTINGS_KEY_MAX 96

/** Finds a key by name, or returns NULL. */
const struct settings_key *settings_key_find(const char *name);

#endif
