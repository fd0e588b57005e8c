package io.quorate.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShellWordTest {

    @Test
    void onlyWhatAShellWouldSplitOrReplaceIsQuoted() {
        assertThat(ShellWord.of("/tmp/ø-1/c.toml")).isEqualTo("/tmp/ø-1/c.toml");
        assertThat(ShellWord.of("my folder")).isEqualTo("'my folder'");
        assertThat(ShellWord.of("it's $HOME")).isEqualTo("'it'\\''s $HOME'");
        assertThat(ShellWord.of("")).isEqualTo("''");
    }
}
