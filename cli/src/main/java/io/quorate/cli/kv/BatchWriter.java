package io.quorate.cli.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.command.CommandRunner;
import io.quorate.kv.KvOperation;
import io.quorate.kv.Mutation;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvSession;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes entries in order, in batches. One batch is in flight while the next is filled. The entries of a batch are
 * written in one transaction, except that each entry with an expiry time needs its own call.
 */
final class BatchWriter implements AutoCloseable {
    private static final int ENTRIES_MAX = 1_000;

    /** The size limit of a batch. A larger entry gets a batch of its own. */
    private static final long BYTES_MAX = 64 << 10;

    /** How many entries were written, and how many were skipped because they had expired. */
    record Counts(long written, long expired) {}

    private record Place(String family, Bytes key) {}

    private final KvClient client;
    private final KvSession session;
    private final Set<String> families;

    /**
     * The next batch. It keeps only the last entry of each key, since the calls of a batch may take effect in any
     * order.
     */
    private final Map<Place, EntryLine> next = new LinkedHashMap<>();

    private long nextBytes;
    private List<CompletableFuture<Long>> sent = List.of();
    private long count;
    private long expired;

    /** The number of entries that have been sent, including the batch in flight. */
    private long sentCount;

    private long written;

    /** How many entries of the batch in flight are written. */
    private final AtomicLong confirmed = new AtomicLong();

    BatchWriter(KvClient client) {
        this.client = client;
        this.session = client.session();
        this.families =
                new TreeSet<>(client.columnFamilies(ReadMode.LINEARIZABLE).join());
    }

    /** Adds an entry. If the batch is full, waits for the batch in flight first. */
    void add(EntryLine entry) {
        if (families.add(entry.family())) {
            create(entry.family());
        }
        if (entry.expiresAt().filter(at -> !at.isAfter(Instant.now())).isPresent()) {
            expired++;
            return;
        }
        long bytes = (long) entry.key().size() + entry.value().size();
        if (next.size() == ENTRIES_MAX || nextBytes + bytes > BYTES_MAX) {
            send();
        }
        next.put(new Place(entry.family(), entry.key()), entry);
        nextBytes += bytes;
        count++;
    }

    private void create(String family) {
        awaitSent();
        try {
            client.write(new KvOperation.CreateColumnFamily(family)).join();
        } catch (CompletionException e) {
            throw written == 0 ? e : partiallyDone(e);
        }
    }

    private void awaitSent() {
        try {
            CompletableFuture.allOf(sent.toArray(new CompletableFuture<?>[0])).join();
        } catch (CompletionException e) {
            written += confirmed.get();
            throw written == 0 ? e : partiallyDone(e);
        }
        written = sentCount;
        confirmed.set(0);
    }

    private void send() {
        awaitSent();
        List<CompletableFuture<Long>> calls = new ArrayList<>();
        List<Mutation> lasting = new ArrayList<>();
        for (EntryLine entry : next.values()) {
            entry.expiresAt()
                    .ifPresentOrElse(
                            at -> calls.add(putUntil(at, entry)),
                            () -> lasting.add(new Mutation.Put(entry.family(), entry.key(), entry.value())));
        }
        if (!lasting.isEmpty()) {
            calls.add(commit(lasting));
        }
        sent = calls;
        sentCount = count;
        next.clear();
        nextBytes = 0;
    }

    /** Writes in halves what exceeds the cluster's limit of commands. */
    private CompletableFuture<Long> commit(List<Mutation> puts) {
        int half = puts.size() / 2;
        return session.commit(Transaction.blind(puts.toArray(new Mutation[0])))
                .thenApply(version -> confirmed.addAndGet(puts.size()))
                .exceptionallyCompose(failure -> half > 0 && DeletionInParts.isTooLarge(failure)
                        ? commit(puts.subList(0, half)).thenCompose(first -> commit(puts.subList(half, puts.size())))
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Long> putUntil(Instant deadline, EntryLine entry) {
        long millis = Math.max(1, Duration.between(Instant.now(), deadline).toMillis());
        return session.put(entry.family(), entry.key(), entry.value(), Duration.ofMillis(millis))
                .thenApply(version -> confirmed.incrementAndGet());
    }

    /** Sends the last batch, and waits for it. */
    Counts end() {
        send();
        awaitSent();
        return new Counts(count, expired);
    }

    private OutcomeUnknownException partiallyDone(CompletionException failure) {
        return new OutcomeUnknownException(
                "about " + written + " entries are written: " + CommandRunner.message(failure));
    }

    @Override
    public void close() {
        session.close();
    }
}
