package io.quorate.kv.etcd.program;

/** Refuses one request before it has changed anything. The other requests of the call still run. */
final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Result.Refusal refusal;

    Refused(Result.Refusal refusal) {
        super(refusal.name(), null, false, false);
        this.refusal = refusal;
    }

    Result.Refusal refusal() {
        return refusal;
    }
}
