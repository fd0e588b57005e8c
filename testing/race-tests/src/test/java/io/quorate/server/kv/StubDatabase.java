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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Supports only the methods that a subclass overrides. */
class StubDatabase implements KvDatabase {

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
    public CompletionStage<ChangePage> changes(ChangeQuery query, ReadMode mode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void addChangeListener(Runnable listener) {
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
    public void close() {
        throw new UnsupportedOperationException();
    }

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
