package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The guide's state machine in Kotlin, built outside the tree. */
@Timeout(900)
@Tag("slow")
class KotlinIT {

    @TempDir
    Path directory;

    @Test
    void aKotlinExceptionRejectsItsCommandAlsoInAReplay() throws Exception {
        Path project = directory.resolve("kotlin");
        OutsideProjects.copy("kotlin", project);
        List<String> maven = OutsideProjects.maven(directory);
        maven.addAll(List.of("compile", "dependency:copy-dependencies", "-DincludeScope=runtime"));
        OutsideProjects.run(project, "", maven);
        String address = "localhost:" + UnusedPorts.find(1).get(0);

        assertThat(book(project, address, "100\n-500\n1\n"))
                .contains("\nrejected: the balance is only 100\n", "\ncredit: 101\n");
        assertThat(book(project, address, "-101\n")).contains("\ncredit: none\n");
    }

    private static String book(Path project, String address, String amounts) throws IOException, InterruptedException {
        String classPath = "target/classes:target/dependency/*";
        return OutsideProjects.run(
                project,
                amounts,
                OutsideProjects.java("-cp", classPath, "com.example.account.MainKt", "data", address));
    }
}
