/**
 * The key-value protocol over framed Thrift. Clients and nodes choose it by the name {@code thrift}. To read the code,
 * begin at {@link ThriftKvProtocol}.
 *
 * <ul>
 *   <li>A client: {@code ThriftConnection} sends each {@code ThriftCall} over a {@code ThriftLink}, and
 *       {@code PagedStream} emulates streams.
 *   <li>A node: {@code ThriftFrontEnd}, {@code ServedConnection}, and {@code PageSink} for streams.
 *   <li>Encoding: {@code ThriftFrame}, {@code FrameDecoder}, {@code FrameBatch}, {@code CallCodec}. {@code StructCodec}
 *       converts Protobuf messages to Thrift structs.
 * </ul>
 */
@NullMarked
package io.quorate.kv.thrift;

import org.jspecify.annotations.NullMarked;
