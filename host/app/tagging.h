/*
 * Tagging -- prepares the tables and rules for the tags that scripts declare.
 */
#ifndef HOST_APP_TAGGING_H
#define HOST_APP_TAGGING_H

#include "app/application.h"
#include "model/tags/tag_index.h"

/** Whether the scripts declare a tag. NULL declares none. */
bool tagging_is_used(const struct script *script);

/** Whether the scripts have a rule of this form. NULL has none. */
bool tagging_has_form(const struct script *script, enum tag_form form);

/** Valid while the application's database and the scripts are open. */
struct tag_index tagging_index(struct application *app, struct script *script);

/** The same without a handler, so it cannot index events. */
struct tag_index tagging_rules(struct application *app,
                               const struct script *script);

/** Requires the tables, and changes the rules. Retries for a few seconds. */
enum status tagging_change(struct application *app, const struct script *script,
                           enum tag_change how, size_t *changed,
                           struct diag *diag) MUST_CHECK;

/** Stores the declared rules. Does nothing if the scripts declare no tag. */
enum status tagging_prepare(struct application *app,
                            const struct script *script,
                            struct diag *diag) MUST_CHECK;

/** Like tagging_prepare, for a program that is not a deployment: it leaves the
 * stored rules as they are. */
enum status tagging_add(struct application *app, const struct script *script,
                        struct diag *diag) MUST_CHECK;

/** Runs tag_index_update for about `for_us`, and retries after a conflict. */
enum status tagging_update(struct tag_index *index, int64_t for_us, bool *done,
                           struct diag *diag) MUST_CHECK;

/** For a subcommand that reads by tag, perhaps without a running host: adds
 * missing rules, and indexes for a moment. */
enum status tagging_catch_up(struct application *app,
                             struct diag *diag) MUST_CHECK;

#endif
