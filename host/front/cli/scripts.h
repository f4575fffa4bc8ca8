/*
 * Scripts -- chooses between the local files and the current release, for every
 * subcommand that opens both the scripts and the database (see cli_open).
 */
#ifndef HOST_FRONT_CLI_SCRIPTS_H
#define HOST_FRONT_CLI_SCRIPTS_H

#include "app/application.h"
#include "front/cli/cli.h"

/** Calls application_load. Files that are missing or broken leave app->script
 * NULL, and are no error yet. */
enum status scripts_load(struct cli *cli, struct application *app,
                         struct diag *diag) MUST_CHECK;

/** Replaces app->script with the current release if that is due, and then says
 * so on cli->err. The application must be connected. */
enum status scripts_choose(struct cli *cli, unsigned needs,
                           struct application *app,
                           struct diag *diag) MUST_CHECK;

/** Loads, connects and chooses. On OK, call application_close. */
enum status scripts_open(struct cli *cli, unsigned needs,
                         struct application *app, struct diag *diag) MUST_CHECK;

#endif
