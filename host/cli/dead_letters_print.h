/*
 * Dead letters print -- undelivered messages as a table, or one by one with
 * their message.
 */
#ifndef HOST_CLI_DEAD_LETTERS_PRINT_H
#define HOST_CLI_DEAD_LETTERS_PRINT_H

#include "cli/cli.h"
#include "consumer/operate/operate_dead_letters.h"
#include "consumer/store/dead_letter.h"

void dead_letters_print_list(struct cli *cli, const struct letters *letters,
                             int64_t now_us);
/** Prints each dead letter in full, including its message. */
void dead_letters_print_whole(struct cli *cli, const struct letters *letters);
/** Prints the result of retry or, with `deleted`, of delete. */
void dead_letters_print_change(struct cli *cli,
                               const struct dead_letters_result *result,
                               bool deleted);

#endif
