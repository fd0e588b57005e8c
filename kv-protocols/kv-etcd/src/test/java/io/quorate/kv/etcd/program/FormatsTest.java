package io.quorate.kv.etcd.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.Programs;
import io.quorate.testkit.kv.ProgramDriver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Logs, sessions and tables keep the bytes of version 1, so none of them may ever change. */
class FormatsTest {

    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");
    private static final Bytes V = Bytes.utf8("v");
    private static final KeySpan SPAN = new KeySpan(A, Bytes.utf8("z"));
    private static final Selection VALUES = Selection.of(SPAN, Selection.Detail.VALUES);

    /** Each kind of request, in an order in which all but one succeed. */
    private static final List<Request> REQUESTS = List.of(
            new Request.BeginImport(),
            new Request.Import(1, List.of(Result.Lease.of(9, 50, 60)), List.of(new Entry(A, 2, 3, 2, 9, V))),
            new Request.EndImport(1, 4, true),
            new Request.Grant(0, 300),
            new Request.Grant(-1, 2),
            new Request.Renew(9),
            new Request.Put(B, V, 9, false, false, false),
            new Request.Put(A, B, 0, true, false, true),
            new Request.Txn(
                    List.of(new Condition(SPAN, Target.LEASE, Condition.Relation.NOT_EQUAL, 1, Bytes.EMPTY)),
                    List.of(new Request.Delete(KeySpan.of(B), true), new Request.Range(VALUES, 6)),
                    List.of()),
            new Request.Range(
                    new Selection(
                            SPAN,
                            Selection.Detail.KEYS,
                            1,
                            Target.MOD_REVISION,
                            true,
                            new Selection.Bounds(1, 200),
                            new Selection.Bounds(2, 0)),
                    7),
            new Request.Continue(VALUES, Place.after(5)),
            new Request.Count(SPAN, Place.after(7)),
            new Request.Turnover(Place.after(5), Place.after(8)),
            new Request.Events(SPAN, Place.startOf(7), true),
            new Request.Inspect(9, Optional.of(Bytes.EMPTY)),
            new Request.ListLeases(0),
            new Request.Revoke(-1),
            new Request.Compact(7),
            new Request.Compact(7),
            new Request.AwaitDeletion());

    private final ProgramDriver driver =
            new ProgramDriver(Programs.of(new EtcdProgram().earlierVersions().get(0)));

    private Bytes call(Bytes kind, Bytes requests) {
        return driver.call(new ProgramCall(EtcdProgram.NAME, List.of(kind, requests)));
    }

    @Test
    void requestsRepliesAndRowsAreThoseOfVersion1() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Request request : REQUESTS) {
            Bytes reply = call(EtcdProgram.WRITE, request.encode());
            lines.add(
                    request.getClass().getSimpleName() + " " + request.encode().toHex() + " -> " + reply.toHex());
            assertThat(Request.decodeAll(request.encode())).containsExactly(request);
            assertThat(Reply.decode(reply).encode(0)).isEqualTo(reply);
        }
        lines.addAll(StoredRows.of(driver));

        assertThat(lines)
                .containsExactlyElementsOf(
                        Files.readAllLines(Path.of("src/test/resources/io/quorate/kv/etcd/program/version-1.txt")));
    }

    @Test
    void constantsKeepTheirNumbers() {
        assertThat(Arrays.toString(Target.values()))
                .isEqualTo("[KEY, VERSION, CREATE_REVISION, MOD_REVISION, VALUE, LEASE]");
        assertThat(Arrays.toString(Selection.Detail.values())).isEqualTo("[COUNT, KEYS, VALUES]");
        assertThat(Arrays.toString(Condition.Relation.values())).isEqualTo("[EQUAL, GREATER, LESS, NOT_EQUAL]");
        assertThat(Arrays.toString(Result.Refusal.values()))
                .isEqualTo("[COMPACTED, FUTURE_REVISION, KEY_NOT_FOUND, LEASE_NOT_FOUND, LEASE_EXISTS,"
                        + " LEASE_TOO_LONG, IMPORTING, NOT_EMPTY, IMPORT_REPLACED, BEHIND, DENIED]");
    }

    /** Where a run stops decides which requests get which revisions. */
    @Test
    void runsOfVersion1StopAtTheSamePoints() {
        Bytes puts = IntStream.range(0, 8_000)
                .mapToObj(i -> new Request.Put(Bytes.utf8("k" + i), V, 0, false, false, false).encode())
                .reduce(Bytes.EMPTY, Bytes::concat);

        assertThat(Reply.decode(call(EtcdProgram.WRITE, puts)).results()).hasSize(7_560);
        assertThat(Reply.decode(call(EtcdProgram.WRITE, new Request.Delete(SPAN, false).encode()))
                        .summary()
                        .keys())
                .isEqualTo(2_486);
    }

    @Test
    void truncatedRequestIsRefused() {
        for (Request request : REQUESTS) {
            Bytes encoded = request.encode();
            for (int size = 1; size < encoded.size(); size++) {
                Bytes truncated = encoded.slice(0, size);
                assertThatThrownBy(() -> call(EtcdProgram.WRITE, truncated))
                        .hasMessageContaining("cannot read this call");
            }
        }
    }

    @Test
    void version1RefusesARestrictedRequest() {
        Request restricted =
                new Request.Restricted(A, KeyRanges.of(B, RangeQuery.afterPrefix(B)), new Request.Grant(1, 60));
        assertThat(Request.decodeAll(restricted.encode())).containsExactly(restricted);
        assertThatThrownBy(() -> call(EtcdProgram.WRITE, restricted.encode()))
                .hasMessageContaining("cannot read this call");
    }

    @Test
    void deepNestingIsRefusedBeforeItOverflowsTheStack() {
        byte[] nested = "\4\0\1".repeat(100_000).getBytes(StandardCharsets.US_ASCII);

        assertThatThrownBy(() -> call(EtcdProgram.WRITE, Bytes.wrap(nested)))
                .hasMessageContaining("cannot read this call");
    }

    @Test
    void writeThatIsSentAsAReadIsRefused() {
        Bytes put = new Request.Put(A, V, 0, false, false, false).encode();

        assertThatThrownBy(() -> call(EtcdProgram.READ, put)).hasMessageContaining("cannot read this call");
        assertThat(StoredRows.of(driver)).isEmpty();
    }

    @Test
    void releasedVersionsRefuseADefragmentation() {
        Bytes request = new Request.Defragment().encode();

        assertThat(request.toHex()).isEqualTo("14");
        assertThat(new EtcdProgram().count(request)).isOne();
        for (KvProgram released : new EtcdProgram().earlierVersions().subList(0, 2)) {
            assertThatThrownBy(() -> ((EtcdProgram) released).count(request))
                    .hasMessageContaining("cannot read this call");
        }
    }
}
