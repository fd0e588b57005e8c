/**
 * The JSON gateway: etcd's API over HTTP/1.1.
 *
 * <p>Begin at {@link JsonGateway}; it gets its connections from {@code kv.grpc.SharedPort}. {@code LongJson} sends
 * large replies.
 */
@NullMarked
package io.quorate.kv.etcd.json;

import org.jspecify.annotations.NullMarked;
