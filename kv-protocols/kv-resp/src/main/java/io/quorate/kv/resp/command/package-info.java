/**
 * The state of client connections, and the commands that a node answers without the program.
 *
 * <p>Begin at {@code Dispatcher}, which finds a request's command in {@code Commands}, and makes its {@code Plan}. Each
 * command also has an entry in this package's resources, which {@code CommandDoc} reads.
 *
 * <ul>
 *   <li>State: {@link Client} of a connection, and {@link Server} of a namespace. {@link Stay}, {@link Arrival} and
 *       {@link Transfers} decide which namespace a connection belongs to.
 *   <li>Who may run a request: {@code Identity}, {@code Authorization}, {@code AclCommands}.
 *   <li>About the connection: {@code ConnectionCommands}, {@code ClientListCommands}, {@code TrackingCommands},
 *       {@code PubSubCommands}, {@code BlockingCommand}. {@code MULTI} and {@code EXEC} are in
 *       {@code TransactionCommands}.
 *   <li>About the server: {@code InfoCommand}, {@code ConfigCommands}, {@code HelpCommands}, {@code SyncCommands}.
 *   <li>About the cluster: {@code ClusterCommands} and {@code SentinelCommands} show the {@code Topology}, which also
 *       says whether there is a leader.
 *   <li>What is metered and audited: {@code ServedRequest}, {@code ClientAudit}, {@code SlowLogCommands},
 *       {@code Monitor}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.resp.command;

import org.jspecify.annotations.NullMarked;
