package io.quorate.bench.cluster;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.bench.frame.FrameClient;
import io.quorate.bench.load.Work;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvStore;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.v1.StatusReply;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * A key-value server in a child JVM.
 *
 * @param client calls only this node
 * @param main calls the {@link ServerMain} of its first start
 */
public record ServerNode(NodeId id, ChildJvm jvm, KvClient client, FrameClient main) implements AuditedNode {

    /** Reads the node's own state, without contacting the leader. */
    public static final ReadMode LOCAL_READ = new ReadMode.Stale(Duration.ofDays(1));

    private static final int PAGE_ENTRIES = 1_000;
    private static final int VALUE_BYTES = 100;

    /** The value of a numbered write. Like the write's key, it begins with the number. */
    public static Bytes value(long number) {
        return Bytes.wrap(ByteBuffer.allocate(VALUE_BYTES).putLong(number).array());
    }

    @Override
    public Optional<ChildJvm> process() {
        return Optional.of(jvm);
    }

    @Override
    public CompletableFuture<ReportedStatus> status() {
        return client.status(false).thenApply(ReportedStatus::of);
    }

    @Override
    public CompletableFuture<Work> allocations() {
        return main.ask(ServerMain.ALLOCATIONS, Bytes.EMPTY, Work.class);
    }

    @Override
    public Digest digest() {
        StatusReply status = client.status(true).join();
        return new Digest(
                status.getDigestPosition(),
                Bytes.copyOf(status.getDigest().toByteArray()).toHex());
    }

    @Override
    public void readWrites(LongConsumer consumer) {
        Bytes from = Bytes.wrap(new byte[Long.BYTES]);
        RangeResult page;
        do {
            RangeQuery query =
                    new RangeQuery(KvStore.DEFAULT_COLUMN_FAMILY, from, Optional.empty(), PAGE_ENTRIES, false, false);
            page = client.range(query, LOCAL_READ).join();
            for (KvEntry entry : page.entries()) {
                long number = entry.key().asByteBuffer().getLong();
                if (!entry.value().equals(value(number))) {
                    throw new IllegalStateException("node " + id + " stores a wrong value for write " + number);
                }
                consumer.accept(number);
                // Continue at the key's immediate successor: several keys may begin with one
                // number.
                from = Bytes.wrap(
                        Arrays.copyOf(entry.key().toByteArray(), entry.key().size() + 1));
            }
        } while (page.hasMore());
    }
}
