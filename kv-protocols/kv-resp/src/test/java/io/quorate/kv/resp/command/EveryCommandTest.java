package io.quorate.kv.resp.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.TestFrontEnd.Peer;
import io.quorate.kv.resp.WithUsers;
import io.quorate.kv.resp.acl.Categories;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tries every command and subcommand as a user who lacks a right: alone, in a transaction and in a script. The requests
 * come from the syntax in the table of commands, so a new command is tried too.
 */
class EveryCommandTest extends WithUsers {

    private static final String KEY = "<key>";
    private static final List<String> FOREIGN =
            List.of("other:string", "other:list", "other:set", "other:zset", "other:hash", "other:stream");

    private @Nullable Peer idle;

    @BeforeEach
    void storeSecrets() {
        storeValues();
        admin.ask(
                "config set slowlog-log-slower-than 0",
                "get other:string",
                "client setname secret",
                "script load 'return 1'");
        setUser("listener", "on ~* &* +@all");
        logIn("listener").ask("ssubscribe secret", "subscribe secret", "psubscribe secret*");
    }

    private void storeValues() {
        admin.ask(
                "set other:string secret",
                "rpush other:list secret",
                "sadd other:set secret",
                "zadd other:zset 0 secret",
                "hset other:hash 0 secret",
                "xadd other:stream 1 secret secret",
                "xgroup create other:stream 0 0",
                "xreadgroup group 0 secret streams other:stream >");
    }

    private String state() {
        List<String> requests = new ArrayList<>(List.of(
                "keys other:*", "acl list", "config get *", "script exists e0e1f9fabfc9d4800c877a703b823ac0578ff8db"));
        FOREIGN.forEach(key -> requests.addAll(List.of("dump " + key, "pexpiretime " + key)));
        return admin.ask(requests.toArray(String[]::new));
    }

    /** The request with its required arguments, and one for each further choice or option. */
    private static Set<String> forms(String command) {
        List<Argument> arguments = Argument.parse(CommandDoc.ALL.get(command).syntax());
        Set<String> forms = new LinkedHashSet<>();
        forms.add(command.replace('|', ' ') + words(arguments, null));
        arguments.stream()
                .flatMap(EveryCommandTest::andParts)
                .forEach(chosen -> forms.add(command.replace('|', ' ') + words(arguments, chosen)));
        return forms;
    }

    private static Stream<Argument> andParts(Argument argument) {
        return Stream.concat(Stream.of(argument), argument.parts().stream().flatMap(EveryCommandTest::andParts));
    }

    private static String words(List<Argument> arguments, @Nullable Argument chosen) {
        StringBuilder text = new StringBuilder();
        for (Argument each : arguments) {
            boolean isCountedKey = each.type().equals("key") && each.flags().contains("multiple");
            if (each.flags().contains("optional")
                    && !isCountedKey
                    && andParts(each).noneMatch(part -> part.equals(chosen))) {
                continue;
            }
            text.append(each.token().isEmpty() ? "" : " " + each.token());
            text.append(
                    switch (each.type()) {
                        case "key" -> " " + KEY;
                        case "pure-token" -> "";
                        case "block" -> words(each.parts(), chosen);
                        case "oneof" ->
                            words(
                                    List.of(each.parts().stream()
                                            .filter(part -> andParts(part).anyMatch(inner -> inner.equals(chosen)))
                                            .findFirst()
                                            .orElse(each.parts().get(0))),
                                    chosen);
                        default ->
                            each.name().equals("numkeys") ? " 1" : each.name().equals("pattern") ? " *" : " 0";
                    });
        }
        return text.toString();
    }

    /** A form with each foreign key in each place, and the user's own key in the other places. */
    private static List<String> withForeignKeys(String form, List<String> keys) {
        List<String> requests = new ArrayList<>();
        for (int at = form.indexOf(KEY); at >= 0; at = form.indexOf(KEY, at + 1)) {
            for (String key : keys) {
                requests.add((form.substring(0, at) + key + form.substring(at + KEY.length())).replace(KEY, "app:k"));
            }
        }
        return requests;
    }

