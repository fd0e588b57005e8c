package io.quorate.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class OwnPortAdmissionTest {

    @Test
    void anOpenConnectionLeadsNowhereOnceItsNamespaceIsDeleted() {
        KvService byName = new RefusedCalls(KvFailure.answer(KvErrorCode.TIMEOUT, "unused", false));
        AtomicBoolean exists = new AtomicBoolean(true);
        KvAdmission port = new OwnPortAdmission("shop", exists::get, (caller, method) -> byName);
        KvCaller caller = KvCaller.ofPeer(null, null);
        assertThat(port.servedTo(caller, KvMethod.GET)).isSameAs(byName);

        exists.set(false);

        assertThat(port.servedTo(caller, KvMethod.GET)).isNotSameAs(byName);
    }
}
