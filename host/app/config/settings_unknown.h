/*
 * Settings unknown -- the errors for configuration entries that match no key.
 * It is private to the settings.
 */
#ifndef HOST_APP_CONFIG_SETTINGS_UNKNOWN_H
#define HOST_APP_CONFIG_SETTINGS_UNKNOWN_H

#include "script/vm/table_file.h"

/**
 * Handles an entry that matches no key. OK if the entry is an empty table that
 * groups known keys. Otherwise CONFIG: the entry is a table where a value is
 * expected, or an unknown key (the error suggests the closest key). `where`
 * starts the message.
 */
enum status settings_unknown_check(const char *where,
                                   const struct table_entry *entry,
                                   struct diag *diag) MUST_CHECK;

#endif
