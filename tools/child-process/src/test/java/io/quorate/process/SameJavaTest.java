package io.quorate.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SameJavaTest {

    @Test
    void runsTheClassWithTheSameClassPathBehindItsOwnOptions() {
        List<String> command = SameJava.command(SameJavaTest.class, "-Xmx64m");

        int end = command.size();
        assertThat(command.get(0)).startsWith(System.getProperty("java.home"));
        assertThat(command.subList(end - 4, end))
                .containsExactly("-Xmx64m", "-cp", System.getProperty("java.class.path"), SameJavaTest.class.getName());
    }

    @Test
    void leavesOutOnlyWhatTwoProcessesCannotHave() {
        assertThat(List.of(
                        "-Xmx1g",
                        "-Djava.io.tmpdir=/x",
                        "-ea",
                        "-Xlog:gc",
                        "-Xlog:gc:file=/x/%p.log",
                        "--add-opens=java.base/java.nio=ALL-UNNAMED",
                        "-javaagent:/x/trace.jar"))
                .allMatch(SameJava::isInherited);
        assertThat(List.of(
                        "-Xlog:gc:file=/x/gc.log",
                        "-XX:StartFlightRecording=filename=/x",
                        "-Dcom.sun.management.jmxremote.port=9010",
                        "-agentlib:jdwp=address=5005",
                        "-javaagent:/x/metrics.jar=9404:/x/config"))
                .noneMatch(SameJava::isInherited);
    }
}
