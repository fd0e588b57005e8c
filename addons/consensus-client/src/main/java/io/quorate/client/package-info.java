/**
 * The client of an application's replicas, for processes that hold no replica themselves. It submits commands exactly
 * once, runs declared queries, and follows the feed.
 *
 * <p>Begin at {@link RemoteClient}, which a {@link RemoteClientBuilder} creates. It gives a {@link RemoteGroup} for
 * each group.
 *
 * <p>Inside, {@code OpenCalls} limits the calls, each of which is a {@code RemoteCall}, and {@code RemoteSubscription}
 * hands a feed to its subscriber. The package {@code group} has the logic, {@code grpc} the threads and the network,
 * and {@code channel} what the key-value client shares.
 */
@NullMarked
package io.quorate.client;

import org.jspecify.annotations.NullMarked;
