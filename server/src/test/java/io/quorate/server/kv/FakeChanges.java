package io.quorate.server.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.SessionCall;
import io.quorate.kv.StateDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A database whose changes a test prepares. It does nothing else. */
final class FakeChanges implements KvDatabase {

    private final List<Runnable> listeners = new ArrayList<>();
    private Function<ChangeQuery, CompletionStage<ChangePage>> answer = query -> {
        throw new AssertionError("the test has prepared no answer");
    };

    /** What the applying thread has left in memory. */
    Optional<ChangePage> inMemory = Optional.empty();

    void answer(Function<ChangeQuery, CompletionStage<ChangePage>> next) {
        answer = next;
    }

    /** Tells the listener that a command was applied. */
    void applied() {
        listeners.forEach(Runnable::run);
    }

    @Override
    public CompletionStage<ChangePage> changes(ChangeQuery query, ReadMode mode) {
        return answer.apply(query);
    }

    @Override
    public Optional<ChangePage> appliedChanges(ChangeQuery query) {
        return inMemory;
    }

    @Override
    public void addChangeListener(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public CompletionStage<Long> execute(KvCommand.Action action, Optional<SessionCall> session) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Long> readVersion(ReadMode mode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Optional<Bytes>> get(String columnFamily, Bytes key, ReadMode mode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Optional<Bytes>> snapshotGet(String columnFamily, Bytes key, long version, ReadMode mode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<RangeResult> range(RangeQuery query, ReadMode mode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<RangeResult> snapshotRange(RangeQuery query, long version, ReadMode mode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<List<String>> columnFamilies(ReadMode mode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public KvStatistics statistics() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<StateDigest> digest() {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}

    @Override
    public CompletionStage<KvOutcome.Replied> run(KvCommand.Run run, Optional<SessionCall> session) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Bytes> query(ProgramCall call, ReadMode mode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<HeldVersion> hold(long version) {
        return Optional.empty();
    }

    @Override
    public CompletionStage<KvStatistics> countStatistics() {
        return CompletableFuture.completedFuture(statistics());
    }
}
