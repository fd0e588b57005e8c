package io.quorate.kv.etcd.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.fuzz.WrongValues;
import io.quorate.kv.etcd.store.GatewayClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class GatewayValuesTest {

    /** Each request goes alone, and without those that expand to megabytes. */
    @Test
    void wrongValuesGiveResultsOrCleanRefusals() throws InterruptedException {
        WrongValues.check(
                new EtcdFuzzTest(),
                GatewayClient.seeds()
                        .flatMap(String::lines)
                        .filter(request -> !request.contains("~"))
                        .distinct()
                        .map(request -> request.getBytes(ISO_8859_1))
                        .toList());
    }
}
