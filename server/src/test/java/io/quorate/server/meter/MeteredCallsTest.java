package io.quorate.server.meter;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.meter.CommandMeter;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.Put;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeteredCallsTest {

    @ParameterizedTest
    @CsvSource({
        "true, '', 0, OK",
        "true, CONFLICT, 0, CONFLICT",
        "true, PERMISSION_DENIED, 0, REJECTED",
        "true, NOT_LEADER, 2, REFUSED",
        "false, NOT_LEADER, 2, REDIRECTED",
        "false, NOT_LEADER, 0, REFUSED",
        "true, OUTCOME_UNKNOWN, 0, UNKNOWN"
    })
    void writeCountsOnceAsItsClientSeesIt(boolean forwards, String code, int leader, RequestOutcome expected) {
        MethodTable table = new MethodTable(new Failures(Member::clientAddress));
        KvFailure failure = KvFailure.answer(
                ErrorDetail.newBuilder().setCode(code).setLeader(leader).build());
        table.onCall(
                KvMethod.WRITE,
                request -> code.isEmpty()
                        ? CompletableFuture.completedFuture(WriteReply.getDefaultInstance())
                        : CompletableFuture.failedFuture(failure));
        RequestMeter meter = new RequestMeter(Meters.NATIVE, RequestMeter.Host.NONE);

        new MeteredCalls(table, meter, () -> new Requester("", "", "grpc", ""), forwards)
                .call(
                        KvMethod.WRITE,
                        WriteRequest.newBuilder()
                                .setPut(Put.getDefaultInstance())
                                .build());

        assertThat(meter.commands()).extracting(CommandMeter::name).containsExactly("Put");
        assertThat(meter.command("Put").times().count()).isEqualTo(1);
        assertThat(meter.command("Put").count(expected)).isEqualTo(1);
    }
}
