package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request of XREAD or XREADGROUP. The program never waits: it answers nil if there is nothing to read, and the front
 * end tries again.
 *
 * @param group null for XREAD
 * @param consumer empty for XREAD
 * @param count the most entries to return from each stream
 * @param blockMillis 0 to wait without end, or {@link #NOT_BLOCKING}
 * @param firstKey the index of the first key in the request
 */
public record StreamRead(
        Request request,
        @Nullable Bytes group,
        Bytes consumer,
        long count,
        long blockMillis,
        boolean needsAcknowledgement,
        int firstKey) {

    public static final long NOT_BLOCKING = -1;

    /** Parses the options, but not the ids. Throws a {@link RespError} if they are malformed. */
    public static StreamRead parse(Request request) {
        boolean isGroupRead = request.word(0).equals("xreadgroup");
        Bytes group = null;
        Bytes consumer = Bytes.EMPTY;
        long count = 0;
        long blockMillis = NOT_BLOCKING;
        boolean needsAcknowledgement = true;
        int at = 1;
        for (; !request.word(at).equals("streams"); at++) {
            switch (request.word(at)) {
                case "block" -> blockMillis = request.timeoutFromMillis(++at);
                case "count" -> count = request.integer(++at);
                case "group" -> {
                    group = request.get(++at);
                    consumer = request.get(++at);
                    requireGroupRead(isGroupRead, "GROUP");
                }
                case "noack" -> {
                    requireGroupRead(isGroupRead, "NOACK");
                    needsAcknowledgement = false;
                }
                default -> throw RespError.syntax();
            }
        }
        checkBalance(request.size() - at - 1);
        if (isGroupRead && group == null) {
            throw new RespError("ERR Missing GROUP option for XREADGROUP");
        }
        return new StreamRead(
                request,
                group,
                consumer,
                count <= 0 ? Long.MAX_VALUE : count,
                blockMillis,
                needsAcknowledgement,
                at + 1);
    }

    private static void requireGroupRead(boolean isGroupRead, String option) {
        if (!isGroupRead) {
            throw new RespError(
                    "ERR The " + option + " option is only supported by XREADGROUP. You called XREAD instead.");
        }
    }

    private static void checkBalance(int keysAndIds) {
        if (keysAndIds == 0) {
            throw RespError.syntax();
        }
        if (keysAndIds % 2 != 0) {
            throw new RespError(
                    "ERR Unbalanced XREAD list of streams: for each stream key an ID or '$' must be" + " specified.");
        }
    }

    public List<Bytes> keys() {
        return request.parts().subList(firstKey, firstId());
    }

    List<Bytes> ids() {
        return request.from(firstId());
    }

    private int firstId() {
        return firstKey + (request.size() - firstKey) / 2;
    }

    /**
     * The request that finds the id which each {@code $} stands for; empty if there is no {@code $} to resolve. It must
     * run atomically with the first attempt of this read.
     */
    public Optional<Request> lastIdsRequest() {
        if (group != null || ids().stream().noneMatch(id -> IdSyntax.is(id, '$'))) {
            return Optional.empty();
        }
        List<Bytes> parts = new ArrayList<>(List.of(Text.bytes("xinfo"), Text.bytes("lastids")));
        parts.addAll(keys());
        return Optional.of(new Request(parts));
    }

    /**
     * For XREADGROUP: a read that answers 1 if the group has new entries in a stream, 0 if it has none, and an error if
     * the stream or the group is gone.
     */
    public Request probe(Bytes key) {
        return new Request(List.of(Text.bytes("xinfo"), Text.bytes("undelivered"), key, Objects.requireNonNull(group)));
    }

    /**
     * This request with each {@code $} replaced by its id, for retries. The ids come from the reply to
     * {@link #lastIdsRequest}.
     */
    public Request startingAfter(Bytes lastIdsReply) {
        // After the array's header, each id has a line with its length and one with its text.
        List<String> lines = Text.of(lastIdsReply).lines().toList();
        List<Bytes> parts = new ArrayList<>(request.parts());
        for (int i = 0; i < ids().size(); i++) {
            if (IdSyntax.is(parts.get(firstId() + i), '$')) {
                parts.set(firstId() + i, Text.bytes(lines.get(2 + 2 * i)));
            }
        }
        return new Request(parts);
    }
}
