/*
 * Test publisher -- replaces every destination in the testing kit. It records
 * the messages that it accepts and fails when a spec asks it to.
 */
#ifndef HOST_FRONT_KIT_TEST_PUBLISHER_H
#define HOST_FRONT_KIT_TEST_PUBLISHER_H

#include "feature/outbox/sender.h"

struct lua_State;

struct test_publisher {
    struct sender_function function;
    struct arena arena;
    struct test_sent *sent;
    size_t nsent;
    struct test_fault *faults;
    size_t nfaults;
};

/** Initializes the publisher, which must not be moved in memory afterwards. */
void test_publisher_init(struct test_publisher *publisher);
void test_publisher_free(struct test_publisher *publisher);

/** Adds the publisher's methods to the table of host methods on top of the
 * stack. */
void test_publisher_register(struct lua_State *L);

#endif
