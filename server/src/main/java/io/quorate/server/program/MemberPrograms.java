package io.quorate.server.program;

import io.quorate.api.NodeId;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.ProgramUse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The programs that the members have told of. Thread-safe.
 *
 * <p>The last word of a member counts. For a member that this node has not heard, the state's
 * record of earlier calls counts, so programs go on while a minority is down.
 */
final class MemberPrograms {

    private final Supplier<Map<String, ProgramUse>> used;
    private final Map<NodeId, ProgramList> told = new ConcurrentHashMap<>();

    MemberPrograms(Supplier<Map<String, ProgramUse>> used) {
        this.used = used;
    }

    void told(NodeId member, ProgramList programs) {
        told.put(member, programs);
    }

    /** The last word of a member no longer counts. */
    void forget(NodeId member) {
        told.remove(member);
    }

    boolean runsOldBuild(NodeId member) {
        return ProgramList.OLD_BUILD.equals(told.get(member));
    }

    /** The programs that were called, without those whose jars were removed from all nodes. */
    List<ProgramId> inUse() {
        Set<String> present = names();
        return used.get().values().stream()
                .map(ProgramUse::program)
                .filter(program -> present.contains(program.name()))
                .sorted(Comparator.comparing(ProgramId::name))
                .toList();
    }

    boolean hasHeard(List<NodeId> members) {
        return told.keySet().containsAll(members);
    }

    boolean allHave(ProgramId program, List<NodeId> members) {
        return members.stream().allMatch(member -> has(member, program));
    }

    private boolean has(NodeId member, ProgramId program) {
        ProgramList list = told.get(member);
        if (list != null) {
            return list.has(program);
        }
        return used.get().values().stream()
                .filter(use -> use.program().equals(program) || program.equals(TimeToLive.ID))
                .anyMatch(use -> use.members().contains(member));
    }

    /** The newest version of a program that all members have, unless a newer one is in use. */
    Optional<ProgramId> common(String name, List<NodeId> members) {
        return versions(name).stream().filter(id -> allHave(id, members)).findFirst();
    }

    /** The versions that any node has and that may still run, the newest first. */
    private TreeSet<ProgramId> versions(String name) {
        TreeSet<ProgramId> versions = new TreeSet<>(Comparator.comparingInt(id -> -id.version()));
        told.values().stream()
                .flatMap(ProgramList::callable)
                .filter(id -> id.name().equals(name))
                .forEach(versions::add);
        ProgramUse last = used.get().get(name);
        if (last != null) {
            versions.add(last.program());
            versions.tailSet(last.program(), false).clear();
        }
        return versions;
    }

    /** Why there is no {@link #common} version, with the way out. */
    String problem(String name, List<NodeId> members) {
        TreeSet<ProgramId> versions = versions(name);
        if (versions.isEmpty()) {
            return "there is no program '"
                    + name
                    + "', only "
                    + String.join(", ", names())
                    + "; start every node with its jar in QUORATE_PLUGINS";
        }
        ProgramId newest = versions.first();
        return members.stream()
                .filter(member -> !has(member, newest))
                .map(member -> problem(member, Optional.ofNullable(told.get(member)), newest))
                .findFirst()
                .orElse("the members' programs have just changed; call again");
    }

    private Set<String> names() {
        return told.values().stream()
                .flatMap(ProgramList::callable)
                .map(ProgramId::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Why a member with this list cannot run a program, with the way out. */
    String problem(NodeId member, Optional<ProgramList> list, ProgramId program) {
        if (list.isEmpty()) {
            return "node "
                    + member
                    + " has not told that it has "
                    + program
                    + ": start it, upgrade it, or remove it from the cluster";
        }
        return "node "
                + member
                + " lacks "
                + program
                + ": "
                + (list.get().equals(ProgramList.OLD_BUILD)
                        ? "upgrade it, since its build runs no programs"
                        : cure(program));
    }

    /** How a node gets a program. */
    String cure(ProgramId program) {
        String jar =
                told.values().stream()
                        .map(list -> list.jars().getOrDefault(program, ""))
                        .filter(file -> !file.isEmpty())
                        .findFirst()
                        .orElse("the program's jar");
        return "restart it with " + jar + " in QUORATE_PLUGINS";
    }
}
