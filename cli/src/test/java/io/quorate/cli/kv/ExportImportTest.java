package io.quorate.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.cli.Cli;
import io.quorate.cli.Main;
import io.quorate.kv.KvStore;
import io.quorate.kv.client.KvClient;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ExportImportTest extends StandaloneNode {

    private String file(String... lines) throws IOException {
        Path file = Files.createTempFile(directory, "export", ".jsonl");
        return Files.write(
                        file,
                        Arrays.stream(lines)
                                .map(line -> line.replace('\'', '"'))
                                .toList())
                .toString();
    }

    private String exported(String... options) throws IOException {
        Path file = Files.createTempFile(directory, "export", ".jsonl");
        String[] words = Stream.concat(Stream.of("export"), Stream.of(options)).toArray(String[]::new);
        return Files.writeString(file, kv(words).out()).toString();
    }

    @Test
    void anImportGoesIntoTheColumnFamilyThatIsNamed() throws IOException {
        kv("put", "price", "old");
        String yesterday = exported();
        kv("put", "price", "new");
        Cli imported = kv("import", yesterday, "--cf", "staging");
        assertThat(imported.err()).isEmpty();
        assertThat(kv("get", "price").lines()).containsExactly("new");
        assertThat(kv("get", "price", "--cf", "staging").lines()).containsExactly("old");
        kv("import", exported("--cf", "staging"), "--cf", "default");
        assertThat(kv("get", "price").lines()).containsExactly("old");
    }

    @Test
    void columnFamiliesAreNotMerged() throws IOException {
        String two = file("{'key':'a','value':'1'}", "{'cf':'users','key':'a','value':'2'}");
        Cli refused = kv("import", two, "--cf", "staging");
        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.err()).contains(two + ":2: the column families 'default' and 'users'");
        assertThat(kv("list-cf").lines()).containsExactly("default");
    }

    @Test
    void keysKeepTheirDeadlines() throws IOException {
        kv("create-cf", "locks");
        kv("put", "lock", "worker-1", "--ttl", "1h", "--cf", "locks");
        kv("put", "lock", "plain");
        assertThat(kv("export").err()).isEmpty();
        String all = exported();
        kv("drop-cf", "locks");
        assertThat(kv("import", all).lines()).containsExactly("OK, 2 entries");
        assertThat((Double) kv("ttl", "lock", "--cf", "locks", "--json").json().get("ttlMillis"))
                .isBetween(3_400_000.0, 3_700_000.0);
        assertThat(kv("ttl", "lock").lines()).containsExactly("does not expire");
    }

    @Test
    void aKeyThatIsGoneBeforeItsLineIsWrittenKeepsItsDeadline() {
        kv("put", "a", "1");
        kv("create-cf", "locks");
        kv("put", "lock", "worker-1", "--ttl", "1h", "--cf", "locks");
        StringWriter out = new StringWriter() {
            @Override
            public void write(String text, int offset, int length) {
                if (getBuffer().length() == 0) {
                    kv("delete", "lock", "--cf", "locks");
                }
                super.write(text, offset, length);
            }
        };
        PrintWriter both = new PrintWriter(out);
        Main.run(both, both, "kv", "export", "--endpoints", nodes.address(1));
        assertThat(kv("list", "--cf", "locks").out()).isEmpty();
        assertThat(out.toString()).contains("\"value\":\"worker-1\",\"expiresAt\":\"2");
    }

    @Test
    void deadlinesOfSeveralPagesAreAllKept() throws IOException {
        String padding = "x".repeat(1_000);
        try (KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
            IntStream.range(0, 300)
                    .mapToObj(i -> Bytes.utf8(i + padding))
                    .map(key -> client.put(KvStore.DEFAULT_COLUMN_FAMILY, key, Bytes.EMPTY, Duration.ofDays(1)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        kv("import", exported(), "--cf", "copy");
        assertThat(kv("export", "--cf", "copy").lines().stream()
                        .filter(line -> line.contains("expiresAt"))
                        .count())
                .isEqualTo(300);
    }

    @Test
    void whatHasExpiredDoesNotComeBack() throws IOException {
        Cli imported = kv("import", file("{'key':'a','value':'1','expiresAt':'2020-01-01T01:00:00+01:00'}"), "--json");
        assertThat(imported.json()).containsEntry("entries", 0.0).containsEntry("expired", 1.0);
        assertThat(imported.err()).contains("left out, since already expired: 1 entry");
        assertThat(kv("list").out()).isEmpty();
    }

    @Test
    void theLastLineOfAKeyCounts() throws IOException {
        String expiring = "{'key':'%s','value':'1','expiresAt':'2100-01-01T00:00:00Z'}";
        String lasting = "{'key':'%s','value':'2'}";
        kv(
                "import",
                file(expiring.formatted("a"), lasting.formatted("a"), lasting.formatted("b"), expiring.formatted("b")));
        assertThat(kv("range").lines()).containsExactly("a\t2", "b\t1");
        assertThat(kv("ttl", "a").out()).contains("does not expire");
        assertThat(kv("ttl", "b").out()).contains("expires in");
    }

    @Test
    void anExportReportsWhatItCannotKeep() {
        kv("create-cf", "empty");
        Object version = kv("put", "lock", "1", "--ttl", "1h", "--json").json().get("version");
        kv("delete", "lock");
        String number = String.valueOf(version).replace(".0", "");
        Cli exported = kv("export", "--snapshot-version", number);
        assertThat(exported.lines()).containsExactly("{\"key\":\"lock\",\"value\":\"1\"}");
        assertThat(exported.err())
                .contains("column family 'empty' is left out")
                .contains("old deadlines are not kept: 1 key written after version " + number);
    }

    @Test
    void hexadecimalDigitsAreExportedOnRequest() {
        kv("put", "a", "b");
        assertThat(kv("export", "--hex").lines()).containsExactly("{\"keyHex\":\"61\",\"valueHex\":\"62\"}");
    }

    @Test
    void anUnknownFieldIsReportedOnce() throws IOException {
        String file = file("{'key':'a','value':'1','ttl':60}", "{'key':'b','value':'1','ttl':60}");
        Cli imported = kv("import", file);
        assertThat(imported.exit()).isZero();
        assertThat(imported.err())
                .containsOnlyOnce(file + ":1: the field 'ttl' is not imported")
                .hasLineCount(1);
    }

    @Test
    void aLineThatCannotBeImportedAsWrittenIsRefused() throws IOException {
        for (String line : List.of(
                "{'cf':2024,'key':'a','value':'1'}",
                "{'key':'a','key':'b','value':'1'}",
                "{'key':'a','keyHex':'62','value':'1'}",
                "{'key':'a','value':'1','expiresAt':1900000000}",
                "{'key':'a','value':'1','expiresAt':'2030-01-01 10:00'}",
                "{'key':'a','value':'1','expiresAt':'2999-01-01T00:00:00Z'}")) {
            assertThat(kv("import", file(line)).exit()).as(line).isEqualTo(2);
        }
        byte[] broken = "{\"key\":\"a\",\"value\":\"X\"}\n".getBytes(UTF_16LE);
        broken[broken.length - 7] = (byte) 0xD8;
        Path file = Files.write(directory.resolve("broken"), broken);
        assertThat(kv("import", file.toString()).err()).contains("is not UTF-16");
        assertThat(kv("list").out()).isEmpty();
    }
}
