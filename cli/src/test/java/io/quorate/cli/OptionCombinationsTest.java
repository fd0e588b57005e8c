package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Options that another option makes void. No cluster runs, so some commands then fail. */
class OptionCombinationsTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    down --dir DIR --kill --wait 5 | warning: --wait has no effect with --kill
                    down --dir DIR --node= | quorate: --node has no number
                    init DIR/new --spare 2 | warning: --spare has no effect without --tls
                    cluster restore DIR/none --config FILE --dir DIR | warning: --dir has no effect on 'restore'
                    config check FILE --protocol thrift | warning: --protocol thrift has no effect
                    config check FILE --config DIR/other | quorate: both
                    config check FILE --set log.level=warn --set log.level=info | warning: --set log.level is given twice
                    config check FILE --convert --json | warning: --json has no effect with --convert
                    config keys nosuch | quorate: no key starts with 'nosuch'
                    wal inspect DIR --records=-1 | quorate: --records -1 is negative
                    demo --ops 0 --kill-leader --engine none | warning: --kill-leader has no effect with --ops 0
                    demo --engine raft --set consensus.engine=none | warning: --engine has no effect with --set
                    """)
    void isReported(String line, String message) throws IOException {
        Path file = Files.writeString(directory.resolve("quorate.toml"), "[deployment]\nmode = \"standalone\"\n");
        String[] words = line.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            words[i] = words[i].replace("FILE", file.toString()).replace("DIR", directory.toString());
        }
        assertThat(Cli.run(words).err()).contains(message);
    }
}
