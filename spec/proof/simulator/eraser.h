/*
 * Eraser -- processes that run `forget` for the people who have left, and
 * `forget --resume` until each request is done. They can be killed at any call,
 * and sometimes run the same request at once.
 */
#ifndef SPEC_SIMULATOR_ERASER_H
#define SPEC_SIMULATOR_ERASER_H

#include "people.h"

struct erasers {
    const struct people *people;
    int64_t due[PEOPLE_LEAVING]; /* the time of each person's next check */
};

/** Without PLAN_PEOPLE, it starts nothing. */
void eraser_start(struct erasers *all, const struct people *people);

#endif
