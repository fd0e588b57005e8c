package io.quorate.cli.kv;

import io.quorate.api.ReadMode;
import io.quorate.cli.command.CommandRunner;
import io.quorate.kv.KvOperation;
import io.quorate.kv.Mutation;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Writes entries in order, in batches of one transaction each. One batch is in flight while the
 * next is filled.
 */
final class BatchWriter implements AutoCloseable {

    private static final int ENTRIES_MAX = 1_000;

    /** The size limit of a batch. A larger entry gets a batch of its own. */
    private static final long BYTES_MAX = 64 << 10;

    private final KvClient client;
    private final KvSession session;
    private final Set<String> families;
    private final List<Mutation> next = new ArrayList<>();
    private long nextBytes;
    private CompletableFuture<Long> sent = CompletableFuture.completedFuture(0L);
    private long count;

    /** The number of entries that have been sent, including the batch in flight. */
    private long sentCount;

    private long written;

    BatchWriter(KvClient client) {
        this.client = client;
        this.session = client.session();
        this.families = new TreeSet<>(client.columnFamilies(ReadMode.LINEARIZABLE).join());
    }

    /** Adds an entry. If the batch is full, waits for the batch in flight first. */
    void add(EntryLine entry) {
        if (families.add(entry.family())) {
            create(entry.family());
        }
        long bytes = (long) entry.key().size() + entry.value().size();
        if (next.size() == ENTRIES_MAX || nextBytes + bytes > BYTES_MAX) {
            send();
        }
        next.add(new Mutation.Put(entry.family(), entry.key(), entry.value()));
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
            sent.join();
        } catch (CompletionException e) {
            throw written == 0 ? e : partiallyDone(e);
        }
        written = sentCount;
    }

    private void send() {
        awaitSent();
        if (!next.isEmpty()) {
            sent = session.commit(Transaction.blind(next.toArray(new Mutation[0])));
            sentCount = count;
            next.clear();
            nextBytes = 0;
        }
    }

    /** Sends the last batch, waits for it, and returns the total number of entries. */
    long end() {
        send();
        send();
        return count;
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
