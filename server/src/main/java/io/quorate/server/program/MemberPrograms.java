package io.quorate.server.program;

import io.quorate.api.Bytes;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.BoundedCall;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.MergedCall;
import io.quorate.kv.state.ProgramUse;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.PeerDirectory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which version of a program the members can run. Thread-safe.
 *
 * <p>A member has the programs that it last reported. If it has not reported, it is assumed to have a program if,
 * according to the replicated state, it was a member during an earlier call of that program. So programs can still be
 * called while a minority is down.
 *
 * <p>In a further namespace, the first call of a version also needs the {@link ClusterPrograms}.
 */
public final class MemberPrograms {
    /** The jars whose programs come with a release, and cannot be added to an older one. */
    private static final Pattern RELEASED_JAR = Pattern.compile("(server|kv-(resp|etcd|storage-api))-\\d.*\\.jar");

    private final PeerDirectory peers;
    private final Programs own;
    private final Supplier<Map<String, ProgramUse>> used;

    /** Empty in {@code default}, whose members are the cluster. */
    private volatile Optional<ClusterPrograms> cluster = Optional.empty();

    public MemberPrograms(PeerDirectory peers, VersionedStore store) {
        this(peers, store.programs().available(), store.programs()::used);
    }

    MemberPrograms(PeerDirectory peers, Programs own, Supplier<Map<String, ProgramUse>> used) {
        this.own = own;
        this.peers = peers;
        this.used = used;
    }

    /**
     * Makes these the programs of a further namespace. Call it before the start.
     *
     * @param nodes the members of {@code default}
     */
    public void follow(MemberPrograms ofDefault, Supplier<List<NodeId>> nodes) {
        cluster = Optional.of(new ClusterPrograms(ofDefault, nodes));
    }

    public static List<NodeId> idsOf(EngineStatus status) {
        return status.membership().members().stream().map(Member::id).toList();
    }

    /** The programs that have ever been called, except those that no node has any more. */
    List<ProgramId> inUse() {
        Set<String> present = names();
        return used.get().values().stream()
                .map(ProgramUse::program)
                .filter(program -> present.contains(program.name()))
                .sorted(Comparator.comparing(ProgramId::name))
                .toList();
    }

    boolean haveAllReported(List<NodeId> members) {
        return members.stream().allMatch(member -> peers.features(member).isPresent())
                && cluster.map(ClusterPrograms::haveAllReported).orElse(true);
    }

    /**
     * Whether calls may be proposed as a {@link LimitedCall}, which caps their steps and changes. The first such call
     * requires all members to be running, since a member that is down may restart with an older build, which cannot
     * apply the call. Every build with further namespaces can.
     */
    boolean mayLimitCalls(List<NodeId> members) {
        return cluster.isPresent() || mayUse(LimitedCall.ID, members);
    }

    /** Whether calls may be merged. The first {@link MergedCall} requires all members to run. */
    public boolean mayMergeCalls(List<NodeId> members) {
        return mayUse(MergedCall.ID, members);
    }

    /** Whether calls may be bounded. The first {@link BoundedCall} ends the way back for all nodes. */
    public boolean mayBoundCalls(List<NodeId> members) {
        return allHave(BoundedCall.ID, members)
                && (used.get().containsKey(BoundedCall.ID.name())
                        || cluster.filter(nodes -> nodes.mayEndWayBack(BoundedCall.ID))
                                .isPresent());
    }

    private boolean mayUse(ProgramId feature, List<NodeId> members) {
        return allHave(feature, members)
                && (used.get().containsKey(feature.name()) || peers.allSupport(feature, members));
    }

    /** The arguments of a call, with limits that every member can afford if the program takes limits. */
    List<Bytes> arguments(ProgramId program, ProgramCall call, CallLimits ofLeader, List<NodeId> members) {
        CallLimits limits = ofLeader;
        for (NodeId member : members) {
            limits = limits.within(peers.callBytesMax(member));
        }
        return limits.passTo(own.all().get(program), call.arguments());
    }

    boolean allHave(ProgramId program, List<NodeId> members) {
        for (NodeId member : members) {
            if (!has(member, program)) {
                return false;
            }
        }
        return true;
    }

    List<NodeId> without(ProgramId program, List<NodeId> members) {
        return members.stream().filter(member -> !has(member, program)).toList();
    }

    private boolean has(NodeId member, ProgramId program) {
        Optional<Features> reported = peers.features(member);
        if (reported.isPresent()) {
            return reported.get().has(program);
        }
        return used.get().values().stream()
                .filter(use -> use.program().equals(program) || program.equals(TimeToLive.ID))
                .anyMatch(use -> use.members().contains(member));
    }

    /**
     * The newest version of a program that all members have; empty if there is none, or if a newer version has already
     * been called.
     */
    Optional<ProgramId> common(String name, List<NodeId> members) {
        ProgramUse last = used.get().get(name);
        // Usually this node has no version newer than the last one called, so no search is needed.
        if (last != null && own.isNewest(last.program()) && allHave(last.program(), members)) {
            return Optional.of(last.program());
        }
        return versions(name).stream().filter(id -> mayCall(id, members)).findFirst();
    }

    boolean mayCall(ProgramId version, List<NodeId> members) {
        ProgramUse last = used.get().get(version.name());
        return allHave(version, members)
                && ((last != null && last.program().equals(version)) || mayBegin(version, members));
    }

