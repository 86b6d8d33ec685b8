/* Each method of the API is found by its name, and by its request. */
#include "proto/codec/api_method.h"
#include "tests/lib/contract.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

/* The services for nodes and for load balancers are not part of the API. */
static bool is_public(const ProtobufCServiceDescriptor *service)
{
    static const char api[] = "zhurnal.v1.";
    return strncmp(service->name, api, sizeof api - 1) == 0;
}

static void every_method_of_the_api_is_found(void **state)
{
    const ProtobufCServiceDescriptor *service;
    const ProtobufCMethodDescriptor *descriptor;
    struct api_method method;
    unsigned count = 0;
    (void)state;
    for (unsigned i = 0; (descriptor = contract_method(i, &service)) != NULL; i++) {
        char name[API_PATH_SIZE];
        (void)snprintf(name, sizeof name, "%s/%s", service->short_name, descriptor->name);
        if (api_method_find(name, &method) != is_public(service)) {
            fail_msg("%s", name);
        }
        if (is_public(service)) {
            assert_ptr_equal(method.request, descriptor->input);
            assert_true(api_method_find(descriptor->name, &method));
            assert_ptr_equal(method.request, descriptor->input);
            count++;
        }
    }
    assert_true(api_method_at(count - 1, &method));
    assert_false(api_method_at(count, &method));
}

/* If two methods took the same request, the calls of one would go to the other. */
static void a_request_names_its_method(void **state)
{
    const ProtobufCServiceDescriptor *service;
    const ProtobufCMethodDescriptor *descriptor;
    (void)state;
    for (unsigned i = 0; (descriptor = contract_method(i, &service)) != NULL; i++) {
        if (!is_public(service)) {
            continue;
        }
        char path[API_PATH_SIZE];
        char expected[2 * API_PATH_SIZE];
        const ProtobufCMessage request = {.descriptor = descriptor->input};
        const struct api_method method = api_method_of(&request);
        (void)snprintf(expected, sizeof expected, "/%s/%s", service->name, descriptor->name);
        assert_string_equal(api_method_path(&method, path), expected);
        assert_ptr_equal(method.response, descriptor->output);
    }
}

static void other_names_are_not_found(void **state)
{
    static const char *const names[] = {"", "/", "JournalService", "JournalService/", "/GetPage",
        "LogService/GetPage", "Journal/GetPage", "JournalService/GetPage/", "Forward"};
    struct api_method method;
    (void)state;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        assert_false(api_method_find(names[i], &method));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_method_of_the_api_is_found),
        cmocka_unit_test(a_request_names_its_method), cmocka_unit_test(other_names_are_not_found)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
