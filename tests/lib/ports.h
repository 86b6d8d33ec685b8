/* Ports of loopback for servers that a test starts later, or stops and starts again. */
#ifndef TESTS_LIB_PORTS_H
#define TESTS_LIB_PORTS_H

/* The kernel may give any of its own ports to somebody else while a server is off. So this is the
 * next free one of those that tests/run has reserved for the test. For one thread only. */
int free_port(void);

#endif
