package io.quorate.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class NodeJvmTest {

    private static final String OWN = " -XX:TieredStopAtLevel=1  -XX:+UseSerialGC";
    private static final String SERVING = "-XX:+UseG1GC -Xms48m";
    private static final String ARCHIVE = "-XX:SharedArchiveFile=my lib/classes.jsa";

    /** The user has chosen the same compiler as the script has for the command. */
    private static List<String> inherited(String cache) {
        return List.of(
                "java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                ARCHIVE,
                "-XX:TieredStopAtLevel=1",
                "-Dquorate.own=" + OWN,
                "-Dquorate.serving=" + SERVING,
                "-Dquorate.serving.cache=" + cache,
                "Main");
    }

    private static List<String> adapted(String cache) {
        Properties script = new Properties();
        script.setProperty("quorate.own", OWN);
        script.setProperty("quorate.serving", SERVING);
        script.setProperty("quorate.serving.cache", cache);
        return NodeJvm.adapt(inherited(cache), script);
    }

    @Test
    void optionsOfNodesReplaceThoseOfTheCommandButNotTheUsers() {
        assertThat(adapted(""))
                .containsExactly(
                        "java",
                        "-XX:+UseG1GC",
                        "-Xms48m",
                        ARCHIVE,
                        "-XX:TieredStopAtLevel=1",
                        "Main");
    }

    @Test
    void cacheReplacesTheClassArchive() {
        assertThat(adapted("my lib/cache"))
                .contains("-XX:AOTCache=my lib/cache")
                .doesNotContain(ARCHIVE);
    }

    @Test
    void withoutTheScriptNodesInheritAllOptions() {
        assertThat(NodeJvm.adapt(inherited(""), new Properties())).isEqualTo(inherited(""));
    }
}
