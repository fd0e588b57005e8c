package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Letters beyond ASCII in a process without a locale, as cron and containers start it. */
@Timeout(900)
@Tag("slow")
class LocaleIT {

    private static final String SCRIPT = """
            set -eu
            mkdir -p 'ø x/bin'
            ln -s "$CHECKOUT/cli/target/quorate/lib" 'ø x/lib'
            ln -s "$CHECKOUT/packaging/distribution/src/jvm" 'ø x/jvm'
            cp "$CHECKOUT/packaging/distribution/src/bin/quorate" 'ø x/bin/quorate'
            quorate() { "$CHECKOUT/quorate" "$@"; }
            trap 'quorate down --dir "данные 1" >&2' EXIT
            quorate up --dir 'данные 1' --nodes 1 --wait 150 \\
                --client-port 0 --peer-port 0 --http-port 0 >&2
            kv() { quorate kv --dir 'данные 1' --timeout 60 "$@"; }
            kv put ключ 1 >&2
            kv put слон "$(printf '\\377\\303')" >&2
            'ø x/bin/quorate' kv --dir 'данные 1' --timeout 60 get ключ
            LC_ALL=C.UTF-8 kv get слон | od -An -tx1
            """;

    @TempDir
    Path directory = Path.of("");

    @Test
    void nothingThatIsTypedIsChanged() throws IOException, InterruptedException {
        Path script = Files.writeString(directory.resolve("script"), SCRIPT);
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        ProcessBuilder builder = new ProcessBuilder("bash", script.toString())
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().put("LC_ALL", "C");
        builder.environment().put("CHECKOUT", Quorate.root().toString());
        Quorate.prepare(builder.environment());
        Process process = builder.start();
        assertThat(process.waitFor(280, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(err, UTF_8)).isZero();
        assertThat(Files.readString(out, UTF_8)).isEqualTo("1\n ff c3\n");
    }
}
