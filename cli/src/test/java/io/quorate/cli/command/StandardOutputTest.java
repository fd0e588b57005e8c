package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class StandardOutputTest {

    @TempDir
    Path directory = Path.of("");

    @Test
    void bytesArriveAsTheyAre() throws IOException {
        Path file = directory.resolve("out");
        byte[] bytes = {'a', (byte) 0xFF, 0, (byte) 0xC3};
        try (StandardOutput out = StandardOutput.to(new FileOutputStream(file.toFile()))) {
            out.print(ByteText.of(bytes));
            assertThat(out.hasReader()).isTrue();
            assertThat(out.failure()).isEmpty();
        }
        assertThat(Files.readAllBytes(file)).isEqualTo(bytes);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void fullDiskIsNoticed() throws IOException {
        try (StandardOutput out = StandardOutput.to(new FileOutputStream("/dev/full"))) {
            out.println("lost");
            assertThat(out.failure()).isPresent();
            assertThat(out.checkError()).isTrue();
            assertThat(out.wasClosedByReader()).isFalse();
            assertThat(out.hasReader()).isTrue();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void endOfTheReaderIsNoticedBeforeTheNextLine() throws IOException, InterruptedException {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process reader = new ProcessBuilder("head", "-1", pipe.toString()).start();
        try (StandardOutput out = StandardOutput.to(new FileOutputStream(pipe.toFile()))) {
            assertThat(out.hasReader()).isTrue();
            out.println("first");
            assertThat(reader.waitFor()).isZero();
            assertThat(out.hasReader()).isFalse();
            assertThat(out.failure()).isEmpty();
            out.println("second");
            assertThat(out.wasClosedByReader()).isTrue();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void readerMayLeaveBeforeTheFirstLine() throws IOException, InterruptedException {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process reader = new ProcessBuilder("sh", "-c", ": <\"$0\"", pipe.toString()).start();
        try (StandardOutput out = StandardOutput.to(new FileOutputStream(pipe.toFile()))) {
            assertThat(reader.waitFor()).isZero();
            out.println("first");
            assertThat(out.wasClosedByReader()).isTrue();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void readerMayLeaveWithinALongText() throws IOException, InterruptedException {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Process reader = new ProcessBuilder("head", "-c1", pipe.toString()).start();
        try (StandardOutput out = StandardOutput.to(new FileOutputStream(pipe.toFile()))) {
            out.println("x".repeat(1 << 20));
            assertThat(reader.waitFor()).isZero();
            assertThat(out.failure()).isPresent();
            assertThat(out.wasClosedByReader()).isTrue();
        }
    }
}