    /**
     * Whether a version may be called for the first time. One that makes a downgrade impossible waits while any node
     * sets {@code kv.allow_downgrade}. A node with that setting does not announce the {@link LimitedCall} feature, so
     * {@link #mayLimitCalls} serves as the test.
     */
    private boolean mayBegin(ProgramId version, List<NodeId> members) {
        return cluster.map(nodes -> nodes.mayBegin(version))
                .orElseGet(() -> !endsWayBack(version) || mayLimitCalls(members));
    }

    /** The first namespace has ended the way back to the releases before the baseline. */
    private boolean endsWayBack(ProgramId version) {
        KvProgram program = own.all().get(version);
        boolean hasNamespaces = used.get().containsKey(Features.CATALOG_PROGRAM);
        return program != null
                && program.preventsDowngrade()
                && !(hasNamespaces && ClusterPrograms.isBaseline(version));
    }

    /**
     * The versions of program {@code name} that at least one node has, plus the version that its latest call used,
     * newest first. Versions older than that one are left out.
     */
    private TreeSet<ProgramId> versions(String name) {
        TreeSet<ProgramId> versions = new TreeSet<>(Comparator.comparingInt(id -> -id.version()));
        peers.allFeatures().stream()
                .flatMap(Features::programs)
                .filter(id -> id.name().equals(name))
                .forEach(versions::add);
        ProgramUse last = used.get().get(name);
        if (last != null && !Programs.isReserved(name)) {
            versions.add(last.program());
            versions.tailSet(last.program(), false).clear();
        }
        return versions;
    }

    /**
     * Explains why there is no version of program {@code name} that all {@code members} can run (see {@link #common}),
     * and what to do about it.
     */
    String problem(String name, List<NodeId> members) {
        TreeSet<ProgramId> versions = versions(name);
        if (versions.isEmpty()) {
            return "there is no program '"
                    + name
                    + "', only "
                    + names().stream()
                            .filter(each -> !Features.NODE_PROGRAMS.contains(each))
                            .collect(Collectors.joining(", "))
                    + "; start every node with its jar in QUORATE_PLUGINS";
        }
        ProgramId newest = versions.first();
        return Stream.concat(
                        without(newest, members).stream(),
                        cluster.stream().flatMap(nodes -> nodes.without(newest).stream()))
                .map(member -> problem(member, peers.features(member), newest))
                .findFirst()
                .orElse("the first call of "
                        + newest
                        + " needs every member to be up, upgraded, and started without kv.allow_downgrade");
    }

    /**
     * Why a node cannot get a replica of this further namespace; empty if it has all programs in use. While a member
     * lacks one, all calls of it are refused.
     */
    public Optional<String> obstacleToJoin(NodeId node) {
        Optional<Features> reported = peers.features(node);
        return used.get().values().stream()
                .map(ProgramUse::program)
                .filter(program -> own.all().containsKey(program) || program.equals(BoundedCall.ID))
                .filter(program -> !reported.map(features -> features.has(program))
                        .orElseGet(() -> ClusterPrograms.isBaseline(program)))
                .min(Comparator.comparing(ProgramId::name))
                .map(program -> problem(node, reported, program));
    }

    /**
     * Why a further namespace must not begin with a state that has called a version; empty if it may. Ask
     * {@code default}.
     *
     * @param hasBegun whether a further namespace uses that version. If any namespace does, the way back has ended, and
     *     only a node that is known to lack it is an obstacle
     */
    public Optional<String> obstacleToRestore(ProgramId version, boolean hasBegun, List<NodeId> nodes) {
        if (hasOnlyOlder(version)) {
            return Optional.of("this node has only older versions: upgrade all nodes first");
        }
        if (!own.all().containsKey(version) || ClusterPrograms.isBaseline(version)) {
            return Optional.empty();
        }
        ProgramUse last = used.get().get(version.name());
        boolean isInUse = hasBegun || (last != null && last.program().version() >= version.version());
        return without(version, nodes).stream()
                .filter(node -> !isInUse || peers.features(node).isPresent())
                .findFirst()
                .map(node -> problem(node, peers.features(node), version))
                .or(() -> isInUse || mayBegin(version, nodes)
                        ? Optional.empty()
                        : Optional.of("a node has kv.allow_downgrade: restart it without that"));
    }

    /** Whether this node has a program, but no version that can read the data of this one. */
    boolean hasOnlyOlder(ProgramId version) {
        List<ProgramId> newestFirst = own.named(version.name());
        return !newestFirst.isEmpty() && newestFirst.get(0).version() < version.version();
    }

    private Set<String> names() {
        return peers.allFeatures().stream()
                .flatMap(Features::programs)
                .map(ProgramId::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Why a member with these reported features cannot run a program, with advice. */
    String problem(NodeId member, Optional<Features> features, ProgramId program) {
        if (features.isEmpty()) {
            return "node "
                    + member
                    + " has not reported that it has "
                    + program
                    + ": start it, upgrade it, or remove it from the cluster";
        }
        return "node " + member + " lacks " + program + ": " + advice(program);
    }

    /** Advises how to give a node a program. */
    String advice(ProgramId program) {
        if (Programs.isReserved(program.name())) {
            return "upgrade it";
        }
        String jar = peers.allFeatures().stream()
                .map(each -> each.jars().getOrDefault(program, ""))
                .filter(file -> !file.isEmpty())
                .findFirst()
                .orElse("the program's jar");
        return RELEASED_JAR.matcher(jar).matches()
                ? "upgrade it to the release that has " + jar
                : "restart it with " + jar + " in QUORATE_PLUGINS";
    }
}
