package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.CanonicalState;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.FeedSource;
import io.quorate.api.GroupContext;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.VersionedStateMachine;
import io.quorate.runtime.session.StoreWrapper;
import io.quorate.testkit.skew.Skew;
import io.quorate.testkit.submit.Executions.Execution;
import io.quorate.testkit.submit.Executions.Step;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Wraps an application's state machine, and reports each command and timer that it applies to {@link Executions}. */
class Probe<S extends StateMachine> implements VersionedStateMachine, FeedSource, StoreWrapper {
    /** Small, so that slow readers lose their places. */
    private static final long FEED_BYTES = 8 << 10;

    /** Makes all calls of the state machine, with its skew. */
    final StateMachine calls;

    final @Nullable SnapshotCheck<S> snapshots;

    private final Subject<S> subject;
    private final S machine;
    private final Skew skew;
    private final Executions executions;
    private final List<TimerChange> timerChanges = new ArrayList<>();
    private @Nullable GroupContext context;
    private Step lastTimer = new Step(0, 0);

    /** @param snapshots checks a snapshot before each batch; null for no such check */
    private Probe(
            Subject<S> subject, S machine, Skew skew, Executions executions, @Nullable SnapshotCheck<S> snapshots) {
        this.subject = subject;
        this.machine = machine;
        this.skew = skew;
        this.calls = Forwarding.skewed(machine, skew);
        this.executions = executions;
        this.snapshots = snapshots;
    }

    /** @param node the replica's ID; 0 for the reference copy, with which replicas are compared */
    static <S extends StateMachine> Probe<S> of(
            Subject<S> subject, int node, Executions executions, @Nullable SnapshotCheck<S> snapshots) {
        Skew skew = subject.skew(node);
        S machine = skew.apply(subject.machines()::get);
        return machine instanceof DurableStateMachine
                ? new Durable<>(subject, machine, skew, executions, snapshots)
                : new Probe<>(subject, machine, skew, executions, snapshots);
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        List<Decision> own = decisions.stream().map(Probe::withoutNumber).toList();
        List<Bytes> results = snapshots == null || calls.lastApplied() == 0
                ? calls.apply(own)
                : snapshots.around(machine, calls, () -> calls.apply(own));
        Optional<String> clockRead = skew.takeClockRead();
        for (int i = 0; i < decisions.size(); i++) {
            Execution execution = executionOf(decisions.get(i), results.get(i), clockRead);
            report(execution, i == decisions.size() - 1);
        }
        return results;
    }

    private static Decision withoutNumber(Decision numbered) {
        return new Decision(numbered.position(), numbered.epoch(), Commands.withoutNumber(numbered.command()));
    }

    /** Executes one command with {@code durable}, which commits it later. */
    final Execution executeUncommitted(DurableStateMachine durable, Decision numbered) {
        Bytes result = durable.execute(withoutNumber(numbered));
        return executionOf(numbered, result, skew.takeClockRead());
    }

    private Execution executionOf(Decision numbered, Bytes result, Optional<String> clockRead) {
        return new Execution(
                new Step(numbered.position(), 0),
                new Executions.Cause.Command(numbered.command()),
                result,
                () -> Commands.showResult(machine, result),
                takeTimerChanges(),
                clockRead);
    }

    @Override
    public void applyGroupTimer(String name) {
        report(fire(name), true);
    }

    final Execution fire(String name) {
        long position = Objects.requireNonNull(context).position();
        lastTimer = new Step(position, lastTimer.position() == position ? lastTimer.timer() + 1 : 1);
        ((VersionedStateMachine) calls).applyGroupTimer(name);
        return new Execution(
                lastTimer,
                new Executions.Cause.Timer(name),
                Bytes.EMPTY,
                () -> "nothing",
                takeTimerChanges(),
                skew.takeClockRead());
    }

    private List<TimerChange> takeTimerChanges() {
        List<TimerChange> taken = List.copyOf(timerChanges);
        timerChanges.clear();
        return taken;
    }

    /** @param isLast whether the present state is the one right after this execution */
    final void report(Execution execution, boolean isLast) {
        executions.add(execution, isLast ? state() : null);
    }

    private StateFields state() {
        StateFields fields = subject.stateOf(machine);
        if (!(machine instanceof CanonicalState canonical)) {
            return fields;
        }
        ByteArrayOutputStream form = new ByteArrayOutputStream();
        try {
            skew.apply(() -> {
                CanonicalState.write(canonical, form);
                return form;
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return fields.withCanonicalHash(Arrays.hashCode(form.toByteArray()));
    }

    @Override
    public StateMachine wrapped() {
        return machine;
    }

    @Override
    public long feedBytesMax() {
        return FEED_BYTES;
    }

    @Override
    public int stateMachineVersion() {
        return calls instanceof VersionedStateMachine own ? own.stateMachineVersion() : 0;
    }

    @Override
    public int requiredVersionOf(Bytes command) {
        return calls instanceof VersionedStateMachine own ? own.requiredVersionOf(Commands.withoutNumber(command)) : 0;
    }

    @Override
    public boolean requiresTimers(Bytes command) {
        return calls instanceof VersionedStateMachine own && own.requiresTimers(Commands.withoutNumber(command));
    }

    @Override
    public int oldestSnapshotReader() {
        return calls instanceof VersionedStateMachine own ? own.oldestSnapshotReader() : 0;
    }

    @Override
    public void attachGroupContext(GroupContext attached) {
        context = attached;
        ((VersionedStateMachine) calls).attachGroupContext(Forwarding.watched(attached, timerChanges::add));
        if (snapshots != null) {
            snapshots.attach(Forwarding.loading(attached, stateMachineVersion()));
        }
    }

    @Override
    public long lastApplied() {
        return calls.lastApplied();
    }

    @Override
    public void skipTo(long position) {
        calls.skipTo(position);
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return calls.prepareSnapshot();
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        lastTimer = new Step(0, 0);
        calls.restore(position, in);
    }

    @Override
    public void close() {
        calls.close();
    }

    /**
     * Wraps a durable state machine. The reference copy commits each command at once, so that the effect of each single
     * command can be compared; replicas commit whole batches.
     */
    private static final class Durable<S extends StateMachine> extends Probe<S> implements DurableStateMachine {
        private final DurableStateMachine durable = (DurableStateMachine) calls;
        private @Nullable Execution lastUncommitted;

        Durable(Subject<S> subject, S machine, Skew skew, Executions executions, @Nullable SnapshotCheck<S> snapshots) {
            super(subject, machine, skew, executions, snapshots);
        }

        @Override
        public Bytes execute(Decision decision) {
            if (snapshots != null) {
                return apply(List.of(decision)).get(0);
            }
            return reportUncommitted(executeUncommitted(durable, decision));
        }

        @Override
        public void applyGroupTimer(String name) {
            reportUncommitted(fire(name));
        }

        private Bytes reportUncommitted(Execution execution) {
            report(execution, false);
            lastUncommitted = execution;
            return execution.result();
        }

        @Override
        public void commit(long position, Map<Bytes, Optional<Bytes>> sessionRows) {
            durable.commit(position, sessionRows);
            if (lastUncommitted != null) {
                report(lastUncommitted, true);
                lastUncommitted = null;
            }
        }

        @Override
        public Map<Bytes, Bytes> sessionRows() {
            return durable.sessionRows();
        }
    }
}
