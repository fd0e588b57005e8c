package io.quorate.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.cli.Cli;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.KvClient;
import io.quorate.server.node.TestNodes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

class KvSubcommandTest extends StandaloneNode {

    @Test
    void standaloneNodeIsHealthyAndAnswers() {
        assertThat(kv("health").out()).startsWith("healthy, node 1 leads");
        assertThat(kv("health", "--json").json())
                .containsEntry("health", "healthy")
                .containsEntry("leader", 1.0);
        Cli ping = kv("ping");
        assertThat(ping.exit()).isZero();
        assertThat(ping.out()).startsWith("answered in ");
        assertThat(kv("ping", "--json").json()).containsKey("micros");
    }

    @Test
    void refusesFaultsThatTheConfigForbidsAndInvalidOnes() {
        Cli refused = kv("fault", "timeout", "--on", "commit");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("kv.fault_injection = true");
        Cli unknown = kv("fault", "flood");
        assertThat(unknown.exit()).isEqualTo(2);
        assertThat(unknown.err()).contains("'flood' is none of timeout, conflict, corruption, network");
        assertThat(kv("fault", "conflict", "--on", "get").exit()).isEqualTo(2);
        assertThat(kv("fault", "network", "--probability", "2").exit()).isEqualTo(2);
    }

    @Test
    void rangeIsDeletedAtOnce() {
        for (String key : List.of("a", "b", "bb", "c")) {
            kv("put", key, "1");
        }
        assertThat(kv("delete-range", "b", "c")).isEqualTo(new Cli(0, line("OK, version 5"), ""));
        assertThat(kv("list").out()).isEqualTo(line("a") + line("c"));
        assertThat(kv("delete-range", "b", "--json").json()).containsEntry("version", 6.0);
        assertThat(kv("list").out()).isEqualTo(line("a"));
        assertThat(kv("delete-range", "z", "a").exit()).isEqualTo(2);
    }

    @Test
    void moreKeysThanOneTransactionMayRemoveGoInParts() {
        try (KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
            for (int part = 0; part < 3; part++) {
                Mutation[] puts = new Mutation[5_000];
                for (int i = 0; i < puts.length; i++) {
                    Bytes key = Bytes.utf8("k" + part + "-" + i);
                    puts[i] = new Mutation.Put("default", key, Bytes.EMPTY);
                }
                client.commit(Transaction.blind(puts)).join();
            }
        }
        kv("put", "z", "stays");

        Cli refused = kv("delete-range", "k", "l");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("limit of 10000; --in-parts removes any number");

        assertThat(kv("delete-range", "k", "l", "--in-parts").out()).isEqualTo(line("OK, version 7"));
        assertThat(kv("list").out()).isEqualTo(line("z"));
    }

    @Test
    void watchShowsChangesOfAPrefixFromAVersionOn() {
        kv("put", "user-1", "a");
        kv("put", "other", "b");
        kv("delete", "user-1");
        assertThat(kv("watch", "user-", "--from", "1", "--limit", "2"))
                .isEqualTo(new Cli(0, line("1\tput\tuser-1\ta") + line("3\tdelete\tuser-1"), ""));
        assertThat(kv("watch", "--from", "2", "--limit", "1", "--json").json())
                .containsEntry("version", 2.0)
                .containsEntry("key", "other")
                .containsEntry("deleted", false)
                .containsEntry("value", "b");
        Cli none = kv("watch", "--limit", "0");
        assertThat(none.exit()).isEqualTo(2);
        assertThat(none.err()).contains("--limit 0 is less than 1");
        Cli refused = kv("watch", "--cf", "nosuch", "--from", "1");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("there is no column family 'nosuch'");
    }

    @Test
    void keyExistsFromPutToDelete() {
        Cli put = kv("put", "greeting", "hello wörld");
        assertThat(put).isEqualTo(new Cli(0, line("OK, version 1"), ""));
        assertThat(kv("get", "greeting")).isEqualTo(new Cli(0, line("hello wörld"), ""));
        assertThat(kv("delete", "greeting").exit()).isZero();
        Cli absent = kv("get", "greeting");
        assertThat(absent).isEqualTo(new Cli(1, "", line("quorate: there is no key 'greeting'")));
    }

    @Test
    void endpointsMayStandBehindTheSubcommand() {
        Cli put = Cli.run("kv", "put", "a", "1", "--endpoints", nodes.address(1), "--json");
        assertThat(put.exit()).as(put.err()).isZero();
        assertThat(put.json()).containsEntry("version", 1.0);
    }

