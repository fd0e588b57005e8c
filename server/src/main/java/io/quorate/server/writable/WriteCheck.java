package io.quorate.server.writable;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.WriteObstacle;
import io.quorate.kv.protocol.WriteObstacle.Kind;
import io.quorate.kv.state.ProgramState;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.status.ServingCheck;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Knows whether writes at this node would work, for the health checks and the status. It keeps a {@link WriteProbe} for
 * plain writes, and one for the program of each front end. Thread-safe.
 */
public final class WriteCheck implements StatusPart {

    private static final String PLAIN = "";

    private final NodeConfig config;
    private final ConsensusEngine engine;
    private final ServingCheck serving;
    private final WriteRoute route;
    private final OpenPorts ports;
    private final ProgramState programs;
    private final NodeCredentials credentials;
    private final Scheduler scheduler;
    private final Map<String, WriteProbe> byProgram = new ConcurrentHashMap<>();
    private volatile Runnable onChange = () -> {};

    public WriteCheck(
            NodeConfig config,
            ConsensusEngine engine,
            ServingCheck serving,
            WriteRoute route,
            OpenPorts ports,
            VersionedStore store,
            NodeCredentials credentials,
            Scheduler scheduler) {
        this.config = config;
        this.engine = engine;
        this.serving = serving;
        this.route = route;
        this.ports = ports;
        this.programs = store.programs();
        this.credentials = credentials;
        this.scheduler = scheduler;
    }

    /** Sets the action that runs on the scheduler when a dry run has changed a verdict. */
    public void onChange(Runnable action) {
        onChange = action;
    }

    /** Whether the writes of a protocol are known to work. */
    public boolean passes(String protocol) {
        WriteProbe probe = probe(programOf(protocol));
        return probe.hasVerdict()
                && probe.known().or(() -> ownObstacle(protocol)).isEmpty();
    }

    /** Starts the dry runs that are due. For the scheduler's thread only. */
    public void poll() {
        ports.protocols().stream()
                .map(this::programOf)
                .distinct()
                .forEach(program -> probe(program).poll());
    }

    private String programOf(String protocol) {
        return ports.frontEnd(protocol).flatMap(KvFrontEnd::program).orElse(PLAIN);
    }

    private WriteProbe probe(String program) {
        return byProgram.computeIfAbsent(
                program, name -> new WriteProbe(() -> dryRun(name), this::leader, scheduler, () -> onChange.run()));
    }

    private CompletionStage<Optional<Finding>> dryRun(String program) {
        // A node that redirects its clients forwards only the calls of programs' front ends.
        boolean forwards = config.forwards() || !program.equals(PLAIN);
        Predicate<Finding> counts = finding -> forwards || finding.obstacle().kind() != Kind.FORWARDING;
        return route.obstacle(program).thenApply(found -> found.filter(counts));
    }

    private Optional<NodeId> leader() {
        return serving.state().isServing() ? engine.status().leader() : Optional.empty();
    }

    /** See {@link KvNode#writeObstacle}. */
    public CompletableFuture<Optional<WriteObstacle>> obstacle(String protocol) {
        return probe(programOf(protocol)).verdict().thenApply(found -> found.or(() -> ownObstacle(protocol)));
    }

    private Optional<WriteObstacle> ownObstacle(String protocol) {
        return ports.frontEnd(protocol).flatMap(KvFrontEnd::obstacle);
    }

    /**
     * What stops the writes of any protocol. A program that was never called is left out: the members may get it by a
     * rolling restart, which waits for each node to be ready.
     */
    public CompletableFuture<Optional<WriteObstacle>> obstacle() {
        CompletableFuture<Optional<WriteObstacle>> first = CompletableFuture.completedFuture(Optional.empty());
        for (String protocol : ports.protocols()) {
            first = first.thenCombine(unlessNew(protocol), (found, next) -> found.or(() -> next));
        }
        return first;
    }

    private CompletableFuture<Optional<WriteObstacle>> unlessNew(String protocol) {
        String program = programOf(protocol);
        boolean isNew = !program.equals(PLAIN) && !programs.used().containsKey(program);
        return obstacle(protocol).thenApply(found -> found.filter(each -> !isNew || each.kind() != Kind.REFUSED));
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        // Without a leader, the status has a better explanation than the last dry run.
        Stream<Optional<WriteObstacle>> found =
                serving.state().isServing() ? byProgram.values().stream().map(WriteProbe::known) : Stream.empty();
        Stream<Optional<WriteObstacle>> own = ports.protocols().stream().map(this::ownObstacle);
        // A leader's certificate is reported too, since the leader may follow at any time.
        Optional<WriteObstacle> certificate =
                credentials.certificateProblem().filter(problem -> status.getMembersCount() > 1);
        Stream.concat(Stream.concat(found, own), Stream.of(certificate))
                .flatMap(Optional::stream)
                // The status has a field of its own for full disks.
                .filter(each -> each.kind() != Kind.DISK_FULL)
                .distinct()
                .forEach(each -> report(status, each));
    }

    private static void report(StatusReply.Builder status, WriteObstacle obstacle) {
        ConcernKind kind = obstacle.kind() == Kind.FORWARDING ? ConcernKind.FORWARDING : ConcernKind.WRITES_REFUSED;
        StatusPart.concern(status, kind, obstacle.problem(), obstacle.remedy(), "");
    }
}
