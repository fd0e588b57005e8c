package io.quorate.kv.resp.program.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.resp.program.zset.SortedSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A blocking pop or move of a list or a sorted set.
 *
 * @param firstKey the index of the first key in the request
 * @param keysEnd the index after the last key that it waits for
 * @param isFromEnd whether it takes the last elements, or those with the highest scores
 */
record PopRequest(Request request, Source source, int firstKey, int keysEnd, boolean isFromEnd, long timeoutMillis)
        implements BlockingRequest {

    /**
     * A round of retries includes one waiter for every this many elements of the key, and at least one waiter. Other
     * nodes may have waiters for the same key, so no node should try to pop all elements.
     */
    private static final int SHARE_OF_NODE = 4;

    /** Where a request takes elements from. */
    enum Source {
        LIST,
        SORTED_SET,

        /** A list whose popped element is pushed to another list. */
        MOVED
    }

    static PopRequest parse(Request request) {
        int last = request.size() - 1;
        return switch (request.word(0)) {
            case "blpop" -> withLastTimeout(request, Source.LIST, last, false);
            case "brpop" -> withLastTimeout(request, Source.LIST, last, true);
            case "bzpopmin" -> withLastTimeout(request, Source.SORTED_SET, last, false);
            case "bzpopmax" -> withLastTimeout(request, Source.SORTED_SET, last, true);
            case "brpoplpush" -> withLastTimeout(request, Source.MOVED, 2, true);
            case "blmove" -> {
                isFirst(request.word(4), "left", "right");
                yield withLastTimeout(request, Source.MOVED, 2, isFirst(request.word(3), "right", "left"));
            }
            default -> parseMultiPop(request);
        };
    }

    private static PopRequest withLastTimeout(Request request, Source source, int keysEnd, boolean isFromEnd) {
        return new PopRequest(request, source, 1, keysEnd, isFromEnd, request.timeoutFromSeconds(request.size() - 1));
    }

    private static PopRequest parseMultiPop(Request request) {
        int keysEnd = 3 + (int) request.integer(2, 1, request.size());
        boolean isList = request.word(0).equals("blmpop");
        boolean isFromEnd =
                isList ? isFirst(request.word(keysEnd), "right", "left") : isFirst(request.word(keysEnd), "max", "min");
        boolean hasCount = request.size() == keysEnd + 3
                && request.word(keysEnd + 1).equals("count")
                && request.integer(keysEnd + 2) > 0;
        if (!hasCount && request.size() != keysEnd + 1) {
            throw RespError.syntax();
        }
        return new PopRequest(
                request,
                isList ? Source.LIST : Source.SORTED_SET,
                3,
                keysEnd,
                isFromEnd,
                request.timeoutFromSeconds(1));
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
        return Request.of(source == Source.SORTED_SET ? "zcard" : "llen", key);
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
     * If the source key has the wrong type, the client keeps waiting. If the destination has the wrong type, the client
     * gets the error.
     */
    @Override
    public Optional<Bytes> answerToRetry(List<Bytes> replies) {
        return Replies.isError(replies.get(1)) ? Optional.empty() : Optional.of(replies.get(0));
    }

    @Override
    public boolean isPlainPop() {
        return source != Source.MOVED;
    }

    @Override
    public List<Request> undo(Bytes reply) {
        if (!isPlainPop()) {
            return List.of();
        }
        List<Bytes> leaves = Replies.leaves(reply);
        Bytes key = leaves.get(0);
        List<Request> commands = new ArrayList<>();
        for (int i = leaves.size() - 1; i > 0; i -= source == Source.SORTED_SET ? 2 : 1) {
            commands.add(
                    source == Source.SORTED_SET
                            ? Request.of("zadd", key, Text.bytes("nx"), leaves.get(i), leaves.get(i - 1))
                            : Request.of(pushBack(), key, leaves.get(i)));
        }
        return commands;
    }

    private String pushBack() {
        return isFromEnd ? "rpush" : "lpush";
    }

    @Override
    public boolean mayRunAhead(Database db, Bytes key, Allowance allowance) {
        boolean hasCount = firstKey > 1 && request.size() > keysEnd + 1;
        long count = hasCount ? request.integer(keysEnd + 2) : 1;
        if (source == Source.SORTED_SET) {
            SortedSet set = SortedSet.of(db, key);
            set.visit(
                    set.all().limit(0, count, isFromEnd),
                    isFromEnd,
                    each -> allowance.take(each.member().size()));
        } else {
            Tree list = db.tree(key, Type.LIST);
            long taken = Math.min(count, list.size());
            long first = isFromEnd ? list.size() - taken : 0;
            list.forEach(first, first + taken, isFromEnd, (none, element) -> allowance.take(element.size()));
        }
        return allowance.isLeft();
    }

    /** A moved element goes back only if it is still in its destination. */
    @Override
    public void takeBack(Database db, Parcel parcel) {
        if (isPlainPop()) {
            undo(parcel.reply()).forEach(step -> run(db, step));
        } else if (!Replies.isError(run(db, probe(parcel.key())))) {
            Bytes element = Replies.leaves(parcel.reply()).get(0);
            boolean isAtEnd =
                    request.word(0).equals("blmove") && request.word(4).equals("right");
            Bytes removed = run(db, Request.of("lrem", request.get(2), Text.bytes(isAtEnd ? -1 : 1), element));
            if (!Replies.isError(removed) && Replies.integer(removed) == 1) {
                run(db, Request.of(pushBack(), parcel.key(), element));
            }
        }
    }

    private static Bytes run(Database db, Request step) {
        return db.all().execute(db.index(), step, false).bytes();
    }
}