    @Test
    void everyAnswerAsJsonIsOneObject() {
        assertThat(single(kv("--json", "put", "a\"\n", "1"))).containsOnlyKeys("version");
        assertThat(single(kv("get", "a\"\n", "--json")))
                .containsEntry("key", "a\"\n")
                .containsEntry("found", true)
                .containsEntry("value", "1");
        Cli absent = kv("get", "nosuch", "--json");
        assertThat(absent.exit()).isEqualTo(1);
        assertThat(single(absent)).containsEntry("found", false).containsEntry("value", null);
        assertThat(single(kv("range", "--json")))
                .containsEntry("hasMore", false)
                .containsEntry("entries", List.of(Map.of("key", "a\"\n", "value", "1")));
        assertThat(single(kv("list", "--json"))).containsEntry("entries", List.of(Map.of("key", "a\"\n")));
        assertThat(single(kv("list-cf", "--json"))).containsEntry("columnFamilies", List.of("default"));
        assertThat(single(kv("delete", "a\"\n", "--json"))).containsOnlyKeys("version");
    }

    private static Map<String, Object> single(Cli result) {
        assertThat(result.lines()).hasSize(1);
        return result.json();
    }

    @Test
    void listsAndRangesAreInOrderAndReportWhenThereIsMore() {
        for (String key : List.of("b", "a2", "a1", "c")) {
            kv("put", key, "v-" + key);
        }
        assertThat(kv("list").lines()).containsExactly("a1", "a2", "b", "c");
        assertThat(kv("list", "a").lines()).containsExactly("a1", "a2");
        assertThat(kv("range", "a2", "c").lines()).containsExactly("a2\tv-a2", "b\tv-b");
        Cli page = kv("range", "--reverse", "--limit", "1");
        assertThat(page.lines()).containsExactly("c\tv-c");
        assertThat(page.err()).contains("there is more");
        assertThat(page.exit()).isZero();
    }

    @Test
    void columnFamiliesAreMadeUsedAndDropped() {
        assertThat(kv("create-cf", "users").exit()).isZero();
        assertThat(kv("--cf", "users", "put", "k", "v").exit()).isZero();
        assertThat(kv("get", "k", "--cf", "users").lines()).containsExactly("v");
        assertThat(kv("get", "k").exit()).isEqualTo(1);
        assertThat(kv("list-cf").lines()).containsExactly("default", "users");
        Cli again = kv("create-cf", "users");
        assertThat(again.exit()).isEqualTo(1);
        assertThat(again.err()).isEqualTo(line("quorate: column family 'users' exists already"));
        assertThat(kv("drop-cf", "users").exit()).isZero();
        assertThat(kv("get", "k", "--cf", "users").err()).contains("no column family 'users'");
    }

    @Test
    void transactionOfAFileIsDoneAllAtOnceOrNotAtAll() throws IOException {
        kv("put", "a", "15");
        Path file = file(
                "# takes from a what goes to b",
                "read-version 1",
                "read a   # fifteen",
                "read-range b c",
                "put a 5",
                "put \"b \\\"1\\\"\" \"ten\\n\"",
                "put-stamped-key log/ x");

        // Version 2 opened the session.
        assertThat(kv("commit", file.toString()))
                .isEqualTo(new Cli(0, line("OK, version 3") + line("generated key 6c6f672f00000000000000030002"), ""));
        assertThat(kv("get", "a").lines()).containsExactly("5");
        assertThat(kv("get", "b \"1\"", "--json").json()).containsEntry("value", "ten\n");
        assertThat(kv("--hex", "list", "6c6f672f").lines()).containsExactly("6c6f672f" + "0000000000000003" + "0002");

        Cli again = kv("commit", file.toString());
        assertThat(again.exit()).isEqualTo(3);
        assertThat(again.out()).isEmpty();
        assertThat(again.err()).startsWith("quorate: conflict: data read at version 1 was");
        Cli json = kv("commit", file.toString(), "--json");
        assertThat(json.exit()).isEqualTo(3);
        assertThat(single(json)).containsEntry("committed", false).containsEntry("code", "CONFLICT");
        assertThat(kv("list", "log/").lines()).hasSize(1);
    }

    @Test
    void everyMistakeInATransactionFileIsNamedWithItsLineAndNothingIsDone() throws IOException {
        Map<String, String> mistakes = Map.of(
                "set a 1", "'set' is none of read-version, cf, read,",
                "put a", "'put' takes 2 words, not 1",
                "read a b", "'read' takes 1 words, not 2",
                "read-range b a", "the range ends before it begins",
                "read-version -1", "'-1' is not a version",
                "read-version x", "'x' is not a version",
                "put \"a 1", "a closing quotation mark is missing",
                "put \"a\"b 1", "a blank is missing after a closing quotation mark",
                "put \"\\a\" 1", "'\\a' is none of");
        for (Map.Entry<String, String> mistake : mistakes.entrySet()) {
            Path file = file("put z 1", "", mistake.getKey());
            Cli result = kv("commit", file.toString());
            assertThat(result.exit()).as(mistake.getKey()).isEqualTo(2);
            assertThat(result.err()).startsWith("quorate: " + file + ":3: ").contains(mistake.getValue());
        }
        assertThat(kv("commit", file("read a", "put a 1").toString()).err())
                .contains("a transaction that read names no read version");
        assertThat(kv("--hex", "commit", file("put a 1").toString()).exit()).isEqualTo(2);
        Cli absent = kv("commit", directory.resolve("nosuch").toString());
        assertThat(absent.exit()).isEqualTo(2);
        assertThat(absent.err()).contains("cannot read").contains("nosuch");
        assertThat(kv("list").lines()).isEmpty();
    }

