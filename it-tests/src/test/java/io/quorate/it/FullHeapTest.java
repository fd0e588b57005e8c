package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that fills the heap with small objects, which its state keeps, can still be undone. */
@Tag("slow")
@Timeout(120)
class FullHeapTest {

    static final class Endless extends TypedStateMachine<String, String> {

        private record Link(Link previous) {}

        private Link last;

        Endless() {
            super(Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(String command) {
            while (true) {
                last = new Link(last);
            }
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {
            last = null;
        }

        public static void main(String[] args) throws IOException {
            Endless state = new Endless();
            for (int position = 1; position <= 2; position++) {
                state.commandUndo().expect(true);
                try {
                    state.apply(List.of(new Decision(position, 1, Bytes.EMPTY)));
                } catch (OutOfMemoryError e) {
                    state.commandUndo().rollBack();
                    state.restore(0, InputStream.nullInputStream());
                    System.out.println("undone: " + state.commandUndo().blame().position());
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseG1GC", "-XX:+UseSerialGC"})
    void theCommandIsBlamedAndUndone(String collector) throws IOException {
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m",
                        collector,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Endless.class.getName())
                .redirectErrorStream(true)
                .start();
        try {
            assertThat(child.inputReader().lines().toList()).containsSubsequence("undone: 1", "undone: 2");
        } finally {
            child.destroyForcibly();
        }
    }
}
