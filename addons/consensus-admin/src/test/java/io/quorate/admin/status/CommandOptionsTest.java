package io.quorate.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommandOptionsTest {

    private final CommandOptions options = new CommandOptions("./q", " --dir d", " --tls", "shop");

    @Test
    void eachCommandGetsTheOptionsThatItTakes() {
        assertThat(options.complete("quorate status")).isEqualTo("./q status --dir d --tls --namespace shop");
        assertThat(options.complete("quorate namespace list")).isEqualTo("./q namespace list --dir d --tls");
        assertThat(options.complete("quorate up")).isEqualTo("./q up --dir d");
        assertThat(options.complete("quorate tls renew --dir e")).isEqualTo("./q tls renew --dir e");
    }

    @Test
    void unknownCommandNeverFallsOnTheDefaultNamespace() {
        assertThat(options.complete("quorate upgrade")).endsWith(" --namespace shop");
    }

    @Test
    void commandsOfOtherProgramsStayAsTheyAre() {
        assertThat(options.complete("timedatectl")).isEqualTo("timedatectl");
        assertThat(options.complete("")).isEmpty();
    }

    @Test
    void nameOfANamespaceStaysOneWord() {
        assertThat(new CommandOptions("quorate", "", "", "a;b").complete("quorate status"))
                .isEqualTo("quorate status --namespace 'a;b'");
    }
}