    @Test
    void everyLineOfATransactionFileDoesWhatTheHelpSays() throws IOException {
        kv("create-cf", "users");
        kv("put", "gone", "1");
        Path file = file(
                "write-conflict a",
                "write-conflict a b",
                "delete gone",
                "put-stamped-value v at:",
                "cf users",
                "put k 1");
        Cli done = kv("commit", file.toString(), "--json");
        assertThat(single(done))
                .containsEntry("committed", true)
                .containsEntry("version", 4.0)
                .containsEntry("generatedKeys", List.of())
                .containsEntry("generatedValues", List.of("61743a" + "0000000000000004" + "0001"));
        assertThat(kv("list").lines()).containsExactly("v");
        assertThat(kv("--hex", "get", "76").lines()).containsExactly("61743a" + "0000000000000004" + "0001");
        assertThat(kv("--cf", "users", "list").lines()).containsExactly("k");
        Cli help = Cli.run("kv", "commit", "--help");
        assertThat(help.out()).contains("put-stamped-value KEY PREFIX").contains("\\n, \\t, \\\" and \\\\");
    }

    private Path file(String... lines) throws IOException {
        return Files.write(directory.resolve("transaction.txt"), List.of(lines));
    }

    @Test
    void readsShowAnEarlierVersion() {
        kv("put", "a", "old");
        kv("put", "a", "new");
        kv("put", "b", "1");
        assertThat(kv("get", "a", "--snapshot-version", "1").lines()).containsExactly("old");
        assertThat(kv("get", "b", "--snapshot-version", "2").exit()).isEqualTo(1);
        assertThat(kv("list", "--snapshot-version", "2").lines()).containsExactly("a");
        assertThat(kv("range", "--snapshot-version", "1").lines()).containsExactly("a\told");
        Cli ahead = kv("get", "a", "--snapshot-version", "99");
        assertThat(ahead.exit()).isEqualTo(1);
        assertThat(ahead.err()).contains("version 99 is not there yet");
        Cli negative = kv("get", "a", "--snapshot-version", "-1");
        assertThat(negative.exit()).isEqualTo(2);
        assertThat(negative.err()).contains("--snapshot-version -1 is negative");
    }

    @Test
    void statsShowVersionsAndSessions() {
        kv("put", "a", "1");
        assertThat(single(kv("stats", "--json")))
                .containsEntry("version", 1.0)
                .containsEntry("oldestVersion", 0.0)
                .containsEntry("sessions", 0.0)
                .containsEntry("keys", 1.0)
                .containsEntry("committed", 0.0)
                .containsEntry("aborted", 0.0)
                .containsKeys("bytes", "historyVersions", "historyBytes", "conflictSegments")
                .containsKey("timeMillis");
        assertThat(kv("stats").lines()).anySatisfy(row -> assertThat(row).matches("newest version +1"));
    }

    @Test
    void binaryKeysAndValuesAreHexadecimal() {
        assertThat(kv("--hex", "put", "00ff", "fe").exit()).isZero();
        assertThat(kv("--hex", "get", "00ff").lines()).containsExactly("fe");
        assertThat(kv("list", "--hex").lines()).containsExactly("00ff");
    }

    @Test
    void serverThatIsNotThereIsNoMissingKey() throws IOException {
        // Bound, so that nobody else has the port, but not listening.
        try (Socket port = new Socket()) {
            port.bind(new InetSocketAddress("localhost", 0));
            String server = "localhost:" + port.getLocalPort();
            String[] get = {"kv", "get", "k", "--endpoints=" + server, "--timeout=1", "--json"};
            Cli result = Cli.run(get);
            assertThat(result.exit()).isEqualTo(6);
            String message = "no server at " + server + " (connection refused); is it started, and the port right?";
            assertThat(result.err()).isEqualTo(line("quorate: " + message));
            assertThat(single(result)).containsEntry("error", Map.of("code", "UNAVAILABLE", "message", message));
            get[5] = "--verbose";
            assertThat(Cli.run(get).err()).contains("UNAVAILABLE: ");
        }
    }

