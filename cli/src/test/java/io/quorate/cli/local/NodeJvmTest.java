package io.quorate.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class NodeJvmTest {

    private static final String SERVING = " -Xms48m @node.args";
    private static final String ARCHIVE = "-XX:SharedArchiveFile=my lib/classes.jsa";

    /** The user has chosen the same compiler as the script has for the command. */
    private static List<String> inherited(String cache) {
        return List.of(
                "java",
                "-Dquorate.own=begin",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dquorate.own=end",
                ARCHIVE,
                "-XX:TieredStopAtLevel=1",
                "-Dquorate.serving.folder=my jvm",
                "-Dquorate.serving=" + SERVING,
                "-Dquorate.serving.cache=" + cache,
                "Main");
    }

    private static List<String> adapted(String cache) {
        Properties script = new Properties();
        script.setProperty("quorate.serving.folder", "my jvm");
        script.setProperty("quorate.serving", SERVING);
        script.setProperty("quorate.serving.cache", cache);
        return NodeJvm.adapt(inherited(cache), script);
    }

    @Test
    void optionsOfNodesReplaceThoseOfTheCommandButNotTheUsers() {
        assertThat(adapted(""))
                .containsExactly("java", "-Xms48m", "@my jvm/node.args", ARCHIVE, "-XX:TieredStopAtLevel=1", "Main");
    }

    @Test
    void cacheReplacesTheClassArchive() {
        assertThat(adapted("my lib/cache"))
                .contains("-XX:AOTCache=my lib/cache")
                .doesNotContain(ARCHIVE);
    }

    @Test
    void withoutTheScriptNodesInheritAllOptions() {
        List<String> inherited = List.of("java", "-XX:+UseSerialGC", ARCHIVE, "Main");
        assertThat(NodeJvm.adapt(inherited, new Properties())).isEqualTo(inherited);
    }
}
