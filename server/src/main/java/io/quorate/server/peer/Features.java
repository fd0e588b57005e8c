package io.quorate.server.peer;

import io.quorate.kv.ProgramId;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.BoundedCall;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.MergedCall;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.peer.v1.FeatureList;
import java.security.CodeSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The features of one node. A feature changes the result of applying a command, so it may be used only once every
 * member has it: a version of a program, the {@link LimitedCall}, the {@link MergedCall}, the {@link BoundedCall}, or
 * the {@link VersionedStore#UPGRADE}.
 *
 * @param jars for each feature, the name of the jar that provides it; empty if there is none
 */
public record Features(Map<ProgramId, String> jars) {

    /** The program that stores the users. */
    public static final String USERS_PROGRAM = "quorate-users";

    /** The program that stores the catalog of namespaces. */
    public static final String CATALOG_PROGRAM = "quorate-namespaces";

    /** The programs that only nodes call. */
    public static final Set<String> NODE_PROGRAMS = Set.of(USERS_PROGRAM, CATALOG_PROGRAM);

    /** The features of this node. */
    public static Features of(Programs programs, boolean agreesToUpgrade) {
        Map<ProgramId, String> jars = new LinkedHashMap<>();
        programs.all().forEach((id, program) -> jars.put(id, jarOf(program)));
        jars.put(BoundedCall.ID, "");
        if (agreesToUpgrade) {
            jars.put(VersionedStore.UPGRADE, "");
            jars.put(LimitedCall.ID, "");
            jars.put(MergedCall.ID, "");
        }
        return new Features(jars);
    }

    private static String jarOf(KvProgram program) {
        CodeSource source = program.getClass().getProtectionDomain().getCodeSource();
        String path = source == null || source.getLocation() == null
                ? ""
                : source.getLocation().getPath();
        return path.endsWith(".jar") ? path.substring(path.lastIndexOf('/') + 1) : "";
    }

    /**
     * The features in the status of a node.
     *
     * @throws io.quorate.kv.KvException if a name or version is invalid
     */
    public static Features of(StatusReply status) {
        Map<ProgramId, String> jars = new LinkedHashMap<>();
        status.getProgramsList()
                .forEach(each -> jars.put(new ProgramId(each.getName(), each.getVersion()), each.getJar()));
        return new Features(jars);
    }

    static Features of(FeatureList list) {
        Map<ProgramId, String> jars = new LinkedHashMap<>();
        list.getFeaturesList()
                .forEach(each -> jars.put(new ProgramId(each.getName(), each.getVersion()), each.getJar()));
        return new Features(jars);
    }

    /** Adds these features to a status reply. */
    public StatusReply.Builder addTo(StatusReply.Builder status) {
        jars.forEach((id, jar) -> status.addProgramsBuilder()
                .setName(id.name())
                .setVersion(id.version())
                .setJar(jar));
        return status;
    }

    FeatureList toMessage() {
        FeatureList.Builder list = FeatureList.newBuilder();
        jars.forEach((id, jar) -> list.addFeaturesBuilder()
                .setName(id.name())
                .setVersion(id.version())
                .setJar(jar));
        return list.build();
    }

    /** The programs that clients can call. */
    public Stream<ProgramId> programs() {
        return jars.keySet().stream().filter(id -> !Programs.isReserved(id.name()));
    }

    public boolean has(ProgramId feature) {
        return jars.containsKey(feature);
    }
}
