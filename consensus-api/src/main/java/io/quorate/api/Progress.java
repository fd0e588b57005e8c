package io.quorate.api;

import io.quorate.api.internal.SpoolFolder;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the work of a snapshot, a digest or a backup, so that whoever waits can tell slow from stuck. Like a
 * {@link SpoolFolder}, it reaches state machines and stores through the calling thread. One thread at a time does the
 * work, and any may read it. Internal.
 *
 * @hidden
 */
public final class Progress {

    /** The step of an operation whose task is queued on the apply lane. */
    public static final String WAITS_FOR_STATE = "waits for its state machine";

    /** The step that {@link #awaitThread} begins. */
    public static final String WAITS_FOR_THREAD = "waits for a background thread";

    /** Null outside a step: a value that stays on a thread of the host keeps its class loader. */
    private static final ThreadLocal<@Nullable Step> CURRENT = new ThreadLocal<>();

    /** The shared count moves once in 64 KiB, since several threads write it. */
    private static final int SHARED_SHIFT = 16;

    private final OperationProgress.Kind kind;
    private final AtomicLong shared;
    private final AtomicLong neighbours;
    private final AtomicLong ticks = new AtomicLong();
    private volatile @Nullable Step step;

    /** Counts an operation that takes no turns with others. */
    public Progress(OperationProgress.Kind kind) {
        this(kind, new AtomicLong());
    }

    /**
     * Counts an operation that takes turns with others.
     *
     * @param shared counts the work of all of them
     */
    public Progress(OperationProgress.Kind kind, AtomicLong shared) {
        this(kind, shared, new AtomicLong());
    }

    /**
     * Counts an operation that also shares its threads with those of another kind.
     *
     * @param neighbours counts the work of that kind
     */
    public Progress(OperationProgress.Kind kind, AtomicLong shared, AtomicLong neighbours) {
        this.neighbours = neighbours;
        this.kind = kind;
        this.shared = shared;
    }

    /** Empty unless the operation runs. */
    public Optional<OperationProgress> read() {
        return Optional.ofNullable(step).map(Step::read);
    }

    /** Begins a step in which nothing is counted. */
    public void begin(String text) {
        follow(text, Optional::empty);
    }

    /** Begins a step that shows another operation whenever that runs, and advances with it. */
    public void follow(String text, Supplier<Optional<OperationProgress>> other) {
        step = new Step(text, other);
    }

    /** Begins a step that advances with the operations that share this one's count. */
    public void awaitTurn() {
        await("waits for its turn", shared::get);
    }

    /** Begins a step that advances with all operations that may occupy this one's thread. */
    public void awaitThread() {
        await(WAITS_FOR_THREAD, () -> shared.get() + neighbours.get());
    }

    private void await(String text, LongSupplier work) {
        follow(text, () -> Optional.of(new OperationProgress(kind, text, 0, work.getAsLong())));
    }

    /** Lets an operation advance with the work ahead of it, if it is at the given step. */
    public static OperationProgress behind(OperationProgress shown, String step, long ticks) {
        return shown.step().equals(step)
                ? new OperationProgress(shown.kind(), step, shown.bytes(), shown.ticks() + ticks)
                : shown;
    }

    /** Runs a step, which counts what the calling thread reports. It is shown until the next. */
    public <T, E extends Exception> T during(String text, SpoolFolder.Call<T, E> work) throws E {
        Step outer = CURRENT.get();
        Step begun = new Step(text, Optional::empty);
        step = begun;
        CURRENT.set(begun);
        try {
            return work.run();
        } finally {
            CURRENT.set(outer);
            shared.incrementAndGet();
        }
    }

    /** Ends the operation. The next step begins another. */
    public void end() {
        step = null;
    }

    /** Reports bytes to the step that the calling thread runs, if there is one. */
    public static void add(long bytes) {
        Step running = CURRENT.get();
        if (running != null) {
            running.reach(running.bytes.getOpaque() + bytes);
        }
    }

    /** As {@link #add}, for work that handles no further bytes, such as checking them. */
    public static void tick() {
        Step running = CURRENT.get();
        if (running != null) {
            running.tick();
        }
    }

    /**
     * Reports what is written to the step that the calling thread runs, if there is one. Bytes that pass several such
     * streams count once.
     */
    public static OutputStream counted(OutputStream out) {
        Step running = CURRENT.get();
        return running == null ? out : new CountedStream(out, running);
    }

    /** Reports what is read to the step that the calling thread runs, if there is one. */
    public static InputStream counted(InputStream in) {
        Step running = CURRENT.get();
        return running == null ? in : new CountedInput(in, running);
    }

    private final class Step {

        private final String text;
        private final Supplier<Optional<OperationProgress>> other;
        private final AtomicLong bytes = new AtomicLong();

        Step(String text, Supplier<Optional<OperationProgress>> other) {
            this.text = text;
            this.other = other;
            ticks.incrementAndGet();
        }

        void reach(long total) {
            long before = bytes.getOpaque();
            if (total > before) {
                bytes.setOpaque(total);
                if (total >> SHARED_SHIFT > before >> SHARED_SHIFT) {
                    shared.incrementAndGet();
                }
            }
        }

        void tick() {
            ticks.incrementAndGet();
            shared.incrementAndGet();
        }

        OperationProgress read() {
            long own = bytes.getOpaque();
            OperationProgress shown = other.get().orElseGet(() -> new OperationProgress(kind, text, own, own));
            return new OperationProgress(kind, shown.step(), shown.bytes(), ticks.get() + shown.ticks());
        }
    }

    private static final class CountedStream extends FilterOutputStream {

        private final Step step;
        private long total;

        CountedStream(OutputStream out, Step step) {
            super(out);
            this.step = step;
            this.total = step.bytes.getOpaque();
        }

        @Override
        public void write(int one) throws IOException {
            out.write(one);
            step.reach(++total);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            total += length;
            step.reach(total);
        }
    }

    private static final class CountedInput extends FilterInputStream {
        private final Step step;
        private long total;

        CountedInput(InputStream in, Step step) {
            super(in);
            this.step = step;
            this.total = step.bytes.getOpaque();
        }

        @Override
        public int read() throws IOException {
            step.reach(++total);
            return in.read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int read = in.read(bytes, offset, length);
            total += Math.max(0, read);
            step.reach(total);
            return read;
        }
    }
}
