/**
 * The key-value protocol over gRPC. Clients and nodes choose it by the name {@code grpc}; another API over gRPC
 * implements {@link GrpcApi}. To read the code, begin at {@link GrpcKvProtocol}.
 *
 * <ul>
 *   <li>A client: {@code GrpcConnection} has the channel. {@code CallStream} carries many calls, and {@code GrpcStream}
 *       a stream of replies. A {@code PacedWatch} limits what its {@code ServedWatch} sends ahead.
 *   <li>A node: {@link GrpcFrontEnd} has the server and its options, {@code KvGrpcApi} the services, and
 *       {@code ServedCalls} the other end of a {@code CallStream}. {@code SharedPort} adds an {@link Http1Service} at
 *       the same port.
 *   <li>A node's limits: {@link CallContext}, {@link ServedConnection}, {@code CallLimit}, {@code CallMemory}.
 *       {@link LongMessages} sends replies that are larger than the memory.
 *   <li>Both ends: {@code GrpcMethods}, {@code NamespaceMethods}, {@code BatchMethod}, {@code CallHeaders},
 *       {@code GrpcErrors}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.grpc;

import org.jspecify.annotations.NullMarked;
