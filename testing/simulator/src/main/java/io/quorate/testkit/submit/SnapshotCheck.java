package io.quorate.testkit.submit;

import io.quorate.api.GroupContext;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.VersionedStateMachine;
import io.quorate.testkit.skew.Skew;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Restores snapshots of a state machine into another one, and compares the two states. */
final class SnapshotCheck<S extends StateMachine> implements AutoCloseable {

    private final Subject<S> subject;
    private final Consumer<String> violations;

    /**
     * The state machine that snapshots are restored into. It is never reset, so each restore must also replace the
     * state of the previous one.
     */
    private final S copy;

    private final StateMachine callsOfCopy;

    SnapshotCheck(Subject<S> subject, Consumer<String> violations) {
        this.subject = subject;
        this.violations = violations;
        // Any replica may load the snapshot of any other.
        Skew skew = subject.skew(1);
        this.copy = skew.apply(subject.machines()::get);
        this.callsOfCopy = Forwarding.skewed(copy, skew);
    }

    void attach(GroupContext context) {
        ((VersionedStateMachine) callsOfCopy).attachGroupContext(context);
    }

    /**
     * Checks that a snapshot restores the state at the time of its capture, even if {@code change} modifies the state
     * machine before the snapshot is written. This can happen on a replica.
     *
     * @param calls makes the calls of {@code machine}
     * @return the result of {@code change}
     */
    <T> T around(S machine, StateMachine calls, Supplier<T> change) {
        if (machine instanceof TransactionalStateMachine) {
            // The store takes the snapshots, and has a kit of its own.
            return change.get();
        }
        StateFields before = subject.stateOf(machine);
        try (StateSnapshot snapshot = calls.prepareSnapshot()) {
            T result = change.get();
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            snapshot.writeTo(out);
            callsOfCopy.restore(snapshot.position(), new ByteArrayInputStream(out.toByteArray()));
            before.differenceTo(subject.stateOf(copy))
                    .ifPresent(text -> violations.accept("the snapshot at position "
                            + snapshot.position()
                            + " does not restore the state: "
                            + text));
            return result;
        } catch (IOException e) {
            violations.accept("a snapshot cannot be written or restored: " + e);
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        callsOfCopy.close();
    }
}
