/* Finds, lists and changes the members, for zhurnalctl member and other commands. */
#ifndef CLI_SETUP_MEMBER_MEMBER_H
#define CLI_SETUP_MEMBER_MEMBER_H

#include "cli/client/leader.h"

/* Shows every member. Returns the exit code. */
int member_list(struct leader_search *cluster);

/* Shows how the new node copies the log, until it votes and the node that it replaces is removed
 * (0: it replaces none). Returns the exit code. */
int member_follow(struct leader_search *cluster, uint64_t node, uint64_t replaced);

/* The same for a node that join has started on this host. It shows progress only on a terminal, and
 * gives up after --timeout if the node never answers. */
int member_await(struct leader_search *cluster, uint64_t node, uint64_t replaced, const char *host);

/* Before a node is removed or replaced: waits until a majority of the other voters has all files of
 * homework. For a dead member it only warns. Returns the exit code.
 *
 * successor is the node that replaces it, or 0 if that has no id yet. Once the successor is a
 * member, the leader goes on by itself, so nothing is waited for. */
int member_await_files(struct leader_search *cluster, uint64_t node);
int member_await_files_to_replace(struct leader_search *cluster, uint64_t node, uint64_t successor);

/* Prints the configuration keys of a replaced node and of the portal on its machine, as far as the
 * leader knows them. `portal` is one more name that this portal may have, or "". */
void member_say_configured(const struct leader_search *cluster, uint64_t node, const char *portal);

/* Sends the change until the leader takes or refuses it. The leader may be new, or busy with the
 * change before. Returns the exit code. */
int member_change(struct leader_search *cluster, const Zhurnal__V1__ChangeMemberRequest *request);

/* For a change that was recorded before: prints that this --why is not recorded. */
void member_say_repeated(const char *why);

/* text is an id, or the host or address of a member that leader_view() has found. Returns the exit
 * code. */
int member_find(const struct leader_search *cluster, const char *text, uint64_t *node);

/* Whether text is this address, or its host. */
bool member_is_at(const char *address, const char *text);

/* Whether this very node answers at its address. A new machine may answer there instead. */
bool member_answers(struct leader_search *cluster, const Zhurnal__V1__MemberStatus *member);

/* Whether the directory of --tls has this file. */
bool member_has_file(const struct context *context, const char *name);

/* After a move: adds the new host to the node's certificates, through the signed settings. If the
 * directory has no ca.key, this prints what to do instead. Returns the exit code. */
int member_certify_address(struct leader_search *cluster, uint64_t node, const char *address);

/* Prints "Members: a1 a2 a4". */
void member_print_all(const struct leader_search *cluster);

#endif
