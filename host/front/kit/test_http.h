/*
 * Test HTTP -- answers the requests of ctx:http with a function of the testing
 * kit, instead of the network.
 */
#ifndef HOST_FRONT_KIT_TEST_HTTP_H
#define HOST_FRONT_KIT_TEST_HTTP_H

#include "driver/net/http_client.h"

struct lua_State;

/** Routes the client's requests to the testing kit. Every request fails until a
 * spec sets a function with host:answer_http. */
void test_http_install(struct http_client *client);
/** Adds the method answer_http to the table on top of the stack. */
void test_http_register(struct lua_State *L);

#endif
