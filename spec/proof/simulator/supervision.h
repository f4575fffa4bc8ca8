/*
 * Supervision -- stands in for a supervisor, whose event loop and child
 * processes cannot run as tasks. It does the database work of
 * run/supervisor/maintenance.c with the same functions.
 */
#ifndef SPEC_SIMULATOR_SUPERVISION_H
#define SPEC_SIMULATOR_SUPERVISION_H

/** A task whose argument is a struct node. It ends after the node's stop. */
void supervision_run(void *node);

#endif
