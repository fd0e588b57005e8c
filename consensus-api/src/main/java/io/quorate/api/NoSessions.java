package io.quorate.api;

import io.quorate.support.Recipient;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes requests straight to the engine, for a class path without a {@link ReplicaRuntime}. */
final class NoSessions implements ReplicaRuntime.Sessions {

    static final ConsensusError MISSING =
            new ConsensusError.Invalid(
                    "submit, positions, feeds, elections and admin need the module consensus-runtime; add it to the class path of every replica");

    private final StateMachine stateMachine;
    private @Nullable ConsensusEngine engine;

    NoSessions(StateMachine stateMachine) {
        this.stateMachine = stateMachine;
    }

    @Override
    public StateMachine stateMachine() {
        return stateMachine;
    }

    @Override
    public void start(ConsensusEngine started) {
        engine = started;
    }

    @Override
    public void submit(@Nullable String key, Bytes command, Recipient<Bytes> recipient) {
        recipient.fail(MISSING.asException());
    }

    @Override
    public CompletionStage<Bytes> submit(@Nullable String key, Bytes command) {
        return CompletableFuture.failedStage(MISSING.asException());
    }

    @Override
    public CompletionStage<ProposalResult> propose(Bytes command) {
        return Objects.requireNonNull(engine).propose(command);
    }

    @Override
    public void read(ReadMode mode, Consumer<ReadResult> reader) {
        read(mode).thenAccept(reader);
    }

    @Override
    public CompletionStage<ReadResult> read(ReadMode mode) {
        return Objects.requireNonNull(engine).read(mode);
    }

    @Override
    public CompletionStage<ProposalResult> proposeBlank() {
        return CompletableFuture.completedStage(new ProposalResult.Refused(MISSING));
    }

    @Override
    public CompletionStage<Void> drain() {
        return CompletableFuture.allOf();
    }

    @Override
    public void fail(ConsensusError error) {}

    @Override
    public Optional<ConsensusError> failure() {
        return Optional.empty();
    }

    @Override
    public void close() {}
}
