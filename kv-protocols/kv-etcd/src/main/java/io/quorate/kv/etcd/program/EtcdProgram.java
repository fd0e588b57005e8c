package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.Growth;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Work;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The program {@code etcd}. A call has two arguments: {@link #READ} or {@link #WRITE}, and any number of encoded
 * {@link Request}s. It returns a {@link Reply}, and emits a {@link Summary} if it has changed the store.
 */
public final class EtcdProgram implements BatchProgram {

    public static final String NAME = "etcd";

    /** The first argument of a query. */
    public static final Bytes READ = Bytes.utf8("read");

    /** The first argument of a call that may write, and so goes through the replicated log. */
    public static final Bytes WRITE = Bytes.utf8("write");

    private static final int SCALE = 1_024;
    private static final int TRIED_STEPS_MAX = 6;

    private static final int NEWEST_VERSION = 3;

    /** Room for the largest value with the one that it has replaced, after a full allowance. */
    private static final int QUERY_REPLY_BYTES_MAX = 36 << 20;

    private final int scale;
    private final int version;

    public EtcdProgram() {
        this(SCALE);
    }

    /**
     * Creates a program with a smaller {@link Allowance}, so that even simulations with few keys need several steps for
     * their reads, deletions and sweeps.
     *
     * @param scale the allowance of a run; 1,024 is the value in production
     */
    public EtcdProgram(int scale) {
        this(scale, NEWEST_VERSION);
    }

    private EtcdProgram(int scale, int version) {
        this.scale = scale;
        this.version = version;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public List<KvProgram> earlierVersions() {
        return IntStream.range(1, version)
                .<KvProgram>mapToObj(each -> new EtcdProgram(scale, each))
                .toList();
    }

    @Override
    public int queryReplyBytesMax() {
        return QUERY_REPLY_BYTES_MAX;
    }

    @Override
    public boolean preventsDowngrade() {
        return true;
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        if (arguments.size() != 2
                || !(arguments.get(0).equals(READ) || arguments.get(0).equals(WRITE))) {
            throw Decoder.malformed();
        }
        boolean writes = arguments.get(0).equals(WRITE);
        Allowance allowance = writes ? Allowance.ofCall(scale) : Allowance.ofQuery(scale);
        List<Request> requests = decode(arguments.get(1), context.isQuery());
        if (!writes && !requests.stream().allMatch(Request::isReadOnly)) {
            throw Decoder.malformed();
        }
        if (!writes && requests.stream().anyMatch(Request::comparesRanges)) {
            context.work().allow(Work.CALL_STEPS_MAX);
        }
        return new EtcdRun(context, allowance, version).serve(requests, writes);
    }

    /** A query stores nothing, so it may be restricted before the first call of version 2. */
    private List<Request> decode(Bytes encoded, boolean isQuery) {
        List<Request> requests = Request.decodeAll(encoded);
        if (!Fix.RESTRICTED_REQUESTS.isIn(version)
                && !isQuery
                && requests.stream().anyMatch(request -> request instanceof Request.Restricted)) {
            throw Decoder.malformed();
        }
        if (!Fix.DEFRAGMENTATION.isIn(version) && requests.contains(new Request.Defragment())) {
            throw Decoder.malformed();
        }
        return requests;
    }

    /**
     * As etcd does when it is out of space, this refuses puts and new leases. It also refuses a deletion that takes
     * many steps: each key adds to the history, and no compaction can begin before its end.
     */
    @Override
    public Growth tryOut(ProgramContext context, List<Bytes> arguments) {
        List<Request> requests = arguments.isEmpty()
                ? List.of()
                : decode(arguments.get(arguments.size() - 1), false).stream()
                        .map(Request::unrestricted)
                        .toList();
        if (requests.stream().anyMatch(EtcdProgram::mayAdd)) {
            return Growth.ADDS;
        }
        run(context, arguments);
        for (int step = 1; !new EtcdRun(context, Allowance.ofCall(scale), version).resumeDeletion(); step++) {
            if (step == TRIED_STEPS_MAX) {
                return Growth.ADDS;
            }
        }
        if (requests.stream().allMatch(request -> request instanceof Request.Renew)) {
            return Growth.SLIGHT;
        }
        return requests.stream().allMatch(EtcdProgram::compacts) ? Growth.RELEASES : Growth.REMOVES;
    }

    private static boolean compacts(Request request) {
        return request instanceof Request.Compact || request instanceof Request.Defragment;
    }

    private static boolean mayAdd(Request request) {
        if (request instanceof Request.Txn txn) {
            return txn.success().stream().anyMatch(EtcdProgram::mayAdd)
                    || txn.failure().stream().anyMatch(EtcdProgram::mayAdd);
        }
        return request instanceof Request.Put
                || request instanceof Request.Grant
                || request instanceof Request.BeginImport
                || request instanceof Request.Import;
    }

    @Override
    public int count(Bytes requests) {
        return decode(requests, false).size();
    }

    @Override
    public List<Bytes> split(Bytes reply, List<Integer> counts) {
        Reply all = Reply.decode(reply);
        return BatchProgram.shares(
                all.results(),
                counts,
                results -> new Reply(all.summary(), results).encode(reply.size() / counts.size()));
    }

    @Override
    public List<String> destructiveRequests(List<Bytes> arguments) {
        return arguments.size() == 2 && arguments.get(0).equals(WRITE)
                ? DestructiveRequests.in(Request.decodeAll(arguments.get(1)))
                : List.of();
    }

    @Override
    public void wake(ProgramContext context) {
        new EtcdRun(context, Allowance.ofCall(scale), version).wake();
    }
}
