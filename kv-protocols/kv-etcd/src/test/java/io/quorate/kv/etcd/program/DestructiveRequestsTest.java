package io.quorate.kv.etcd.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KeyRanges;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DestructiveRequestsTest {

    private static List<String> of(Request... requests) {
        Bytes encoded = Stream.of(requests).map(Request::encode).reduce(Bytes.EMPTY, Bytes::concat);
        return new EtcdProgram().destructiveRequests(List.of(EtcdProgram.WRITE, encoded));
    }

    private static Request.Delete delete(String key, String end) {
        return new Request.Delete(new KeySpan(Bytes.utf8(key), Bytes.utf8(end)), false);
    }

    private static Request.Txn txn(List<Request.Operation> failure) {
        return new Request.Txn(List.of(), List.of(), failure);
    }

    @Test
    void namesRangesAsText() {
        assertThat(of(
                        delete("\0", "\0"),
                        delete("/a/", "/a0"),
                        delete("a\n\u001b'", "c"),
                        delete("k".repeat(99), "\0")))
                .containsExactly(
                        "delete all keys",
                        "delete the prefix '/a/'",
                        "delete the keys from 'a\\x0a\\x1b\\x27' up to 'c'",
                        "delete the keys from '" + "k".repeat(64) + "...' on");
    }

    @Test
    void namesEachTransactionOnce() {
        List<Request.Operation> keys = IntStream.range(0, 100)
                .<Request.Operation>mapToObj(i -> delete("k" + i, ""))
                .toList();
        List<Request.Operation> ranges = IntStream.range(0, 5)
                .<Request.Operation>mapToObj(i -> delete("" + i, "" + (i + 1)))
                .toList();
        assertThat(of(txn(keys), txn(List.of(txn(ranges)))))
                .containsExactly(
                        "a transaction that may delete 100 keys, the first 'k0'",
                        "a transaction that may delete the prefix '0', and the prefix '1', and the prefix '2', and 2 more");
    }

    @Test
    void namesRevocationsAlsoOfTenants() {
        Request ofTenant = new Request.Restricted(
                Bytes.utf8("a"), new KeyRanges(List.of(Bytes.utf8("a"))), new Request.Revoke(255));
        assertThat(of(ofTenant)).containsExactly("revoke lease ff, with its keys");
        assertThat(of(ofTenant, new Request.Revoke(1)))
                .containsExactly("revoke 2 leases with their keys, the first ff");
    }

    @Test
    void isSilentAboutWhatKubernetesDoesAndAboutRangesOfOneKeyOrNone() {
        Request.Put put = new Request.Put(Bytes.utf8("k"), Bytes.EMPTY, 0, false, false, false);
        assertThat(of(
                        txn(List.of(put)),
                        txn(List.of(delete("k", ""))),
                        new Request.Grant(0, 60),
                        new Request.Compact(5),
                        delete("k", ""),
                        delete("k", "k\0"),
                        delete("k", "a")))
                .isEmpty();
    }
}
