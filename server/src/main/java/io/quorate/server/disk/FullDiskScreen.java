package io.quorate.server.disk;

import com.google.common.util.concurrent.MoreExecutors;
import io.quorate.api.ConsensusError;
import io.quorate.kv.KvCommand;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.SpaceEffect;
import io.quorate.kv.state.SpaceForecast;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.kv.WriteScreen;
import io.quorate.server.peer.Features;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets through the commands that lead out of a full disk. It tries each command before it is proposed, so one that adds
 * data takes no space even in the log. Commands that free nothing share an allowance of log space, so that a flood of
 * them leaves the reserve to those that do.
 */
final class FullDiskScreen implements WriteScreen {

    static final long ALLOWANCE_BYTES = 8 << 20;

    /** How much the calls of one program may add to the state, beyond what they free. */
    static final long GROWTH_BYTES_MAX = 16 << 20;

    /** What a command takes in the log beside its own bytes, if it has a sector to itself. */
    private static final int ENTRY_BYTES = 512;

    /** A client needs a session to delete, so sessions still open this often without allowance. */
    static final long SESSION_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Function<KvCommand, SpaceForecast> trial;
    private final Runnable onRemoval;
    private final LongSupplier nanoTime;

    /** Runs one trial at a time, so that commands keep their order. */
    private final Executor trials;

    /** By program, since etcd's compaction frees nothing that a script of Redis has added. */
    private final Map<String, Long> grownBytes = new HashMap<>();

    private volatile DiskFullPolicy.Refusal refusal = new DiskFullPolicy.Refusal("", false);
    private long allowance = ALLOWANCE_BYTES;
    private long sessionNanos;

    /** @param onRemoval runs for each command that frees space */
    FullDiskScreen(
            Function<KvCommand, SpaceForecast> trial, Runnable onRemoval, Executor readers, LongSupplier nanoTime) {
        this.trial = trial;
        this.onRemoval = onRemoval;
        this.trials = MoreExecutors.newSequentialExecutor(readers);
        this.nanoTime = nanoTime;
        this.sessionNanos = nanoTime.getAsLong() - SESSION_PAUSE_NANOS;
    }

    void refuseWith(DiskFullPolicy.Refusal newest) {
        refusal = newest;
    }

    /** Call it when the log has given back the space that earlier commands took. */
    synchronized void renewAllowance() {
        allowance = ALLOWANCE_BYTES;
    }

    /** Call it while the disks have space. */
    synchronized void forgetGrowth() {
        grownBytes.clear();
    }

    @Override
    public <T> CompletionStage<T> pass(KvCommand command, int bytes, Supplier<CompletionStage<T>> proposal) {
        DiskFullPolicy.Refusal now = refusal;
        if (!now.allowsDeletions()) {
            return CompletableFuture.failedStage(now.error());
        }
        if (command.action().equals(HistoryRelease.NO_OP) && command.session().isEmpty()) {
            return proposal.get();
        }
        return CompletableFuture.completedFuture(command)
                .thenComposeAsync(
                        same -> {
                            admit(command, bytes, now);
                            return proposal.get();
                        },
                        trials);
    }

    /** Empty if the command calls none. */
    private static String programOf(KvCommand command) {
        return command.action() instanceof KvCommand.Run run
                ? LimitedCall.callIn(run).map(call -> call.program().name()).orElse("")
                : "";
    }

    private void admit(KvCommand command, int bytes, DiskFullPolicy.Refusal now) {
        String program = programOf(command);
        // The catalog's changes move data off a full disk, or delete it. Clients cannot make them.
        if (program.equals(Features.CATALOG_PROGRAM)) {
            return;
        }
        // Revoking access may add bytes. The users have a limit of their own, but the log has none.
        if (program.equals(Features.USERS_PROGRAM) && (now.isOfQuota() || spend(bytes + (long) ENTRY_BYTES))) {
            return;
        }
        SpaceForecast forecast = trial.apply(command);
        SpaceEffect effect = forecast.effect();
        if (effect == SpaceEffect.ADDS || !grow(program, forecast.grownBytes())) {
            throw now.error();
        } else if (effect == SpaceEffect.FREES) {
            onRemoval.run();
        } else if (effect == SpaceEffect.NONE && !spend(bytes + (long) ENTRY_BYTES)) {
            if (!(command.action() instanceof KvCommand.OpenSession)) {
                throw now.ofUselessWrite();
            }
            admitSession();
        }
    }

    private synchronized boolean grow(String program, long bytes) {
        long grown = grownBytes.getOrDefault(program, 0L) + bytes;
        boolean fits = grown <= GROWTH_BYTES_MAX;
        if (fits) {
            grownBytes.put(program, Math.max(0, grown));
        }
        return fits;
    }

    private synchronized boolean spend(long bytes) {
        boolean fits = bytes <= allowance;
        allowance -= fits ? bytes : 0;
        return fits;
    }

    private synchronized void admitSession() {
        long now = nanoTime.getAsLong();
        if (now - sessionNanos < SESSION_PAUSE_NANOS) {
            throw new ConsensusError.Overloaded("new sessions at a time on full disks", 1).asException();
        }
        sessionNanos = now;
    }
}
