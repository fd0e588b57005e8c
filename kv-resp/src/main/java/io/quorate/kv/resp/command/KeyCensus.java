package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.StoredKeys;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Counts and measures the keys in this node's own replica, for the node's meters. */
record KeyCensus(KvNode node) implements StoredKeys {

    private static final int KEYS_OF_PAGE = 200;

    @Override
    public CompletionStage<Long> count() {
        return query(
                        IntStream.range(0, Databases.COUNT)
                                .mapToObj(index -> new Unit.Step(index, Request.of("dbsize")))
                                .toList())
                .thenApply(sizes -> sizes.stream().mapToLong(Replies::integer).sum());
    }

    /** A cursor is a database in one byte, and then a cursor of SCAN. */
    @Override
    public CompletionStage<Page> page(Bytes cursor) {
        Bytes from = cursor.isEmpty() ? cursorOf(0, Text.bytes(0)) : cursor;
        int database = from.get(0);
        Request scan =
                Request.of(
                        "scan",
                        from.slice(1, from.size()),
                        Text.bytes("count"),
                        Text.bytes(KEYS_OF_PAGE));
        return query(List.of(new Unit.Step(database, scan)))
                .thenApply(
                        replies ->
                                replies.isEmpty()
                                        ? List.of(Text.bytes(0))
                                        : Replies.leaves(replies.get(0)))
                .thenCompose(
                        found ->
                                measure(database, found.subList(1, found.size()))
                                        .thenApply(
                                                sizes ->
                                                        new Page(
                                                                sizes,
                                                                next(database, found.get(0)))));
    }

    private static Optional<Bytes> next(int database, Bytes ofScan) {
        int next = database + (ofScan.equals(Text.bytes(0)) ? 1 : 0);
        return next < Databases.COUNT ? Optional.of(cursorOf(next, ofScan)) : Optional.empty();
    }

    private static Bytes cursorOf(int database, Bytes ofScan) {
        return Bytes.wrap(new byte[] {(byte) database}).concat(ofScan);
    }

    private CompletionStage<List<Size>> measure(int database, List<Bytes> keys) {
        List<Unit.Step> steps = new ArrayList<>();
        for (Bytes key : keys) {
            steps.add(new Unit.Step(database, Request.of("memory", Text.bytes("usage"), key)));
            steps.add(new Unit.Step(database, Request.of("type", key)));
        }
        return query(steps)
                .thenApply(
                        replies ->
                                IntStream.range(0, replies.size() / 2)
                                        .filter(i -> !Replies.isNil(replies.get(2 * i)))
                                        .mapToObj(
                                                i ->
                                                        new Size(
                                                                new KeyName(
                                                                        FirstKey.scopeOf(database),
                                                                        keys.get(i)),
                                                                Replies.integer(replies.get(2 * i)),
                                                                Text.of(
                                                                        Replies.leaves(
                                                                                        replies.get(
                                                                                                2
                                                                                                                * i
                                                                                                        + 1))
                                                                                .get(0))))
                                        .toList());
    }

    /** The reply of each step; none if they exceed the limits of a short read. */
    private CompletionStage<List<Bytes>> query(List<Unit.Step> steps) {
        Bytes unit = Bytes.wrap(new Unit(false, List.of(), steps).encode());
        return node.queryLocally(
                        new ProgramCall(RespProgram.NAME, List.of(unit)), KvNode.QueryPool.READS)
                .thenApply(reply -> UnitResult.decode(reply).get(0))
                .thenApply(result -> result.ran() ? result.replies() : List.of());
    }
}
