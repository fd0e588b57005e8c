package io.quorate.kv.resp.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A blocking pop or move of a list or a sorted set.
 *
 * @param firstKey the index of the first key in the request
 * @param keysEnd the index after the last key that it waits for
 */
record PopRequest(Request request, Source source, int firstKey, int keysEnd, long timeoutMillis)
        implements BlockingRequest {

    /**
     * A round of retries includes one waiter for every this many elements of the key, and at least
     * one waiter. Other nodes may have waiters for the same key, so no node should try to pop all
     * elements.
     */
    private static final int SHARE_OF_NODE = 4;

    /** Where a request takes elements from. */
    enum Source {
        HEAD,
        TAIL,
        SORTED_SET,
        /** A list whose popped element is pushed to another list. */
        MOVED
    }

    static PopRequest parse(Request request) {
        int last = request.size() - 1;
        return switch (request.word(0)) {
            case "blpop" -> withLastTimeout(request, Source.HEAD, last);
            case "brpop" -> withLastTimeout(request, Source.TAIL, last);
            case "bzpopmin", "bzpopmax" -> withLastTimeout(request, Source.SORTED_SET, last);
            case "brpoplpush" -> withLastTimeout(request, Source.MOVED, 2);
            case "blmove" -> {
                isFirst(request.word(3), "left", "right");
                isFirst(request.word(4), "left", "right");
                yield withLastTimeout(request, Source.MOVED, 2);
            }
            default -> parseMultiPop(request);
        };
    }

    private static PopRequest withLastTimeout(Request request, Source source, int keysEnd) {
        return new PopRequest(
                request, source, 1, keysEnd, request.timeoutFromSeconds(request.size() - 1));
    }

    private static PopRequest parseMultiPop(Request request) {
        int keysEnd = 3 + (int) request.integer(2, 1, request.size());
        Source source = Source.SORTED_SET;
        if (request.word(0).equals("blmpop")) {
            source = isFirst(request.word(keysEnd), "left", "right") ? Source.HEAD : Source.TAIL;
        } else {
            isFirst(request.word(keysEnd), "min", "max");
        }
        boolean hasCount =
                request.size() == keysEnd + 3
                        && request.word(keysEnd + 1).equals("count")
                        && request.integer(keysEnd + 2) > 0;
        if (!hasCount && request.size() != keysEnd + 1) {
            throw RespError.syntax();
        }
        return new PopRequest(request, source, 3, keysEnd, request.timeoutFromSeconds(1));
    }

    private static boolean isFirst(String word, String first, String second) {
        if (!word.equals(first) && !word.equals(second)) {
            throw RespError.syntax();
        }
        return word.equals(first);
    }

    @Override
    public List<Bytes> keys() {
        return request.parts().subList(firstKey, keysEnd);
    }

    @Override
    public Optional<String> competition() {
        return Optional.of(source == Source.SORTED_SET ? "zset" : "list");
    }

    @Override
    public Request probe(Bytes key) {
        return command(source == Source.SORTED_SET ? "zcard" : "llen", key);
    }

    @Override
    public int turns(long found, int lastTurns) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(1, found / SHARE_OF_NODE));
    }

    @Override
    public List<Request> retry(Bytes key) {
        List<Bytes> parts = new ArrayList<>(request.parts().subList(0, firstKey));
        if (firstKey > 1) {
            parts.set(firstKey - 1, Text.bytes("1"));
        }
        parts.add(key);
        parts.addAll(request.from(keysEnd));
        return List.of(new Request(parts), probe(key));
    }

    /**
     * If the source key has the wrong type, the client keeps waiting. If the destination has the
     * wrong type, the client gets the error.
     */
    @Override
    public Optional<Bytes> answerToRetry(List<Bytes> replies) {
        return Replies.isError(replies.get(1)) ? Optional.empty() : Optional.of(replies.get(0));
    }

    /**
     * An element that was moved to another list needs no undo, since it is not lost with the reply.
     */
    @Override
    public List<Request> undo(Bytes reply) {
        if (source == Source.MOVED) {
            return List.of();
        }
        List<Bytes> leaves = Replies.leaves(reply);
        Bytes key = leaves.get(0);
        List<Request> commands = new ArrayList<>();
        for (int i = leaves.size() - 1; i > 0; i -= source == Source.SORTED_SET ? 2 : 1) {
            commands.add(
                    source == Source.SORTED_SET
                            ? command(
                                    "zadd", key, Text.bytes("nx"), leaves.get(i), leaves.get(i - 1))
                            : command(
                                    source == Source.HEAD ? "lpush" : "rpush", key, leaves.get(i)));
        }
        return commands;
    }

    private static Request command(String name, Bytes... arguments) {
        return new Request(
                Stream.concat(Stream.of(Text.bytes(name)), Stream.of(arguments)).toList());
    }
}
