package io.quorate.server.program;

import io.quorate.kv.ProgramId;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import java.security.CodeSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The programs of one node, and the {@link VersionedStore#UPGRADE} if it agrees to that.
 *
 * @param jars the name of the file that each comes from; empty if that is no jar
 */
record ProgramList(Map<ProgramId, String> jars) {

    /** The list of a build without programs. Every other one has at least {@code ttl}. */
    static final ProgramList OLD_BUILD = new ProgramList(Map.of());

    static ProgramList of(Programs programs, boolean agreesToUpgrade) {
        Map<ProgramId, String> jars = new LinkedHashMap<>();
        programs.all().forEach((id, program) -> jars.put(id, jarOf(program)));
        if (agreesToUpgrade) {
            jars.put(VersionedStore.UPGRADE, "");
        }
        return new ProgramList(jars);
    }

    private static String jarOf(KvProgram program) {
        CodeSource source = program.getClass().getProtectionDomain().getCodeSource();
        String path =
                source == null || source.getLocation() == null
                        ? ""
                        : source.getLocation().getPath();
        return path.endsWith(".jar") ? path.substring(path.lastIndexOf('/') + 1) : "";
    }

    /**
     * The list in the status of a node.
     *
     * @throws io.quorate.kv.KvException if a name or version is invalid
     */
    static ProgramList of(StatusReply status) {
        Map<ProgramId, String> jars = new LinkedHashMap<>();
        status.getProgramsList()
                .forEach(
                        program ->
                                jars.put(
                                        new ProgramId(program.getName(), program.getVersion()),
                                        program.getJar()));
        return new ProgramList(jars);
    }

    StatusReply.Builder addTo(StatusReply.Builder status) {
        jars.forEach(
                (id, jar) ->
                        status.addProgramsBuilder()
                                .setName(id.name())
                                .setVersion(id.version())
                                .setJar(jar));
        return status;
    }

    /** The programs that clients can call. */
    Stream<ProgramId> callable() {
        return jars.keySet().stream().filter(id -> !id.equals(VersionedStore.UPGRADE));
    }

    boolean has(ProgramId program) {
        return jars.containsKey(program);
    }
}