    private List<String> replies(String user, String request) {
        List<String> replies = new ArrayList<>();
        for (List<String> way : List.of(
                List.of(request),
                List.of("multi", request, "exec"),
                List.of(inScript(request)),
                List.of(inScript(request).replaceFirst("eval", "eval_ro")))) {
            replies.add(ask(user, way));
        }
        return replies;
    }

    private String ask(String user, List<String> requests) {
        Peer peer = idle != null ? idle : logIn(user);
        String replies = peer.ask(requests.toArray(String[]::new));
        // A connection that a data command has not left waiting is as good as a new one.
        boolean isReusable = !replies.isEmpty()
                && requests.stream()
                        .anyMatch(request -> request.startsWith("eval")
                                || (request.contains("other:") && !request.startsWith("watch")));
        idle = isReusable ? peer : null;
        if (idle == null) {
            peer.close();
        }
        return replies;
    }

    private void forEachForm(Consumer<String> attempt) {
        String before = state();
        assertThat(Commands.TABLE.names()).hasSizeGreaterThan(270);
        for (String command : Commands.TABLE.names()) {
            forms(command).forEach(attempt);
            assertThat(state()).as(command).isEqualTo(before);
        }
    }

    private void expectRefusal(String user, String request) {
        List<String> replies = replies(user, request);
        assertThat(replies.get(0)).as(request).startsWith("-NOPERM");
        assertThat(replies.get(1))
                .as(request)
                .containsPattern("(QUEUED -NOPERM|NOPERM.* -EXECABORT|WATCH inside MULTI)");
        assertThat(replies.subList(2, 4))
                .as(request)
                .allMatch(reply -> reply.matches("-(NOPERM|ERR .*(not allowed|Unknown Redis command)).*"));
    }

    private void expectNoLeak(String user, String request) {
        // The slow log repeats the keys that the user itself has sent.
        boolean mayEcho = request.startsWith("slowlog");
        assertThat(replies(user, request))
                .as(request)
                .noneMatch(reply -> reply.contains("secret") || (!mayEcho && reply.contains("other:")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"~app:* &app:* +@all", "+@all", "~* +@all db=1"})
    void aUserWithoutTheRightToAKeyNeitherSeesNorChangesIt(String rules) {
        setUser("u", "on " + rules);
        forEachForm(form -> {
            if (form.contains(KEY)) {
                withForeignKeys(form, FOREIGN.subList(0, 1)).forEach(request -> expectRefusal("u", request));
            } else {
                expectNoLeak("u", form);
            }
        });
    }

    @Test
    void aReaderChangesNothing() {
        setUser("u", "on %R~other:* ~app:* +@all");
        // With so many grants, each request carries only an excerpt of the permit.
        setUser("u", IntStream.range(0, 20).mapToObj(i -> "~many:" + i).collect(Collectors.joining(" ")));
        forEachForm(form -> {
            for (String request : form.contains(KEY) ? withForeignKeys(form, FOREIGN) : List.of(form)) {
                // The check of the request must foresee what the guard of the keys would
                // stop.
                List<String> replies = request.contains("other:") && !request.contains(FOREIGN.get(0))
                        ? List.of(ask("u", List.of(request)))
                        : replies("u", request);
                assertThat(replies).as(request).noneMatch(reply -> reply.contains("has reached a key"));
            }
        });
    }

    @Test
    void aWriterSeesNoValue() {
        setUser("u", "on %W~other:* ~app:* +@all");
        admin.ask("config set slowlog-log-slower-than -1");
        for (String command : Commands.TABLE.names()) {
            forms(command).stream()
                    .flatMap(form -> withForeignKeys(form, FOREIGN).stream())
                    .forEach(request -> {
                        String reply = ask("u", List.of(request));
                        if (!reply.startsWith("-")) {
                            assertThat(reply + admin.ask("dump app:k"))
                                    .as(request)
                                    .doesNotContain("secret");
                            admin.ask("del app:k " + String.join(" ", FOREIGN));
                            storeValues();
                        }
                    });
        }
    }

    @Test
    void everyCommandIsInACategory() {
        assertThat(Commands.TABLE.names())
                .allMatch(command -> !Categories.of(command).isEmpty());
    }
}
