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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts and measures the keys in this node's own replica, for the node's meters. */
record KeyCensus(KvNode node) implements StoredKeys {

    private static final int KEYS_OF_PAGE = 200;

    @Override
    public CompletionStage<Long> count() {
        return query(IntStream.range(0, Databases.COUNT)
                        .mapToObj(index -> new Unit.Step(index, Request.of("dbsize")))
                        .toList())
                .thenApply(sizes -> sizes.orElseThrow(KeyCensus::tooLarge).stream()
                        .mapToLong(Replies::integer)
                        .sum());
    }

    /** A cursor is a database in one byte, and then a cursor of SCAN. */
    @Override
    public CompletionStage<Page> page(Bytes cursor) {
        Bytes from = cursor.isEmpty() ? cursorOf(0, Text.bytes(0)) : cursor;
        int database = from.get(0);
        return scan(database, from.slice(1, from.size()), KEYS_OF_PAGE)
                .thenCompose(found -> measure(database, found.subList(1, found.size()))
                        .thenApply(sizes -> new Page(sizes, next(database, found.get(0)))));
    }

    /** The next cursor of SCAN, and then its keys. */
    private CompletionStage<List<Bytes>> scan(int database, Bytes cursor, int count) {
        Request scan = Request.of("scan", cursor, Text.bytes("count"), Text.bytes(count));
        return query(List.of(new Unit.Step(database, scan)))
                .thenCompose(replies -> replies.isEmpty() && count > 1
                        ? scan(database, cursor, count / 2)
                        : CompletableFuture.completedStage(Replies.leaves(
                                replies.orElseThrow(KeyCensus::tooLarge).get(0))));
    }

    private static IllegalStateException tooLarge() {
        return new IllegalStateException("the smallest query for the sizes of Redis keys exceeds the limits of a read");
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
                .thenCompose(replies -> replies.isEmpty() && keys.size() > 1
                        ? measureHalves(database, keys)
                        : CompletableFuture.completedStage(
                                sizes(database, keys, replies.orElseThrow(KeyCensus::tooLarge))));
    }

    private CompletionStage<List<Size>> measureHalves(int database, List<Bytes> keys) {
        int half = keys.size() / 2;
        return measure(database, keys.subList(0, half))
                .thenCompose(first -> measure(database, keys.subList(half, keys.size()))
                        .thenApply(second ->
                                Stream.concat(first.stream(), second.stream()).toList()));
    }

    private static List<Size> sizes(int database, List<Bytes> keys, List<Bytes> replies) {
        List<Size> sizes = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            Bytes usage = replies.get(2 * i);
            if (!Replies.isNil(usage)) {
                KeyName name = new KeyName(FirstKey.scopeOf(database), keys.get(i));
                String type = Text.of(Replies.leaves(replies.get(2 * i + 1)).get(0));
                sizes.add(new Size(name, Replies.integer(usage), type));
            }
        }
        return sizes;
    }

    /** The reply of each step; empty if they exceed the limits of a short read. */
    private CompletionStage<Optional<List<Bytes>>> query(List<Unit.Step> steps) {
        Bytes unit = Bytes.wrap(new Unit(false, List.of(), steps).encode());
        return node.queryLocally(new ProgramCall(RespProgram.NAME, List.of(unit)), KvNode.QueryPool.READS)
                .thenApply(reply -> UnitResult.decode(reply).get(0))
                .thenApply(result -> Optional.of(result).filter(UnitResult::ran).map(UnitResult::replies));
    }
}
