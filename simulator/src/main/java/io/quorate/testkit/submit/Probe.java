package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Wraps an application's state machine, and reports each command that it applies to {@link
 * Executions}.
 */
class Probe<S extends StateMachine> implements StateMachine {

    private final Subject<S> subject;
    private final S machine;
    private final Executions executions;
    private final @Nullable SnapshotCheck<S> snapshots;

    /**
     * @param snapshots checks a snapshot before each batch; null for no such check
     */
    private Probe(
            Subject<S> subject,
            S machine,
            Executions executions,
            @Nullable SnapshotCheck<S> snapshots) {
        this.subject = subject;
        this.machine = machine;
        this.executions = executions;
        this.snapshots = snapshots;
    }

    static <S extends StateMachine> Probe<S> of(
            Subject<S> subject, Executions executions, @Nullable SnapshotCheck<S> snapshots) {
        S machine = subject.machines().get();
        return machine instanceof DurableStateMachine durable
                ? new Durable<>(subject, machine, durable, executions, snapshots)
                : new Probe<>(subject, machine, executions, snapshots);
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        List<Decision> own = decisions.stream().map(Probe::withoutNumber).toList();
        List<Bytes> results =
                snapshots == null || machine.lastApplied() == 0
                        ? machine.apply(own)
                        : snapshots.around(machine, () -> machine.apply(own));
        for (int i = 0; i < decisions.size(); i++) {
            report(decisions.get(i), results.get(i), i == decisions.size() - 1);
        }
        return results;
    }

    private static Decision withoutNumber(Decision numbered) {
        Bytes command = numbered.command();
        return new Decision(
                numbered.position(),
                numbered.epoch(),
                command.slice(Integer.BYTES, command.size()));
    }

    final void report(Decision numbered, Bytes result, boolean endsBatch) {
        executions.add(
                numbered.command().asByteBuffer().getInt(),
                new Executions.Execution(
                        numbered.position(), result, endsBatch ? subject.stateOf(machine) : null));
    }

    @Override
    public long lastApplied() {
        return machine.lastApplied();
    }

    @Override
    public void skipTo(long position) {
        machine.skipTo(position);
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return machine.prepareSnapshot();
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        machine.restore(position, in);
    }

    @Override
    public void close() {
        machine.close();
    }

    /**
     * Wraps a durable state machine. The reference copy, with which the replicas are compared,
     * commits each command at once, so that the effect of each single command can be compared;
     * replicas commit whole batches.
     */
    private static final class Durable<S extends StateMachine> extends Probe<S>
            implements DurableStateMachine {
        private final DurableStateMachine durable;
        private final boolean isReference;
        private Runnable afterCommit = () -> {};

        Durable(
                Subject<S> subject,
                S machine,
                DurableStateMachine durable,
                Executions executions,
                @Nullable SnapshotCheck<S> snapshots) {
            super(subject, machine, executions, snapshots);
            this.durable = durable;
            this.isReference = snapshots != null;
        }

        @Override
        public Bytes execute(Decision decision) {
            if (isReference) {
                return apply(List.of(decision)).get(0);
            }
            Bytes result = durable.execute(withoutNumber(decision));
            report(decision, result, false);
            afterCommit = () -> report(decision, result, true);
            return result;
        }

        @Override
        public void commit(long position, Map<Bytes, Optional<Bytes>> sessionRows) {
            durable.commit(position, sessionRows);
            afterCommit.run();
            afterCommit = () -> {};
        }

        @Override
        public Map<Bytes, Bytes> sessionRows() {
            return durable.sessionRows();
        }
    }
}
