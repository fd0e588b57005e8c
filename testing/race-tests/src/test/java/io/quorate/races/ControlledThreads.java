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
 * The strategy by which Lincheck runs the threads of a scenario, one at a time. It differs from Lincheck's own in three
 * ways. Threads switch by a {@link Schedule}, and only at locks and accesses that have conflicted in an earlier run. A
 * timed wait never times out, where Lincheck would end it at once and keep the monitor. And it detects data races.
 */
final class ControlledThreads extends ManagedStrategy {

    private static final TraceContext CODE = LincheckInstrumentation.INSTANCE.getContext();

    /** How the names of the methods begin that change a collection. */
    private static final List<String> CHANGES = List.of(
            "add", "clear", "compute", "merge", "offer", "poll", "pop", "push", "put", "remove", "replace", "retain",
            "set", "sort");

    private static final List<String> COPIES = List.of("<init>", "addAll", "copyOf", "putAll");

    /** Lincheck would not instrument the parts of an object that is older than the scenario. */
    private static final ClassValue<Receiver> RECEIVERS = new ClassValue<>() {
        @Override
        protected Receiver computeValue(Class<?> type) {
            ignoring(ThreadDescriptor.getCurrentThreadDescriptor(), () -> Agent.instrumentIfConcurrent(type));
            return Receiver.of(type);
        }
    };

    private final ObjectTracker objects = new BaseObjectTracker();
    private final MonitorTracker monitors = new ModelCheckingMonitorTracker();
    private final ParkingTracker parking = new ModelCheckingParkingTracker(false);
    private final BitSet contested = new BitSet();
    private FieldKind[] fieldKinds = {};
    private Boolean[] plainCalls = {};

    // The following fields belong to one run.
    private Schedule schedule = Schedule.first();
    private HappensBefore order = new HappensBefore();
    private boolean hasThreads;
    private int nextSite = NO_SITE;
    private int lockSite;
    private Throwable dataRace;
    private Throwable uncaught;

    ControlledThreads(LambdaRunner<?> runner, ManagedStrategySettings settings) {
        super(runner, settings, false, CODE);
        ThreadList.installIn(getThreadScheduler());
    }

    /** Chooses the schedule of the following runs, with what the last run has shown. */
    void advance() {
        schedule = schedule.next();
        contested.or(order.contested());
    }

    boolean hasTriedAll() {
        return schedule.hasTriedAll();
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
        schedule = schedule.again();
        order = new HappensBefore();
        hasThreads = false;
        dataRace = null;
        uncaught = null;
    }

    @Override
    protected void onSwitchPoint(int thread) {
        unblockInterruptedThreads();
    }

    @Override
    protected boolean shouldSwitch() {
        int site = nextSite;
        nextSite = NO_SITE;
        if (site == NO_SITE || !contested.get(site)) {
            return false;
        }
        int thread = getThreadScheduler().getCurrentThreadId();
        List<Integer> others = switchableThreads(thread);
        return !others.isEmpty() && schedule.yields(thread, site, others);
    }

