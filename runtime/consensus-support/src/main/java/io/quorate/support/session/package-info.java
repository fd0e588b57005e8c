/**
 * Sessions and the group's time, which make a retried command take effect once. {@link io.quorate.api.Replica} and the
 * key-value server share them.
 *
 * <p>Begin at {@link SessionTable}, which also has the timeouts of sessions. {@link CallerFailure} is what a remote
 * caller hears of an attempt that has failed. {@link ClusterCheck} refuses a caller who means another cluster, and
 * tells it the {@link ClusterIdentity}.
 */
@NullMarked
package io.quorate.support.session;

import org.jspecify.annotations.NullMarked;
