/* zhurnalctl call knows the whole API. */
#include "cli/client/method.h"
#include "tests/lib/contract.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

/* The services for nodes and for load balancers are not part of it. */
static void every_method_of_the_api_is_found(void **state)
{
    static const char api[] = "zhurnal.v1.";
    const ProtobufCServiceDescriptor *service;
    const ProtobufCMethodDescriptor *descriptor;
    (void)state;
    for (unsigned i = 0; (descriptor = contract_method(i, &service)) != NULL; i++) {
        struct method method;
        char name[128];
        (void)snprintf(name, sizeof name, "%s/%s", service->short_name, descriptor->name);
        bool is_public = strncmp(service->name, api, sizeof api - 1) == 0;
        if (method_find(name, &method) != is_public) {
            fail_msg("%s", name);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_method_of_the_api_is_found)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
