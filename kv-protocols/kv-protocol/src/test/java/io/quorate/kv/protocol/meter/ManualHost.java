package io.quorate.kv.protocol.meter;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Requester;
import java.util.List;

/** A node whose time passes only when a test says so, with its meter. */
final class ManualHost implements RequestMeter.Host {

    record Request(Requester requester, KeyName key, List<Bytes> arguments, long fingerprint)
            implements MeteredRequest {}

    final RequestMeter meter = new RequestMeter("resp", this);
    boolean isApplying;
    long nowMillis;

    static Request request(String client, String key, long fingerprint) {
        return new Request(
                new Requester("app", "10.0.0.1:4000", "resp", client),
                new KeyName("", Bytes.utf8(key)),
                List.of(),
                fingerprint);
    }

    /** Records a write that has succeeded after this time. */
    void write(String command, MeteredRequest request, long millis) {
        meter.command(command)
                .record(request, RequestKind.WRITE, RequestOutcome.OK, "", nanoTime() - millis * 1_000_000);
    }

    @Override
    public long nanoTime() {
        return nowMillis * 1_000_000;
    }

    @Override
    public long millis() {
        return nowMillis;
    }

    @Override
    public boolean isApplying() {
        return isApplying;
    }
}
