/* Finds, lists and changes the members, for zhurnalctl member and other commands. */
#ifndef CLI_SETUP_MEMBER_MEMBER_H
#define CLI_SETUP_MEMBER_MEMBER_H

#include "cli/client/leader.h"

/* Shows every member. Returns the exit code. */
int member_list(struct leader_search *cluster);

/* Shows how the new node copies the log, until it votes and the node that it replaces is removed
 * (0: it replaces none). Returns the exit code. */
int member_follow(struct leader_search *cluster, uint64_t node, uint64_t replaced);

/* Like member_follow(), for a node that join has started on `host`. It shows progress only on a
 * terminal, and gives up after --timeout if the node never answers. */
int member_await(struct leader_search *cluster, uint64_t node, uint64_t replaced, const char *host);

/* Call these before a node is removed or replaced. They wait until a majority of the other voters
 * has all homework files. If the member is down, they only warn. They return the exit code.
 *
 * `successor` is the node that replaces `node`, or 0 if it has no id yet. Once the successor is a
 * member, the leader continues by itself, so there is no waiting. */
int member_await_files(struct leader_search *cluster, uint64_t node);
int member_await_files_to_replace(struct leader_search *cluster, uint64_t node, uint64_t successor);

/* Prints the configuration keys of a replaced node and of the portal on its machine, as far as the
 * leader knows them. `portal` is one more name that this portal may have, or "". */
void member_say_configured(const struct leader_search *cluster, uint64_t node, const char *portal);

/* Sends the change until the leader accepts or refuses it. The leader may be new, or busy with the
 * previous change. Returns the exit code. */
int member_change(struct leader_search *cluster, const Zhurnal__V1__ChangeMemberRequest *request);

/* For a change that is in the log already: prints that the new --why text is not recorded. */
void member_say_repeated(const char *why);

/* Finds a node by its id, or by the host or address of a member that leader_view() has found.
 * Returns the exit code. */
int member_find(const struct leader_search *cluster, const char *text, uint64_t *node);

/* Returns whether `text` is this address, or the host of this address. */
bool member_is_at(const char *address, const char *text);

/* Returns whether the member itself answers at its address. A new machine may answer instead. */
bool member_answers(struct leader_search *cluster, const Zhurnal__V1__MemberStatus *member);

bool member_has_file(const struct context *context, const char *name);

/* After a move: adds the new host to the node's certificates, through the signed settings. If the
 * directory has no ca.key, this prints what to do instead. Returns the exit code. */
int member_certify_address(struct leader_search *cluster, uint64_t node, const char *address);

/* Prints a line such as "Members: a1 a2 a4". */
void member_print_all(const struct leader_search *cluster);

#endif
