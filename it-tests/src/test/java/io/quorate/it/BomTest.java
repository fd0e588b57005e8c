package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What {@code quorate-bom} publishes. */
class BomTest {

    @Test
    void itManagesEveryModuleThatAnotherMayDependOn() throws IOException {
        String module = "<groupId>io\\.quorate</groupId>\\s*<artifactId>([^<]+)<";
        List<String> modules = managed("pom.xml", module).stream()
                .filter(name -> !name.equals("test-support"))
                .toList();
        assertThat(modules).contains("consensus-api");
        assertThat(managed("packaging/bom/target/.flattened-pom.xml", module))
                .containsExactlyInAnyOrderElementsOf(modules);
    }

    /** Each further entry would replace the version that an application's framework has chosen. */
    @Test
    void itManagesNoLibraryButThose() throws IOException {
        List<String> libraries = managed(
                "packaging/bom/target/.flattened-pom.xml",
                "<groupId>(?!io\\.quorate<)[^<]+</groupId>\\s*<artifactId>([^<]+)<");
        assertThat(libraries)
                .containsExactlyInAnyOrder(
                        "protobuf-bom",
                        "grpc-bom",
                        "gson",
                        "error_prone_annotations",
                        "guava",
                        "jspecify",
                        "slf4j-api",
                        "slf4j-simple",
                        "assertj-core",
                        "junit-jupiter");
    }

    private static List<String> managed(String pom, String entry) throws IOException {
        String text = Files.readString(Quorate.root().resolve(pom));
        String entries =
                text.substring(text.indexOf("<dependencyManagement>"), text.indexOf("</dependencyManagement>"));
        return Pattern.compile(entry)
                .matcher(entries)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
