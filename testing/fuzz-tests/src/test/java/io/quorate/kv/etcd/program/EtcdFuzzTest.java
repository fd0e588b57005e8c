package io.quorate.kv.etcd.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.api.Bytes;
import io.quorate.fuzz.FuzzTarget;
import io.quorate.kv.KvException;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.etcd.store.GatewayClient;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ChargedRun;
import io.quorate.kv.program.HugeLengths;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.program.LoggedFailures;
import io.quorate.kv.program.ProgramReplica;
import io.quorate.kv.program.Repeats;
import io.quorate.testkit.kv.ProgramDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * etcd's requests. An input that begins with a letter has lines for a {@link GatewayClient}. Any other goes to the
 * program, as any client may call it: its first byte selects the version and the state, and the rest has calls between
 * {@link #SEPARATOR}s. A call is {@code w} or {@code r} with encoded requests; anything else lets time pass. Both kinds
 * may have {@link Repeats}.
 */
class EtcdFuzzTest extends FuzzTarget {

    private static final String SEPARATOR = "||";

    private static final int CALLS_MAX = 16;

    /** The bits of the first byte. */
    private static final int OLD_VERSION = 1;

    private static final int EMPTY_STORE = 2;

    /** With so small an allowance, reads, deletions and sweeps of a few keys take several steps. */
    private static final List<BatchProgram> VERSIONS = ProgramReplica.versionsOf(new EtcdProgram(2));

    private static final Bytes KEY = Bytes.utf8("k1");
    private static final KeySpan KEYS = new KeySpan(Bytes.utf8("k"), Bytes.utf8("l"));
    private static final long LEASE = 7;
    private static final ProgramDriver.Backup FILLED = filled();

    /** Keys with and without a lease, one of them with a long history. */
    private static ProgramDriver.Backup filled() {
        ProgramReplica replica = new ProgramReplica(VERSIONS.get(0));
        List<Request> requests = new ArrayList<>(List.of(new Request.Grant(LEASE, 2)));
        IntStream.range(0, 30).forEach(i -> requests.add(put(Bytes.utf8("k" + i), i % 2 * LEASE)));
        IntStream.range(0, 9).forEach(i -> requests.add(put(KEY, 0)));
        requests.add(new Request.Delete(KeySpan.of(Bytes.utf8("k2")), false));
        for (Request request : requests) {
            replica.prepare(CallLimits.DEFAULT, List.of(EtcdProgram.WRITE, request.encode()));
        }
        return replica.state();
    }

    private static Request.Put put(Bytes key, long lease) {
        return new Request.Put(key, key, lease, true, false, false);
    }

    @Override
    protected List<byte[]> seeds() {
        List<String> seeds = new ArrayList<>(GatewayClient.seeds().toList());
        String later = SEPARATOR + "t" + SEPARATOR + write(put(KEY, 0));
        for (Request request : requests()) {
            String calls = write(request) + SEPARATOR + "r" + text(request.encode()) + later;
            seeds.add("\0" + calls);
            seeds.add((char) OLD_VERSION + calls);
        }
        // The token of an import is the version of the call that begins it.
        seeds.add((char) EMPTY_STORE
                + String.join(
                        SEPARATOR,
                        write(new Request.BeginImport()),
                        write(importOf(1)),
                        write(new Request.EndImport(1, 9, true)))
                + later);
        seeds.add("\0" + write(put(KEY, 0)) + SEPARATOR + "w~\4\0\0\1");
        return seeds.stream().map(seed -> seed.getBytes(ISO_8859_1)).toList();
    }

    private static List<Request> requests() {
        Selection all = Selection.of(KEYS, Selection.Detail.VALUES);
        Selection.Bounds bounds = new Selection.Bounds(2, 40);
        Request.Range sorted = new Request.Range(
                new Selection(KEYS, Selection.Detail.KEYS, 2, Target.VALUE, true, bounds, bounds), 33);
        Request.Delete delete = new Request.Delete(KEYS, true);
        Request.Put keeping = new Request.Put(KEY, Bytes.EMPTY, 0, false, true, true);
        Condition holds = new Condition(KEYS, Target.VERSION, Condition.Relation.GREATER, 0, KEY);
        Request.Txn inner = new Request.Txn(List.of(), List.of(keeping, sorted), List.of());
        Place place = Place.startOf(5);
        return List.of(
                new Request.Range(all, 0),
                sorted,
                put(KEY, LEASE),
                keeping,
                delete,
                new Request.Txn(List.of(holds), List.of(inner), List.of(delete)),
                new Request.Txn(List.of(), List.of(delete, put(Bytes.utf8("m"), 0)), List.of()),
                new Request.Continue(all, place),
                new Request.Count(KEYS, place),
                new Request.Turnover(place, Place.startOf(9)),
                new Request.Events(KEYS, Place.startOf(35), true),
                new Request.Compact(42),
                new Request.Defragment(),
                new Request.AwaitDeletion(),
                new Request.Grant(0, 60),
                new Request.Revoke(LEASE),
                new Request.Renew(LEASE),
                new Request.Inspect(LEASE, Optional.of(KEY)),
                new Request.ListLeases(0),
                new Request.Restricted(KEY, KeyRanges.of(KEY, RangeQuery.afterPrefix(KEY)), put(KEY, LEASE)),
                new Request.Restricted(
                        KEY, KeyRanges.of(KEYS.key(), RangeQuery.afterPrefix(KEYS.key())), new Request.ListLeases(0)),
                importOf(1));
    }

    private static Request importOf(long token) {
        return new Request.Import(
                token, List.of(Result.Lease.of(LEASE, 2, 3)), List.of(new Entry(KEY, 2, 5, 7, LEASE, KEY)));
    }

    private static String write(Request request) {
        return "w" + text(request.encode());
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toByteArray(), ISO_8859_1);
    }

    @Override
    protected List<String> dictionary() {
        return List.of(
                "||w",
                "||r",
                "||t",
                "null",
                "true",
                "1e9",
                "-1",
                "9223372036854775807",
                "\\u0000",
                "\"AA==\"",
                "[]",
                "{}",
                "\"range_end\":",
                "\"lease\":",
                "\"revision\":",
                "\"request_txn\":",
                "\"ignore_value\":true,",
                "\"ignore_lease\":true,");
    }

    @Override
    protected int inputBytesMax() {
        return 1024;
    }

    /** For bodies of megabytes. For the program, {@link ChargedRun} has the tighter cap. */
    @Override
    protected long allocatedBytesMax() {
        return 256 << 20;
    }

    @Test
    void hugeLengthsInRequestsAreRefusedWithoutAllocation() {
        HugeLengths.check(
                requests().stream()
                        .map(request -> request.encode().toByteArray())
                        .toList(),
                List.of("8080808001", "ffffffff07", "ffffffffffffffffff01"),
                encoded -> {
                    try {
                        Request.decodeAll(encoded);
                    } catch (KvException refused) {
                        // A clean refusal.
                    }
                });
    }

    @Override
    protected boolean parse(byte[] input) {
        String text = new String(input, ISO_8859_1);
        if (text.isEmpty() || Character.isLetter(text.charAt(0))) {
            return LoggedFailures.forbidDuring(() -> GatewayClient.send(text));
        }
        String calls = Repeats.expand(text.substring(1), 1 << 12);
        try {
            return ChargedRun.twice(any -> call(text.charAt(0), calls)).hasResult();
        } catch (NoSuchElementException e) {
            // The released version must keep failing so, without Fix.DELETED_VALUE_REFUSED.
            if ((input[0] & OLD_VERSION) != 0
                    && e.getStackTrace()[1].getMethodName().equals("put")) {
                return false;
            }
            throw e;
        }
    }

    private static ChargedRun call(int bits, String calls) {
        BatchProgram program = VERSIONS.get((bits & OLD_VERSION) == 0 ? VERSIONS.size() - 1 : 0);
        ProgramReplica replica =
                (bits & EMPTY_STORE) == 0 ? new ProgramReplica(program, FILLED) : new ProgramReplica(program);
        boolean hasResult = false;
        for (String call : calls.split(Pattern.quote(SEPARATOR), CALLS_MAX)) {
            Bytes requests =
                    Bytes.wrap(call.substring(Math.min(1, call.length())).getBytes(ISO_8859_1));
            Optional<Bytes> reply = Optional.empty();
            if (call.startsWith("w")) {
                reply = replica.call(CallLimits.DEFAULT, List.of(EtcdProgram.WRITE, requests));
            } else if (call.startsWith("r")) {
                reply = replica.query(CallLimits.DEFAULT, List.of(EtcdProgram.READ, requests));
            } else {
                replica.pass(call.isEmpty() ? 0 : 20L * call.charAt(0));
            }
            hasResult |= reply.map(Reply::decode).isPresent();
        }
        return replica.finish(hasResult);
    }
}
