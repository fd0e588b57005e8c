package io.quorate.kv.resp.program.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.stream.GroupDelivery;
import io.quorate.kv.resp.program.stream.StreamRead;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * XREAD or XREADGROUP with BLOCK.
 *
 * @param ids the first id that the request has for each key
 */
record StreamRequest(StreamRead read, SortedMap<Bytes, Bytes> ids) implements BlockingRequest {

    private static final Bytes NEW_ENTRIES = Text.bytes(">");
    private static final Bytes STREAM_TYPE = new Reply(false).simple("stream").bytes();

    private static StreamRequest of(StreamRead read) {
        List<Bytes> keys = read.keys();
        SortedMap<Bytes, Bytes> ids = new TreeMap<>();
        for (int i = 0; i < keys.size(); i++) {
            ids.putIfAbsent(keys.get(i), read.request().get(read.firstKey() + keys.size() + i));
        }
        return new StreamRequest(read, ids);
    }

    static Optional<BlockingRequest> parse(Request request) {
        StreamRead read = StreamRead.parse(request);
        List<Bytes> ids = request.from(read.firstKey() + read.keys().size());
        // XREADGROUP with an id other than ">" reads pending entries, and never blocks.
        boolean mayBlock = read.blockMillis() != StreamRead.NOT_BLOCKING
                && (read.group() == null || ids.stream().allMatch(NEW_ENTRIES::equals));
        return mayBlock ? Optional.of(of(read)) : Optional.empty();
    }

    @Override
    public Request request() {
        return read.request();
    }

    @Override
    public List<Bytes> keys() {
        return read.keys();
    }

    @Override
    public long timeoutMillis() {
        return read.blockMillis();
    }

    @Override
    public Optional<String> competition() {
        return Optional.ofNullable(read.group()).map(group -> "group " + Text.of(group));
    }

    @Override
    public Request probe(Bytes key) {
        return read.probe(key);
    }

    /**
     * Retries twice as many waiters as in the previous round, since the {@link #probe} reports only whether there are
     * entries, not how many.
     */
    @Override
    public int turns(long found, int lastTurns) {
        return Math.max(1, 2 * lastTurns);
    }

    @Override
    public long amountAfterError() {
        return 1;
    }

    @Override
    public List<Request> attempt() {
        return Stream.concat(Stream.of(request()), read.lastIdsRequest().stream())
                .toList();
    }

    /** Replaces each {@code $} by the id that it stood for in the first attempt. */
    @Override
    public BlockingRequest afterNil(List<Bytes> replies) {
        return read.lastIdsRequest().isEmpty() ? this : of(StreamRead.parse(read.startingAfter(replies.get(1))));
    }

    @Override
    public List<Request> retry(Bytes key) {
        List<Bytes> parts = new ArrayList<>(request().parts().subList(0, read.firstKey()));
        parts.add(key);
        parts.add(Objects.requireNonNull(ids.get(key)));
        return read.group() == null
                ? List.of(new Request(parts))
                : List.of(new Request(parts), probe(key), new Request(List.of(Text.bytes("type"), key)));
    }

    /** XREAD keeps waiting while the key has another type. XREADGROUP fails once its stream or group is deleted. */
    @Override
    public Optional<Bytes> answerToRetry(List<Bytes> replies) {
        Bytes reply = replies.get(0);
        if (read.group() == null) {
            return Replies.isError(reply) ? Optional.empty() : Optional.of(reply);
        }
        if (!Replies.isError(replies.get(1))) {
            return Optional.of(reply);
        }
        return Optional.of(Reply.of(new RespError(
                replies.get(2).equals(STREAM_TYPE)
                        ? "NOGROUP the consumer group this client was blocked on no longer exists"
                        : "UNBLOCKED the stream key no longer exists")));
    }

    /** An entry that was read with NOACK would be lost if a later one is read before it goes back. */
    @Override
    public boolean mayRunAhead(Database db, Bytes key, Allowance allowance) {
        if (!read.needsAcknowledgement()) {
            return false;
        }
        new GroupDelivery(db, key, read).preview(allowance::take);
        return allowance.isLeft();
    }

    @Override
    public Bytes position(Database db, Bytes key) {
        return new GroupDelivery(db, key, read).position();
    }

    @Override
    public void takeBack(Database db, Parcel parcel) {
        new GroupDelivery(db, parcel.key(), read)
                .rewind(parcel.before(), parcel.after())
                .forEach(step -> db.all().execute(db.index(), step, false));
    }
}