    @Test
    void severalKeysAndPrefixesComeWithTheirValues() {
        for (String key : List.of("a1", "a2", "b")) {
            kv("put", key, "v-" + key);
        }
        assertThat(kv("get", "b", "a1").lines()).containsExactly("b\tv-b", "a1\tv-a1");
        Cli some = kv("get", "b", "nosuch");
        assertThat(some).isEqualTo(new Cli(1, line("b\tv-b"), line("quorate: there is no key 'nosuch'")));
        assertThat(single(kv("get", "b", "nosuch", "--json")))
                .extractingByKey("entries")
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .hasSize(2)
                .first()
                .isEqualTo(Map.of("key", "b", "found", true, "value", "v-b"));
        assertThat(kv("get", "--prefix", "a").lines()).containsExactly("a1\tv-a1", "a2\tv-a2");
        assertThat(kv("get", "--prefix", "a", "b").exit()).isEqualTo(2);
    }

    @Test
    void valueMayComeFromAFileOrStandardInput() throws IOException {
        byte[] bytes = {0, (byte) 0xFF, '\n', 'a', '\n'};
        Path file = Files.write(directory.resolve("value"), bytes);
        assertThat(kv("put", "k", "--from-file", file.toString()).exit()).isZero();
        assertThat(kv("--hex", "get", "6b").lines()).containsExactly("00ff0a610a");
        assertThat(withInput("hello\n".getBytes(UTF_8), "put", "k", "--stdin").exit())
                .isZero();
        assertThat(kv("--hex", "get", "6b").lines()).containsExactly("68656c6c6f0a");
        Cli nothing = withInput(new byte[0], "put", "k", "--stdin");
        assertThat(nothing.exit()).isEqualTo(2);
        assertThat(kv("put", "k", "v", "--stdin").exit()).isEqualTo(2);
        assertThat(kv("put", "k", "--from-file", "nosuch").err()).contains("nosuch: no such file");
    }

    private Cli withInput(byte[] input, String... command) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(input));
        try {
            return kv(command);
        } finally {
            System.setIn(before);
        }
    }

    @Test
    void exportedTextBringsBackAnyBytesOfAllColumnFamilies() throws IOException {
        kv("create-cf", "users");
        kv("put", "--cf", "users", "ключ", "a\"\n");
        kv("--hex", "put", "00ff", "fe80");
        kv("put", "empty", "");
        Path file = directory.resolve("all.jsonl");
        assertThat(kv("export", file.toString()).out()).isEqualTo(line("OK, 3 entries"));
        List<String> lines = Files.readAllLines(file);
        assertThat(lines)
                .contains("{\"key\":\"empty\",\"value\":\"\"}")
                .contains("{\"keyHex\":\"00ff\",\"valueHex\":\"fe80\"}");
        assertThat(kv("export").lines()).isEqualTo(lines);
        assertThat(kv("export", "--prefix", "e", "--cf", "default").lines()).hasSize(1);
        assertThat(kv("export", file.toString()).err()).contains("the file exists already");

        kv("drop-cf", "users");
        kv("delete-range", "--all");
        Cli imported = kv("import", file.toString(), "--json");
        assertThat(single(imported)).as(imported.err()).containsEntry("entries", 3.0);
        assertThat(kv("export").lines()).isEqualTo(lines);
        kv("delete-range", "--all");
        withInput(Files.readAllBytes(file), "import", "--stdin");
        assertThat(kv("export").lines()).isEqualTo(lines);
    }

    @Test
    void mistakeInAnImportIsNamedWithItsLine() throws IOException {
        for (String wrong : List.of("{", "[]", "{\"key\":\"a\"}", "{\"keyHex\":\"0\",\"value\":\"\"}", "a b")) {
            Path file = file("{\"key\":\"a\",\"value\":\"1\",\"more\":[1]}", wrong);
            Cli result = kv("import", file.toString());
            assertThat(result.exit()).as(wrong).isEqualTo(2);
            assertThat(result.err()).as(wrong).contains(file + ":2: ");
        }
        assertThat(kv("import").exit()).isEqualTo(2);
        Cli empty = kv("import", file("", " ").toString());
        assertThat(empty.exit()).isEqualTo(2);
        assertThat(empty.err()).contains("has no entries");
    }

    @Test
    void importReadsWhatOtherProgramsSave() throws IOException {
        String line = "\uFEFF{\"key\":\"ключ\",\"value\":\"ü\"}\r\n\r\n";
        for (Charset encoding : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            kv("delete-range", "--all");
            Cli result = withInput(line.getBytes(encoding), "import", "--stdin");
            assertThat(result.exit()).as(result.err()).isZero();
            assertThat(kv("get", "ключ").out().strip()).isEqualTo("ü");
        }
    }

    private static String line(String text) {
        return text + System.lineSeparator();
    }
}
