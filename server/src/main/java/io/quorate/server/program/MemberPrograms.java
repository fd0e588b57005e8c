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

/**
 * Decides which version of a program the members can run. Thread-safe.
 *
 * <p>A member has the programs that it last reported. If it has not reported, it is assumed to have
 * a program if, according to the replicated state, it was a member during an earlier call of that
 * program. So programs can still be called while a minority is down.
 */
public final class MemberPrograms {
    /** The jars whose programs come with a release, and cannot be added to an older one. */
    private static final Pattern RELEASED_JAR =
            Pattern.compile("(server|kv-(resp|etcd|storage-api))-\\d.*\\.jar");

    private final PeerDirectory peers;
    private final Programs own;
    private final Supplier<Map<String, ProgramUse>> used;

    public MemberPrograms(PeerDirectory peers, VersionedStore store) {
        this(peers, store.programs().available(), store.programs()::used);
    }

    MemberPrograms(PeerDirectory peers, Programs own, Supplier<Map<String, ProgramUse>> used) {
        this.own = own;
        this.peers = peers;
        this.used = used;
    }

    static List<NodeId> idsOf(EngineStatus status) {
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
        return members.stream().allMatch(member -> peers.features(member).isPresent());
    }

    /**
     * Whether calls may be proposed as a {@link LimitedCall}, which caps their steps and changes.
     * The first such call requires all members to be running, since a member that is down may
     * restart with an older build, which cannot apply the call.
     */
    boolean mayLimitCalls(List<NodeId> members) {
        return mayUse(LimitedCall.ID, members);
    }

    /** As {@link #mayLimitCalls}, for a {@link MergedCall}. */
    public boolean mayMergeCalls(List<NodeId> members) {
        return mayUse(MergedCall.ID, members);
    }

    private boolean mayUse(ProgramId feature, List<NodeId> members) {
        return allHave(feature, members)
                && (used.get().containsKey(feature.name()) || peers.allSupport(feature, members));
    }

    /**
     * The arguments of a call, with limits that every member can afford if the program takes
     * limits.
     */
    List<Bytes> arguments(
            ProgramId program, ProgramCall call, CallLimits ofLeader, List<NodeId> members) {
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
     * The newest version of a program that all members have; empty if there is none, or if a newer
     * version has already been called.
     */
    Optional<ProgramId> common(String name, List<NodeId> members) {
        ProgramUse last = used.get().get(name);
        // Usually this node has no version newer than the last one called, so no search is needed.
        if (last != null && own.isNewest(last.program()) && allHave(last.program(), members)) {
            return Optional.of(last.program());
        }
        return versions(name).stream()
                .filter(id -> allHave(id, members) && mayRun(id, members))
                .findFirst();
    }

    /**
     * Whether a program version may be called. A version that makes a downgrade impossible is not
     * called for the first time while any member sets {@code kv.allow_downgrade}. A member with
     * that setting does not announce the {@link LimitedCall} feature, so {@link #mayLimitCalls}
     * serves as the test.
     */
    private boolean mayRun(ProgramId version, List<NodeId> members) {
        KvProgram program = own.all().get(version);
        ProgramUse last = used.get().get(version.name());
        return program == null
                || !program.preventsDowngrade()
                || (last != null && last.program().equals(version))
                || mayLimitCalls(members);
    }

    /**
     * The versions of program {@code name} that at least one node has, plus the version that its
     * latest call used, newest first. Versions older than that one are left out.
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
     * Explains why there is no version of program {@code name} that all {@code members} can run
     * (see {@link #common}), and what to do about it.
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
        return members.stream()
                .filter(member -> !has(member, newest))
                .map(member -> problem(member, peers.features(member), newest))
                .findFirst()
                .orElse(
                        "the first call of "
                                + newest
                                + " needs every member to be up, upgraded, and started without kv.allow_downgrade");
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
        String jar =
                peers.allFeatures().stream()
                        .map(each -> each.jars().getOrDefault(program, ""))
                        .filter(file -> !file.isEmpty())
                        .findFirst()
                        .orElse("the program's jar");
        return RELEASED_JAR.matcher(jar).matches()
                ? "upgrade it to the release that has " + jar
                : "restart it with " + jar + " in QUORATE_PLUGINS";
    }
}
