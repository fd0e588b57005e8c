package io.quorate.kv.etcd.relay;

import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.store.SpooledList;
import io.quorate.kv.etcd.store.SpooledReply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Cuts a reply into frames: first its spooled lists, then its message. For one thread at a time. */
final class OutgoingReply {

    private final Bytes message;
    private final SpooledReply spooled;
    private final Queue<Optional<SpooledList>> lists;

    /** The rest of the list that has begun. */
    private @Nullable InputStream items;

    private int sentBytes;

    OutgoingReply(Message reply, SpooledReply spooled) {
        this.message = Bytes.wrap(reply.toByteArray());
        this.spooled = spooled;
        this.lists = spooled.isEmpty() ? new ArrayDeque<>(0) : new ArrayDeque<>(spooled.listsOf(reply));
    }

    /** The bytes that it has on the heap. */
    int size() {
        return message.size();
    }

    SpooledReply spooled() {
        return spooled;
    }

    boolean hasLists() {
        return items != null || !lists.isEmpty();
    }

    /** The next frame of the lists. Only on the spool's thread. */
    CallFrame nextOfLists() {
        if (items == null) {
            Optional<SpooledList> list = lists.remove();
            items = list.map(SpooledList::bytes).orElse(null);
            return CallFrame.of(
                    CallFrame.Kind.LIST, list.map(SpooledList::field).orElse(0));
        }
        try {
            byte[] piece = items.readNBytes(CallFrame.PIECE_BYTES);
            if (piece.length < CallFrame.PIECE_BYTES) {
                items = null;
            }
            return CallFrame.of(CallFrame.Kind.ITEMS, Bytes.wrap(piece));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The next frame of the message. The last has its flag set. */
    CallFrame nextOfMessage() {
        int begin = sentBytes;
        sentBytes = begin + Math.min(CallFrame.PIECE_BYTES, message.size() - begin);
        return new CallFrame(CallFrame.Kind.REPLY, sentBytes == message.size(), 0, message.slice(begin, sentBytes));
    }
}
