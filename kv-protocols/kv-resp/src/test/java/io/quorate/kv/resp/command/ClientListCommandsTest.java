package io.quorate.kv.resp.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.TestFrontEnd;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientListCommandsTest {
    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final TestFrontEnd.Peer admin = frontEnd.connect();
    private final TestFrontEnd.Peer worker = frontEnd.connect();
    private final TestFrontEnd.Peer listener = frontEnd.connect();

    @BeforeEach
    void nameTheClients() {
        admin.ask("client setname admin");
        worker.ask("client setname worker");
        listener.ask("client setname listener", "subscribe news");
    }

    @ParameterizedTest
    @CsvSource({
        "id 2, admin listener",
        "id 1, admin worker listener",
        "type pubsub, admin worker",
        "type normal, admin listener",
        "type normal id 3, admin worker listener",
        "type replica, admin worker listener",
        "type normal skipme no, listener"
    })
    void killClosesTheClientsThatMatchAllFilters(String filters, String survivors) {
        int killed = 3 - survivors.split(" ", -1).length;

        assertThat(admin.ask("client kill " + filters)).isEqualTo(":" + killed);
        assertThat(names(frontEnd.connect().ask("client list"))).isEqualTo(sorted(survivors));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"id 2 type nobody", "id 2 skipme maybe", "id 2 colour red", "id two", "id 2 type", "nowhere:1"})
    void aKillWithABadFilterClosesNobody(String filters) {
        assertThat(admin.ask("client kill " + filters)).startsWith("-ERR");
        assertThat(names(admin.ask("client list"))).isEqualTo(sorted("admin worker listener"));
    }

    @Test
    void aNameCannotForgeAFieldOrALineOfTheList() {
        for (String name : List.of("\"a flags=x\"", "\"a\\nid=9\"", "x".repeat(1_025))) {
            assertThat(worker.ask("client setname " + name)).startsWith("-ERR");
            assertThat(worker.ask("client setinfo lib-name " + name)).startsWith("-ERR");
        }
        assertThat(names(admin.ask("client list id 2 3 99"))).isEqualTo(sorted("worker listener"));
    }

    @Test
    void commandsWhoseRepliesAreOffStillRunInOrder() {
        assertThat(worker.ask("client reply skip", "rpush k a", "rpush k b")).isEqualTo(":2");
        assertThat(worker.ask("client reply off", "rpush k c", "hget k f", "client reply on", "lrange k 0 -1"))
                .isEqualTo("+OK *3 $1 a $1 b $1 c");
    }

    private static List<String> names(String list) {
        return Stream.of(list.split(" ", -1))
                .filter(field -> field.matches("name=.+"))
                .map(field -> field.substring("name=".length()))
                .sorted()
                .toList();
    }

    private static List<String> sorted(String names) {
        return Stream.of(names.split(" ", -1)).sorted().toList();
    }
}
