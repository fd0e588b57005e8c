package io.quorate.raft;

import io.quorate.api.Bytes;
import io.quorate.raft.core.RaftMessage;
import io.quorate.runtime.MessageCodec;

/** Encodes each message as one byte with the format version, followed by Protobuf. */
final class RaftCodec implements MessageCodec<RaftMessage> {

    /** The first byte of every message. */
    static final byte VERSION = 1;

    private final RaftEncoder encoder = new RaftEncoder();

    @Override
    public Bytes encode(RaftMessage message) {
        return message.encode(encoder);
    }

    @Override
    public RaftMessage decode(Bytes bytes) {
        return RaftDecoder.decode(bytes);
    }
}
