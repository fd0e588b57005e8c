package io.quorate.api;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A state in memory, whose commands and results have the application's own types. Use it through
 * {@link Replica#typed}.
 *
 * <p>A subclass needs no synchronization: its methods and the queries of {@link Replica#read} never
 * run at the same time. It must start empty; the replica loads its snapshot and replays the log.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
public abstract class TypedStateMachine<C, R> implements StateMachine {

    private static final Bytes RETURNED = Bytes.wrap(new byte[] {0});
    private static final Bytes THROWN = Bytes.wrap(new byte[] {1});

    private static final Bytes RETURNED_NULL = Bytes.wrap(new byte[] {2});
    private static final Bytes NOT_ENCODED = Bytes.wrap(new byte[] {3});

    private final Codec<C> commands;
    private final Codec<R> results;
    private final StateLock lock = new StateLock();
    private volatile long lastApplied;

    /**
     * Whether a change of the state has failed halfway, and left the state incomplete. Later reads
     * and changes are then refused.
     */
    private boolean isBroken;

    /** Creates a state machine with the codecs for its commands and its results. */
    protected TypedStateMachine(Codec<C> commands, Codec<R> results) {
        this.commands = commands;
        this.results = results;
    }

    /**
     * Applies one command. State and result must depend on the commands alone: no clock, randomness
     * or local setting.
     *
     * <p>To reject a command, throw a {@link RuntimeException} before changing anything; the caller
     * gets a {@link CommandFailedException}. An {@link UncheckedIOException} or an {@link Error}
     * stops the replica instead, since the other replicas may not have failed.
     */
    protected abstract R execute(C command);

    /** Writes the entire state, of at most 2 GiB. Commands and queries wait meanwhile. */
    protected abstract void save(DataOutputStream out) throws IOException;

    /** Replaces the entire state with one that {@link #save} wrote. */
    protected abstract void load(DataInputStream in) throws IOException;

    /**
     * Encodes a command for {@link Replica#submit} or {@link Replica#propose}.
     *
     * @throws RuntimeException if the codec fails
     */
    public final Bytes encodeCommand(C command) {
        return commands.encode(command);
    }

    /** Why these bytes cannot be decoded as a command; null if they can. */
    final @Nullable ConsensusError problemOf(Bytes command) {
        try {
            commands.decode(command);
            return null;
        } catch (RuntimeException e) {
            return new ConsensusError.Invalid("the state machine cannot decode the command: " + e);
        }
    }

    /**
     * Decodes a result of {@link #apply}.
     *
     * @throws CommandFailedException if {@link #execute} threw an exception
     * @throws IllegalStateException if the command was applied, but the codec failed on its result
     */
    // The result is null only if execute() has returned null.
    @SuppressWarnings("NullAway")
    public final R decodeResult(Bytes result) {
        Bytes body = result.slice(1, result.size());
        if (result.startsWith(RETURNED)) {
            return results.decode(body);
        }
        if (result.startsWith(RETURNED_NULL)) {
            return null;
        }
        if (result.startsWith(NOT_ENCODED)) {
            throw new IllegalStateException(
                    "the command was applied, but its result cannot be encoded: " + body.toUtf8());
        }
        String[] typeAndMessage = body.toUtf8().split(" ", 2);
        throw new CommandFailedException(typeAndMessage[0], typeAndMessage[1]);
    }

    @Override
    public final long lastApplied() {
        return lastApplied;
    }

    @Override
    public final List<Bytes> apply(List<Decision> decisions) {
        lock.lock();
        try {
            beginChange();
            List<Bytes> encoded = new ArrayList<>(decisions.size());
            for (Decision decision : decisions) {
                encoded.add(resultOf(commands.decode(decision.command())));
                lastApplied = decision.position();
            }
            isBroken = false;
            return encoded;
        } finally {
            lock.unlock();
        }
    }

    private Bytes resultOf(C command) {
        R result;
        try {
            result = execute(command);
        } catch (UncheckedIOException e) {
            throw e;
        } catch (RuntimeException e) {
            String type = e.getClass().getName();
            return THROWN.concat(Bytes.utf8(type + " " + Objects.toString(e.getMessage(), type)));
        }
        try {
            return result == null ? RETURNED_NULL : RETURNED.concat(results.encode(result));
        } catch (RuntimeException e) {
            return NOT_ENCODED.concat(Bytes.utf8(e.toString()));
        }
    }

    @Override
    public final void skipTo(long position) {
        lastApplied = position;
    }

    @Override
    public final StateSnapshot prepareSnapshot() {
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        lock.lock();
        try {
            checkIntact();
            save(new DataOutputStream(saved));
            return new Saved(lastApplied, saved);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public final void restore(long position, InputStream in) throws IOException {
        // Reading everything first leaves the state unchanged if the snapshot is damaged.
        ByteArrayInputStream saved = new ByteArrayInputStream(in.readAllBytes());
        lock.lock();
        try {
            beginChange();
            load(new DataInputStream(saved));
            if (saved.available() > 0) {
                throw new IOException(
                        "load leaves " + saved.available() + " bytes unread that save has written");
            }
            lastApplied = position;
            isBroken = false;
        } finally {
            lock.unlock();
        }
    }

    private void beginChange() {
        checkIntact();
        isBroken = true;
    }

    private void checkIntact() {
        if (isBroken) {
            throw new IllegalStateException("the state is incomplete, since a change has failed");
        }
    }

    /** Runs a query while no other method of this state machine runs. */
    final <T> CompletionStage<T> runQuery(Supplier<T> query) {
        return lock.query(
                () -> {
                    checkIntact();
                    return query.get();
                });
    }

    /** Does nothing by default. */
    @Override
    public void close() {}

    private record Saved(long position, ByteArrayOutputStream bytes) implements StateSnapshot {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            bytes.writeTo(out);
        }

        @Override
        public void close() {}
    }
}
