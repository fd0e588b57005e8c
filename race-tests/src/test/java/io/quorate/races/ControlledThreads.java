package io.quorate.races;

import static io.quorate.races.HappensBefore.NO_SITE;

import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;
import org.jetbrains.kotlinx.lincheck.runner.LambdaRunner;
import org.jetbrains.kotlinx.lincheck.strategy.managed.BaseObjectTracker;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ManagedStrategy;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ManagedStrategySettings;
import org.jetbrains.kotlinx.lincheck.strategy.managed.MemoryTracker;
import org.jetbrains.kotlinx.lincheck.strategy.managed.MonitorTracker;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ObjectTracker;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ParkingTracker;
import org.jetbrains.kotlinx.lincheck.strategy.managed.modelchecking.ModelCheckingMonitorTracker;
import org.jetbrains.kotlinx.lincheck.strategy.managed.modelchecking.ModelCheckingParkingTracker;
import org.jetbrains.lincheck.descriptors.FieldDescriptor;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import org.jetbrains.lincheck.trace.TraceContext;
import org.jetbrains.lincheck.util.LincheckAnalysisAbortedError;
import sun.nio.ch.lincheck.ResultInterceptor;
import sun.nio.ch.lincheck.ThreadDescriptor;

/**
 * The strategy by which Lincheck runs the threads of a scenario, one at a time. It differs from
 * Lincheck's own in three ways. Threads switch by {@link Priorities}, and only at locks and at
 * accesses that have conflicted in an earlier run. A timed wait never times out, where Lincheck
 * would end it at once and keep the monitor. And it detects data races.
 */
final class ControlledThreads extends ManagedStrategy {

    private static final int LOCK_SITE = -2;
    private static final TraceContext CODE = LincheckInstrumentation.INSTANCE.getContext();

    private final ObjectTracker objects = new BaseObjectTracker();
    private final MonitorTracker monitors = new ModelCheckingMonitorTracker();
    private final ParkingTracker parking = new ModelCheckingParkingTracker(false);
    private final BitSet contested = new BitSet();
    private FieldKind[] fieldKinds = {};
    private int schedule;
    private int stepsExpected;

    // The following fields belong to one run.
    private Priorities priorities = new Priorities(0, 0);
    private HappensBefore order = new HappensBefore();
    private boolean hasThreads;
    private int nextSite = NO_SITE;
    private Throwable dataRace;
    private Throwable uncaught;

    ControlledThreads(LambdaRunner<?> runner, ManagedStrategySettings settings) {
        super(runner, settings, false, CODE);
    }

    /** Chooses the schedule of the following runs, with what the last run has shown. */
    void select(int next) {
        schedule = next;
        stepsExpected = (stepsExpected + priorities.steps() + 1) / 2;
        contested.or(order.contested());
    }

    /** The first data race of the last run, with the stack of its second access; or null. */
    Throwable dataRace() {
        return dataRace;
    }

    /** The first exception that has ended a thread of the last run; or null. */
    Throwable uncaught() {
        return uncaught;
    }

    @Override
    protected void initializeInvocation() {
        super.initializeInvocation();
        priorities = new Priorities(schedule, stepsExpected);
        order = new HappensBefore();
        hasThreads = false;
        dataRace = null;
        uncaught = null;
    }

    @Override
    protected boolean shouldSwitch() {
        int site = nextSite;
        nextSite = NO_SITE;
        if (site == NO_SITE || (site != LOCK_SITE && !contested.get(site))) {
            return false;
        }
        int thread = getThreadScheduler().getCurrentThreadId();
        List<Integer> others = switchableThreads(thread);
        return !others.isEmpty() && priorities.yields(thread, others);
    }

    @Override
    protected int chooseThread(int current) {
        List<Integer> others = availableThreads(current);
        if (others.isEmpty()) {
            return -1;
        }
        int chosen = priorities.highest(others);
        if (getThreadScheduler().isLiveLocked(chosen)) {
            // Threads that spin take turns.
            priorities.demote(chosen);
        }
        return chosen;
    }

    @Override
    public void beforeThreadStart(ThreadDescriptor self, Thread child, ThreadDescriptor ofChild) {
        super.beforeThreadStart(self, child, ofChild);
        hasThreads = true;
        record(self, thread -> order.started(thread, getThreadScheduler().getThreadId(child)));
    }

    @Override
    public void afterThreadRunException(ThreadDescriptor self, Throwable failure) {
        if (uncaught == null && !(failure instanceof LincheckAnalysisAbortedError)) {
            uncaught = failure;
        }
        super.afterThreadRunException(self, failure);
    }

    @Override
    public void onThreadJoin(ThreadDescriptor self, Thread other, boolean isTimed) {
        record(
                self,
                thread -> {
                    int joined = getThreadScheduler().getThreadId(other);
                    if (joined >= 0) {
                        super.onThreadJoin(self, other, false);
                        order.joined(thread, joined);
                    }
                });
    }

    @Override
    public void beforeLock(ThreadDescriptor self, int site) {
        nextSite = LOCK_SITE;
        super.beforeLock(self, site);
        nextSite = NO_SITE;
    }

    @Override
    public void lock(ThreadDescriptor self, Object monitor) {
        super.lock(self, monitor);
        record(self, thread -> order.locked(thread, monitor));
    }

    @Override
    public void unlock(ThreadDescriptor self, int site, Object monitor) {
        record(self, thread -> order.unlocked(thread, monitor));
        super.unlock(self, site, monitor);
    }

