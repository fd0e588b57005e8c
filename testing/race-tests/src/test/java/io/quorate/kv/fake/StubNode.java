package io.quorate.kv.fake;

import io.quorate.admin.wire.Role;
import io.quorate.kv.KvLimits;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.StatusReply;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/** Supports only the methods that a subclass overrides. */
public class StubNode implements KvNode {

    @Override
    public KvService service() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
        throw new UnsupportedOperationException();
    }

    @Override
    public KvLimits limits() {
        throw new UnsupportedOperationException();
    }

    @Override
    public StatusReply status() {
        throw new UnsupportedOperationException();
    }

    @Override
    public LongAdder calls() {
        throw new UnsupportedOperationException();
    }
}
