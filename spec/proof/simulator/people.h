/*
 * People -- a program that stores personal data. The people with the lowest
 * numbers leave one after another, and must then be forgotten. Their streams
 * still get commands, and events without personal data.
 */
#ifndef SPEC_SIMULATOR_PEOPLE_H
#define SPEC_SIMULATOR_PEOPLE_H

#include "app/application.h"
#include "node.h"

#define PEOPLE_LEAVING 4
#define PEOPLE_STAYING 2

struct people {
    const struct plan *plan;
    struct node *nodes;
    struct application app;
    struct aggregates *aggregates;
    const char *ids[PEOPLE_LEAVING + PEOPLE_STAYING];
    const char *names[PEOPLE_LEAVING + PEOPLE_STAYING];
    const char *city;
    int numbers; /* the last `n` */
    int left;    /* the people from 0 to `left` - 1 have left */
    bool done;
};

/** Without PLAN_PEOPLE, it only sets `done`. */
void people_start(struct people *people, const struct plan *plan,
                  struct node *nodes);

#endif
