/*
 * JSON functions -- let the rules read JSON in any spelling. SQLite's own
 * functions miss an escaped name, and end a text at an escaped NUL.
 *
 *   member(json, name)  like `json ->> name`, but 7.0 is the integer 7
 *   plain(json)         see spelling_plain
 */
#ifndef SPEC_SIMULATOR_JSON_FUNCTIONS_H
#define SPEC_SIMULATOR_JSON_FUNCTIONS_H

#include <sqlite3.h>
#include <stdbool.h>

bool json_functions_add(sqlite3 *db);

#endif
