/*
 * Settings value -- validates and stores a value for each kind of key. It is
 * private to the settings.
 */
#ifndef HOST_APP_CONFIG_SETTINGS_VALUE_H
#define HOST_APP_CONFIG_SETTINGS_VALUE_H

#include "app/config/settings_key.h"

/**
 * Checks a value and stores it. `loose` accepts a string for every kind, for
 * the environment and the command line. CONFIG states the allowed values and
 * leaves `settings` unchanged.
 */
enum status settings_value_set(const struct settings_key *key,
                               const struct table_entry *entry, bool loose,
                               const char *where, struct settings *settings,
                               struct diag *diag) MUST_CHECK;

/**
 * Appends the value as JSON, masking passwords in URLs. A number or boolean
 * that was given as text is shown with its real type. `key` may be NULL.
 */
void settings_value_write(const struct settings_key *key,
                          const struct table_entry *entry, struct buffer *out);

#endif