    @Override
    protected int chooseThread(int current) {
        List<Integer> others = availableThreads(current);
        if (others.isEmpty()) {
            return -1;
        }
        int chosen = schedule.highest(others);
        if (getThreadScheduler().isLiveLocked(chosen)) {
            // Threads that spin take turns.
            schedule.demote(chosen);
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
        record(self, thread -> {
            int joined = getThreadScheduler().getThreadId(other);
            if (joined >= 0) {
                super.onThreadJoin(self, other, false);
                order.joined(thread, joined);
            }
        });
    }

    @Override
    public void beforeLock(ThreadDescriptor self, int site) {
        nextSite = site;
        super.beforeLock(self, site);
        nextSite = NO_SITE;
        lockSite = site;
    }

    @Override
    public void lock(ThreadDescriptor self, Object monitor) {
        int site = lockSite;
        super.lock(self, monitor);
        record(self, thread -> order.locked(thread, site, monitor));
    }

    @Override
    public void unlock(ThreadDescriptor self, int site, Object monitor) {
        record(self, thread -> order.unlocked(thread, monitor));
        super.unlock(self, site, monitor);
    }

    @Override
    public void wait(ThreadDescriptor self, Object monitor, boolean isTimed) {
        Runnable[] onWake = {() -> {}};
        record(self, thread -> onWake[0] = order.waits(thread, monitor));
        try {
            super.wait(self, monitor, false);
        } finally {
            record(self, thread -> onWake[0].run());
        }
    }

    @Override
    public void beforeReadField(ThreadDescriptor self, int site, Object object, int field, ResultInterceptor result) {
        access(self, site, thread -> onField(thread, site, object, field, false));
        if (object == null) {
            ignoring(self, () -> Agent.instrument(CODE.getFieldPool().get(field).getClassName()));
        }
    }

    @Override
    public void afterReadField(ThreadDescriptor self, int site, Object object, int field, Object value) {
        if (object == null || getCollectTrace()) {
            super.afterReadField(self, site, object, field, value);
        }
    }

    @Override
    public void beforeWriteField(ThreadDescriptor self, int site, Object object, Object value, int field) {
        access(self, site, thread -> onField(thread, site, object, field, true));
        if (object != null && getCollectTrace()) {
            super.beforeWriteField(self, site, object, value, field);
        }
    }

    @Override
    public void beforeReadArrayElement(
            ThreadDescriptor self, int site, Object array, int index, ResultInterceptor result) {
        access(self, site, thread -> order.accesses(thread, site, array, 0, false));
    }

    @Override
    public void beforeWriteArrayElement(ThreadDescriptor self, int site, Object array, int index, Object value) {
        access(self, site, thread -> order.accesses(thread, site, array, 0, true));
    }

    @Override
    public void onMethodCall(
            ThreadDescriptor self,
            int site,
            int method,
            Object receiver,
            Object[] arguments,
            ResultInterceptor result) {
        Receiver kind = receiverOf(receiver);
        if (concernsLincheck(method, receiver)) {
            nextSite = site;
            super.onMethodCall(self, site, method, receiver, arguments, result);
            nextSite = NO_SITE;
        }
        if (kind == Receiver.ATOMIC) {
            record(self, thread -> onAtomic(thread, site, receiver, method));
        } else if (kind == Receiver.HANDLE && hasTarget(arguments)) {
            record(self, thread -> onAtomic(thread, site, arguments[0], method));
        } else if (kind == Receiver.COLLECTION) {
            access(self, site, thread -> onCollection(thread, site, receiver, isChange(method)));
        } else if (kind == Receiver.FILE) {
            access(self, site, thread -> order.accesses(thread, site, Receiver.FILE, 0, true));
        }
        if (arguments.length == 1 && receiverOf(arguments[0]) == Receiver.COLLECTION) {
            record(self, thread -> {
                if (isCopy(method)) {
                    onCollection(thread, site, arguments[0], false);
                }
            });
        }
    }

    @Override
    public void onMethodCallReturn(
            ThreadDescriptor self,
            int method,
            Object receiver,
            Object[] arguments,
            Object value,
            ResultInterceptor result) {
        if (concernsLincheck(method, receiver)) {
            super.onMethodCallReturn(self, method, receiver, arguments, value, result);
        }
    }

    @Override
    public void onMethodCallException(
            ThreadDescriptor self,
            int method,
            Object receiver,
            Object[] arguments,
            Throwable thrown,
            ResultInterceptor result) {
        if (concernsLincheck(method, receiver)) {
            super.onMethodCallException(self, method, receiver, arguments, thrown, result);
        }
    }

    @Override
    public void afterObjectConstructor(ThreadDescriptor self, Object object, String className) {
        if (getCollectTrace()) {
            super.afterObjectConstructor(self, object, className);
        }
        ignoring(self, () -> Agent.instrumentBaseOf(object.getClass()));
    }

    @Override
    public void afterInvokeDynamicObjectCreation(ThreadDescriptor self, Object object) {
        if (getCollectTrace()) {
            super.afterInvokeDynamicObjectCreation(self, object);
        }
    }

    /** Lincheck needs most calls only for a trace, and refuses files and handles of byte arrays. */
    private boolean concernsLincheck(int method, Object receiver) {
        if (receiver instanceof VarHandle) {
            return receiverOf(receiver) != Receiver.BYTES_HANDLE;
        }
        if (method >= plainCalls.length) {
            plainCalls = Arrays.copyOf(plainCalls, 2 * method + 1);
        }
        if (plainCalls[method] == null) {
            ignoring(
                    ThreadDescriptor.getCurrentThreadDescriptor(),
                    () -> plainCalls[method] =
                            isPlain(CODE.getMethodPool().get(method).getClassName()));
        }
        return getCollectTrace() || !plainCalls[method];
    }

    private static boolean isPlain(String type) {
        return Agent.isUnderTest(type)
                || (Agent.isPlainUtility(type) && !type.contains("andom"))
                || type.startsWith("java.lang.String")
                || Agent.isOfProtobuf(type)
                || type.startsWith("java.io.")
                || type.startsWith("java.nio.file.")
                || type.equals("java.nio.ByteBuffer");
    }

    private static Receiver receiverOf(Object object) {
        return object == null ? Receiver.OTHER : RECEIVERS.get(object.getClass());
    }

    private static boolean hasTarget(Object[] arguments) {
        return arguments.length > 0 && arguments[0] != null && !(arguments[0] instanceof byte[]);
    }

    private static boolean isChange(int method) {
        String name = nameOf(method);
        for (String change : CHANGES) {
            if (name.startsWith(change)) {
                return true;
            }
        }
        return false;
    }

    private static String nameOf(int method) {
        return CODE.getMethodPool().get(method).getMethodName();
    }

    private static boolean isCopy(int method) {
        return COPIES.contains(nameOf(method))
                && CODE.getMethodPool().get(method).getClassName().startsWith("java.util.");
    }

    private void onAtomic(int thread, int site, Object target, int method) {
        String name = nameOf(method);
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
            if (rival != NO_SITE && kind == FieldKind.PRODUCT) {
                onDataRace(field.getFieldName(), rival, site);
            }
        }
    }

