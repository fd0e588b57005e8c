package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The guide's state machine in Kotlin, and the codecs of Kotlin's classes, built outside the tree. */
@Timeout(900)
@Tag("slow")
class KotlinIT {

    private static final String CLASS_PATH = "target/classes:target/dependency/*";

    @TempDir
    Path directory;

    @Test
    void aKotlinExceptionRejectsItsCommandAlsoInAReplay() throws Exception {
        Path project = directory.resolve("kotlin");
        OutsideProjects.copy("kotlin", project);
        try (InputStream classes = KotlinIT.class.getResourceAsStream("/kotlin/Classes.kt")) {
            Files.copy(classes, project.resolve("src/main/kotlin/Classes.kt"));
        }
        List<String> maven = OutsideProjects.maven(directory);
        maven.addAll(List.of("compile", "dependency:copy-dependencies", "-DincludeScope=runtime"));
        OutsideProjects.run(project, "", maven);
        String address = "localhost:" + UnusedPorts.find(1).get(0);

        assertThat(book(project, address, "100\n-500\n1 interest\n"))
                .contains("\nrejected: the balance is only 100\n", "\ncredit: 101\n");
        assertThat(book(project, address, "-101\n"))
                .contains("[Book(amount=100, memo=null), Book(amount=1, memo=interest), ", "\ncredit: none\n");
        OutsideProjects.run(project, "", OutsideProjects.java("-cp", CLASS_PATH, "ClassesKt"));
    }

    private static String book(Path project, String address, String amounts) throws IOException, InterruptedException {
        return OutsideProjects.run(
                project,
                amounts,
                OutsideProjects.java("-cp", CLASS_PATH, "com.example.account.MainKt", "data", address));
    }
}
