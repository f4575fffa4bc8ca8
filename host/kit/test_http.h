/*
 * Test HTTP -- answers the requests of ctx:http with a function of the testing
 * kit, instead of the network.
 */
#ifndef HOST_KIT_TEST_HTTP_H
#define HOST_KIT_TEST_HTTP_H

#include "outcall/http_client.h"

struct lua_State;

/** Without a function, every request fails. */
void test_http_install(struct http_client *client);
/** Adds its method to the table at the top. */
void test_http_register(struct lua_State *L);

#endif