    @Override
    public void wait(ThreadDescriptor self, Object monitor, boolean isTimed) {
        record(self, thread -> order.unlocked(thread, monitor));
        try {
            super.wait(self, monitor, false);
        } finally {
            record(self, thread -> order.locked(thread, monitor));
        }
    }

    @Override
    public void beforeReadField(
            ThreadDescriptor self, int site, Object object, int field, ResultInterceptor result) {
        nextSite = site;
        super.beforeReadField(self, site, object, field, result);
        record(self, thread -> onField(thread, site, object, field, false));
    }

    @Override
    public void beforeWriteField(
            ThreadDescriptor self, int site, Object object, Object value, int field) {
        nextSite = site;
        super.beforeWriteField(self, site, object, value, field);
        record(self, thread -> onField(thread, site, object, field, true));
    }

    @Override
    public void beforeReadArrayElement(
            ThreadDescriptor self, int site, Object array, int index, ResultInterceptor result) {
        nextSite = site;
        super.beforeReadArrayElement(self, site, array, index, result);
        record(self, thread -> order.accesses(thread, site, array, 0, false));
    }

    @Override
    public void beforeWriteArrayElement(
            ThreadDescriptor self, int site, Object array, int index, Object value) {
        nextSite = site;
        super.beforeWriteArrayElement(self, site, array, index, value);
        record(self, thread -> order.accesses(thread, site, array, 0, true));
    }

    @Override
    public void onMethodCall(
            ThreadDescriptor self,
            int site,
            int method,
            Object receiver,
            Object[] arguments,
            ResultInterceptor result) {
        nextSite = site;
        super.onMethodCall(self, site, method, receiver, arguments, result);
        nextSite = NO_SITE;
        Object target = receiver == null ? null : atomicTarget(receiver, arguments);
        if (target != null) {
            record(self, thread -> onAtomic(thread, site, target, method));
        }
    }

    @Override
    public void afterObjectConstructor(ThreadDescriptor self, Object object, String className) {
        super.afterObjectConstructor(self, object, className);
        self.enterIgnoredSection();
        try {
            Agent.instrumentBaseOf(object.getClass());
        } finally {
            self.leaveIgnoredSection();
        }
    }

    /** The object that a call accesses atomically; null for any other call. */
    private static Object atomicTarget(Object receiver, Object[] arguments) {
        String type = receiver.getClass().getName();
        boolean isAtomic = type.startsWith("java.util.concurrent.atomic.Atomic");
        if (receiver instanceof VarHandle
                || type.endsWith(".misc.Unsafe")
                || (isAtomic && type.contains("FieldUpdater"))) {
            return arguments.length == 0 ? null : arguments[0];
        }
        return isAtomic ? receiver : null;
    }

    private void onAtomic(int thread, int site, Object target, int method) {
        String name = CODE.getMethodPool().get(method).getMethodName();
        boolean onlyReads = name.startsWith("get") && !name.startsWith("getAnd");
        order.synchronizes(thread, site, target, true, !onlyReads);
    }

    private void onField(int thread, int site, Object object, int id, boolean isWrite) {
        FieldDescriptor field = CODE.getFieldPool().get(id);
        Object owner = object == null ? field.getClassDescriptor() : object;
        FieldKind kind = kindOf(object, id, field);
        if (kind == FieldKind.VOLATILE) {
            order.synchronizes(thread, site, owner, !isWrite, isWrite);
        } else if (kind != FieldKind.FINAL) {
            int rival = order.accesses(thread, site, owner, id, isWrite);
            if (rival != NO_SITE && dataRace == null && kind.forbidsRace()) {
                dataRace =
                        new Throwable(
                                "no lock or volatile field orders the accesses of %s at %s and %s"
                                        .formatted(
                                                field.getFieldName(),
                                                CODE.stackTrace(rival),
                                                CODE.stackTrace(site)));
            }
        }
    }

    /** Asks the object's class, since Lincheck does not see the modifiers of a planted race. */
    private FieldKind kindOf(Object object, int id, FieldDescriptor field) {
        if (object == null || !objects.shouldTrackObjectAccess(object)) {
            if (object != null || field.isFinal()) {
                return FieldKind.FINAL;
            }
            return field.isVolatile() ? FieldKind.VOLATILE : FieldKind.UNCHECKED;
        }
        if (id >= fieldKinds.length) {
            fieldKinds = Arrays.copyOf(fieldKinds, 2 * id + 1);
        }
        if (fieldKinds[id] == null) {
            fieldKinds[id] = FieldKind.of(object.getClass(), field.getFieldName());
        }
        return fieldKinds[id];
    }

    /** Passes the current thread's number to {@code event}, whose own steps Lincheck ignores. */
    private void record(ThreadDescriptor self, IntConsumer event) {
        nextSite = NO_SITE;
        if (!hasThreads) {
            return;
        }
        self.enterIgnoredSection();
        try {
            int thread = getThreadScheduler().getCurrentThreadId();
            if (thread >= 0 && !getThreadScheduler().isAborted(thread)) {
                event.accept(thread);
            }
        } finally {
            self.leaveIgnoredSection();
        }
    }

    @Override
    protected ObjectTracker getObjectTracker() {
        return objects;
    }

    @Override
    protected MemoryTracker getMemoryTracker() {
        return null;
    }

    @Override
    protected MonitorTracker getMonitorTracker() {
        return monitors;
    }

    @Override
    protected ParkingTracker getParkingTracker() {
        return parking;
    }
}