    /** A call of a collection counts as one access, since Lincheck does not look into it. */
    private void onCollection(int thread, int site, Object collection, boolean isWrite) {
        int rival = order.accesses(thread, site, collection, 0, isWrite);
        if (rival != NO_SITE
                && Agent.isOfProduct(CODE.stackTrace(site).getClassName().replace('/', '.'))) {
            onDataRace("a " + collection.getClass().getName(), rival, site);
        }
    }

    private void onDataRace(String variable, int first, int second) {
        if (dataRace == null) {
            dataRace = new Throwable("no lock or volatile field orders the accesses of %s at %s and %s"
                    .formatted(variable, CODE.stackTrace(first), CODE.stackTrace(second)));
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

    /**
     * Lets another thread go first if the schedule says so, and records an access. Lincheck's own handling would also
     * copy all that static fields refer to, and fails on some of it.
     */
    private void access(ThreadDescriptor self, int site, IntConsumer event) {
        record(self, thread -> {
            nextSite = site;
            if (!inSilentSection(thread) && shouldSwitch()) {
                switchCurrentThread(thread, null);
            }
            nextSite = NO_SITE;
            event.accept(thread);
        });
    }

    /** Passes the current thread's number to {@code event}, once there are several threads. */
    private void record(ThreadDescriptor self, IntConsumer event) {
        if (hasThreads) {
            ignoring(self, () -> {
                int thread = getThreadScheduler().getCurrentThreadId();
                if (thread >= 0 && !getThreadScheduler().isAborted(thread)) {
                    event.accept(thread);
                }
            });
        }
    }

    /** Runs code whose steps are no part of the scenario. */
    private static void ignoring(ThreadDescriptor self, Runnable code) {
        self.enterIgnoredSection();
        try {
            code.run();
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
