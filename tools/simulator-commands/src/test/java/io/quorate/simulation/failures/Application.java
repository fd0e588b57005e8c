package io.quorate.simulation.failures;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.FeedSource;
import io.quorate.api.GroupContext;
import io.quorate.api.NodeId;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TransactionalStore;
import io.quorate.api.TypedStateMachine;
import io.quorate.simulation.failures.Step.Stage;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The application's code in one process, whose steps fail where the world wants them to. A step makes two changes: it
 * marks the data as half changed, and then stores the next state's number, which is also its result.
 */
final class Application {

    /** The data of a state machine. */
    static final class Data {
        long state;
        boolean isHalfChanged;

        /** What a database has met during the command. */
        @Nullable
        Throwable failure;

        Data(long state, boolean isHalfChanged) {
            this.state = state;
            this.isHalfChanged = isHalfChanged;
        }

        Data copy() {
            return new Data(state, isHalfChanged);
        }

        void writeTo(DataOutputStream out) throws IOException {
            out.writeLong(state);
            out.writeBoolean(isHalfChanged);
        }
    }

    private final FailureWorld world;
    private final NodeId node;
    private final long bootNanos;
    private final Codec<Long> commands = new Commands();
    private final Codec<Long> results = new Results();
    private final AbstractTypedStateMachine<Long, Long> machine;
    private final Supplier<Data> visible;

    /** Whether a caller is submitting. A command that does not decode there is only refused. */
    boolean isSubmitting;

    Application(FailureWorld world, NodeId node, SimStore.Files files) {
        this.world = world;
        this.node = node;
        this.bootNanos = world.fleet.now();
        if (world.kind == FailureWorld.Kind.ON_DISK) {
            OnDisk onDisk = new OnDisk(new SimStore(files, this::load));
            machine = onDisk;
            visible = () -> onDisk.query(data -> data);
        } else {
            InMemory inMemory = new InMemory();
            machine = inMemory;
            visible = () -> inMemory.data;
        }
    }

    AbstractTypedStateMachine<Long, Long> machine() {
        return machine;
    }

    /** Runs as a query of the replica. */
    History.State query() {
        return whole(visible.get(), "shows");
    }

    /** The state now, which may be an old one while the replica undoes a step. */
    History.State state() {
        return world.history.state(visible.get().state);
    }

    private History.State whole(Data data, String verb) {
        if (data.isHalfChanged) {
            world.fleet.fail("node " + node + " " + verb + " half of a change");
        }
        return world.history.state(data.state);
    }

    private Data load(DataInputStream in) throws IOException {
        Data data = new Data(in.readLong(), in.readBoolean());
        world.history.onLoaded(node, whole(data, "loads"));
        return data;
    }

    /** Returns a negative number as the result that cannot be encoded. */
    private long run(Data data, long number, Supplier<GroupContext> context) {
        Step step = world.history.step(number);
        History.State before = whole(data, "goes on with");
        throwIfFailing(step, Stage.START);
        data.isHalfChanged = true;
        if (step.timer != null) {
            context.get().setTimer(Long.toString(step.timer.number), Duration.ofMillis(number % 4 * 40));
        }
        throwIfFailing(step, Stage.HALFWAY);
        if (fails(step, Stage.STORE)) {
            data.failure = new IllegalStateException(History.messageOf(step, node));
            return 0;
        }
        if (fails(step, Stage.ENCODE)) {
            return -1 - number;
        }
        data.state = world.history.onSuccess(node, bootNanos, before, step).number;
        data.isHalfChanged = false;
        world.operator.onSuccess(node, step);
        return data.state;
    }

    private boolean fails(Step step, Stage stage) {
        if (step.stage != stage || !step.failing.contains(node)) {
            return false;
        }
        world.fleet.log(History.messageOf(step, node));
        step.failedAt.add(node);
        if (step.failsOnce) {
            step.failing.remove(node);
        }
        return true;
    }

    private void throwIfFailing(Step step, Stage stage) {
        if (!fails(step, stage)) {
            return;
        }
        String message = History.messageOf(step, node);
        switch ((int) (step.number + node.value()) % 3) {
            case 0 -> throw new StackOverflowError(message);
            case 1 -> throw new OutOfMemoryError(message);
            default ->
                throw stage == Stage.DECODE
                        ? new IllegalArgumentException(message)
                        : new UncheckedIOException(message, new IOException(message));
        }
    }

    private final class Commands implements Codec<Long> {
        @Override
        public Bytes encode(Long command) {
            return LONG.encode(command);
        }

        @Override
        public Long decode(Bytes bytes) {
            Long number = LONG.decode(bytes);
            if (!isSubmitting) {
                throwIfFailing(world.history.step(number), Stage.DECODE);
            }
            return number;
        }
    }

    private final class Results implements Codec<Long> {
        @Override
        public Bytes encode(Long result) {
            if (result < 0) {
                throw new StackOverflowError(History.messageOf(world.history.step(-1 - result), node));
            }
            return LONG.encode(result);
        }

        @Override
        public Long decode(Bytes bytes) {
            return LONG.decode(bytes);
        }
    }

    private final class InMemory extends TypedStateMachine<Long, Long> implements FeedSource {
        private Data data = new Data(0, false);

        InMemory() {
            super(commands, results);
        }

        @Override
        public int stateMachineVersion() {
            return world.kind == FailureWorld.Kind.WITHOUT_VERSION ? 0 : 1;
        }

        @Override
        protected Long execute(Long command) {
            return run(data, command, this::groupContext);
        }

        @Override
        protected void onGroupTimer(String name) {
            run(data, Long.parseLong(name), this::groupContext);
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            data.writeTo(out);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            data = Application.this.load(in);
        }
    }

    private final class OnDisk extends TransactionalStateMachine<Long, Long, Data> implements FeedSource {

        OnDisk(TransactionalStore<Data> store) {
            super(store, commands, results);
        }

        @Override
        protected Long execute(Data data, Long command) {
            return run(data, command, this::groupContext);
        }

        @Override
        protected void onGroupTimer(Data data, String name) {
            run(data, Long.parseLong(name), this::groupContext);
        }
    }
}
