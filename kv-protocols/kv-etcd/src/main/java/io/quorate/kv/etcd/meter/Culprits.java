package io.quorate.kv.etcd.meter;

import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.etcd.program.Reply;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.protocol.meter.Culprit;
import io.quorate.kv.protocol.meter.KeyName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the request that has made a call of the program take long. */
public final class Culprits {

    private static final Map<Class<?>, String> METHODS = Map.of(
            Request.Put.class,
            "Put",
            Request.Delete.class,
            "DeleteRange",
            Request.Txn.class,
            "Txn",
            Request.Compact.class,
            "Compact",
            Request.Grant.class,
            "LeaseGrant",
            Request.Revoke.class,
            "LeaseRevoke",
            Request.Renew.class,
            "LeaseKeepAlive");

    private Culprits() {}

    /**
     * A run stops after much work, so that is the last request that has run, unless one compares ranges, which no such
     * limit bounds.
     */
    public static Optional<Culprit> find(Bytes encoded, Bytes reply) {
        List<Request> all;
        try {
            all = Request.decodeAll(encoded).stream().map(Request::unrestricted).toList();
        } catch (KvException malformed) {
            return Optional.empty();
        }
        List<Request> run = reply.isEmpty()
                ? all
                : all.subList(0, Reply.decode(reply).results().size());
        return run.stream()
                .filter(Request::comparesRanges)
                .findFirst()
                .or(() -> run.stream().reduce((earlier, later) -> later))
                .flatMap(request -> Optional.ofNullable(METHODS.get(request.getClass()))
                        .map(method -> new Culprit(method, new KeyName("", RequestKeys.first(request)), 0)));
    }
}
