package io.quorate.kv.program;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Providers;
import io.quorate.kv.KvException;
import io.quorate.kv.ProgramId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;

/** The programs of a node, by name and version. {@link TimeToLive} is always among them. */
public final class Programs {

    /**
     * The reserved program name that nodes announce to each other to show which format of the state they support. No
     * real program may have this name.
     */
    public static final String RESERVED_NAME = "state-format";

    /**
     * The reserved program name that nodes announce to each other to show that they can limit the {@link Work} of
     * calls. No real program may have this name.
     */
    public static final String LIMITED_CALL = "limited-call";

    /**
     * The reserved program name that nodes announce to each other to show that they can apply merged calls of a
     * {@link BatchProgram}.
     */
    public static final String MERGED_CALL = "merged-batch-call";

    /**
     * The reserved program name that nodes announce to each other to show that they can bound what a call adds to the
     * state.
     */
    public static final String BOUNDED_CALL = "bounded-batch-call";

    private final Map<ProgramId, KvProgram> programs = new LinkedHashMap<>();
    private final Map<String, Integer> newestVersions = new HashMap<>();

    private Programs(Iterable<? extends KvProgram> found) {
        add(new TimeToLive());
        for (KvProgram program : found) {
            add(program);
            program.earlierVersions().forEach(this::add);
        }
    }

    /**
     * Creates a set of the given programs.
     *
     * @throws IllegalArgumentException if a name or version is invalid, or two programs have the same name and version
     */
    public static Programs of(KvProgram... programs) {
        return new Programs(List.of(programs));
    }

    /**
     * The programs on the class path or module path.
     *
     * @throws io.quorate.api.ConsensusException if one cannot be loaded, or is refused as by {@link #of}; the message
     *     names the class
     */
    public static Programs onClassPath() {
        try {
            return new Programs(Providers.services(KvProgram.class).toList());
        } catch (ServiceConfigurationError | LinkageError | IllegalArgumentException e) {
            throw new ConsensusException(
                    new ConsensusError.Invalid("a program cannot be loaded: " + e.getMessage()), e);
        }
    }

    private void add(KvProgram program) {
        String type = program.getClass().getName();
        ProgramId id;
        try {
            id = new ProgramId(program.name(), program.version());
        } catch (KvException e) {
            throw new IllegalArgumentException(type + ": " + e.getMessage(), e);
        }
        if (isReserved(id.name())) {
            throw new IllegalArgumentException(type + ": the name '" + id.name() + "' is reserved; choose another");
        }
        newestVersions.merge(id.name(), id.version(), Math::max);
        KvProgram other = programs.putIfAbsent(id, program);
        if (other != null) {
            throw new IllegalArgumentException(
                    other.getClass().getName() + " and " + type + " are both " + id + "; remove one of them");
        }
    }

    /** Whether a name stands for a feature of the nodes, and not for a program that clients call. */
    public static boolean isReserved(String name) {
        return name.equals(RESERVED_NAME)
                || name.equals(LIMITED_CALL)
                || name.equals(MERGED_CALL)
                || name.equals(BOUNDED_CALL);
    }

    /** All versions of all programs. */
    public Map<ProgramId, KvProgram> all() {
        return Collections.unmodifiableMap(programs);
    }

    /** Whether there is a program of this name, in any version. */
    public boolean has(String name) {
        return programs.keySet().stream().anyMatch(id -> id.name().equals(name));
    }

    /** Whether this is the newest version of the program that this node has. */
    public boolean isNewest(ProgramId program) {
        return newestVersions.getOrDefault(program.name(), 0) == program.version();
    }

    /** The versions of one program, the newest first. */
    public List<ProgramId> named(String name) {
        return programs.keySet().stream()
                .filter(id -> id.name().equals(name))
                .sorted(Comparator.comparingInt(ProgramId::version).reversed())
                .toList();
    }
}
