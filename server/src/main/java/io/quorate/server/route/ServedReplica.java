package io.quorate.server.route;

import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndGauge;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.protocol.namespace.NamespaceFrontEnd;
import io.quorate.kv.protocol.namespace.SharedFrontEnd;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.server.access.MethodRules;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A replica's part of one of the node's ports. It takes clients only while the replica can serve them, and ends them
 * when it no longer can. Thread-safe.
 */
public final class ServedReplica implements KvFrontEnd, KvAdmission {

    private static final long GRACE_MILLIS = FrontEndLimits.SHUTDOWN_GRACE.toMillis();

    private final String namespace;
    private final KvFrontEnd port;
    private final String address;
    private final FrontEndContext context;
    private final Scheduler scheduler;

    /** Orders the reports of health. They cannot take this object's lock, whose holder blocks. */
    private final Object health = new Object();

    /** Empty while the replica does not serve, and for a protocol of native calls. */
    private volatile Optional<NamespaceFrontEnd> part = Optional.empty();

    private volatile OpenCalls calls = new OpenCalls();
    private volatile boolean isServing;
    private volatile boolean takesWrites;

    /** Guarded by this. */
    private boolean isClosed;

    /**
     * @param port the node's front end
     * @param scheduler the node's, since calls end after the replica has stopped
     */
    public ServedReplica(String namespace, KvFrontEnd port, FrontEndContext context, Scheduler scheduler) {
        this.namespace = namespace;
        this.port = port;
        this.address = port.address();
        this.context = context;
        this.scheduler = scheduler;
    }

    /** Begins or ends to take clients. Blocks. */
    public synchronized void serveClients(boolean serves) {
        if (isClosed || serves == isServing) {
            return;
        }
        if (!serves) {
            endClients(KvFrontEnd::close, GRACE_MILLIS);
            return;
        }
        if (port instanceof SharedFrontEnd shared) {
            part = Optional.of(shared.add(namespace, context));
            synchronized (health) {
                setServing(takesWrites);
            }
        }
        isServing = true;
    }

    private void endClients(Consumer<KvFrontEnd> ending, long graceMillis) {
        Optional<NamespaceFrontEnd> former = part;
        OpenCalls begun = calls;
        isServing = false;
        part = Optional.empty();
        if (!isClosed) {
            calls = new OpenCalls();
        }
        former.ifPresent(ending);
        begun.end(graceMillis);
    }

    boolean isServing() {
        return isServing;
    }

    boolean takesWrites() {
        return takesWrites;
    }

    /** Empty if the replica does not serve the method now. */
    Optional<KvService> servedIfServing(KvCaller caller, KvMethod<?, ?> method, BooleanSupplier hasGivenUp) {
        // Read first, or a stream could join the calls that replace these, and outlast the serving.
        OpenCalls open = calls;
        return isServing || MethodRules.of(method).need() == MethodRules.Need.REPLICA
                ? Optional.of(open.around(context.admission().servedTo(caller, method, hasGivenUp)))
                : Optional.empty();
    }

    @Override
    public KvService servedTo(KvCaller caller, KvMethod<?, ?> method) {
        return servedTo(caller, method, () -> false);
    }

    @Override
    public KvService servedTo(KvCaller caller, KvMethod<?, ?> method, BooleanSupplier hasGivenUp) {
        return calls.around(context.admission().servedTo(caller, method, hasGivenUp));
    }

    /** Serves a relayed client. Returns false, and leaves the tunnel alone, if the replica does not serve. */
    boolean accept(Tunnel tunnel, KvCaller caller) {
        if (port instanceof SharedFrontEnd) {
            Optional<NamespaceFrontEnd> present = part;
            present.ifPresent(frontEnd -> frontEnd.accept(tunnel, caller));
            return present.isPresent();
        }
        if (!isServing) {
            return false;
        }
        tunnel.start(new AcceptedCall(tunnel, caller, this, context.budget().buffers(), scheduler));
        return true;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public OptionalInt openConnections() {
        return part.map(KvFrontEnd::openConnections).orElse(OptionalInt.empty());
    }

    @Override
    public OptionalLong requestBytesMax() {
        return port.requestBytesMax();
    }

    @Override
    public Optional<String> program() {
        return port.program();
    }

    @Override
    public Optional<WriteObstacle> obstacle() {
        return part.flatMap(KvFrontEnd::obstacle);
    }

    /** The gauges of the node's front end, with the values of the present part. */
    @Override
    public List<FrontEndGauge> gauges() {
        return port.gauges().stream()
                .map(gauge -> new FrontEndGauge(gauge.name(), gauge.description(), () -> valueOf(gauge.name())))
                .toList();
    }

    private long valueOf(String name) {
        return part.stream()
                .flatMap(frontEnd -> frontEnd.gauges().stream())
                .filter(gauge -> gauge.name().equals(name))
                .mapToLong(gauge -> gauge.value().getAsLong())
                .sum();
    }

    @Override
    public void tellNotServing() {
        synchronized (health) {
            takesWrites = false;
            part.ifPresent(KvFrontEnd::tellNotServing);
        }
    }

    @Override
    public void setServing(boolean serving) {
        synchronized (health) {
            takesWrites = serving;
            part.ifPresent(frontEnd -> frontEnd.setServing(serving));
        }
    }

    @Override
    public synchronized void kill() {
        isClosed = true;
        endClients(KvFrontEnd::kill, 0);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        endClients(KvFrontEnd::close, GRACE_MILLIS);
    }
}
