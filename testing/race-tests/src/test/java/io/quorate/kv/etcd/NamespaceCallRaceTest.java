package io.quorate.kv.etcd;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.fake.RecordingCall;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.function.Predicate;

class NamespaceCallRaceTest {

    @RaceTest({
        @Planted(in = NamespaceCall.class, right = "if (!hasReplied) {", wrong = "if (!hasEnded) {"),
        @Planted(in = NamespaceCall.class, right = "synchronized boolean sendSpooled(", wrong = "boolean sendSpooled(")
    })
    void aStopThatMeetsTheReplyLeavesOneResponse() {
        PutResponse reply = PutResponse.getDefaultInstance();
        explore(40, () -> stopDuring(call -> call.send(reply)));
        explore(40, () -> stopDuring(call -> call.sendSpooled(reply, SpooledReply.NONE)));
    }

    private static void stopDuring(Predicate<NamespaceCall> send) throws InterruptedException {
        RecordingCall client = new RecordingCall();
        NamespaceCall call = new NamespaceCall(client, client.caller(), error -> error);
        concurrently(
                () -> {
                    check(send.test(call) != client.hasFailed, "only a stop refuses the reply");
                    call.complete();
                },
                call::stopUnlessAnswered);
        check(client.replies.hasEnded(), "the call ends once");
        check(
                client.replies.items().size() == (client.hasFailed ? 0 : 1),
                "the client gets either the reply or the error");
    }

    @RaceTest(@Planted(in = NamespaceCall.class, right = "synchronized void fail(", wrong = "void fail("))
    void aStopThatMeetsAFailureEndsTheCallOnce() {
        explore(30, () -> {
            RecordingCall client = new RecordingCall();
            NamespaceCall call = new NamespaceCall(client, client.caller(), error -> error);
            concurrently(() -> call.fail(EtcdException.noLeader()), call::stopUnlessAnswered);
            check(client.replies.hasEnded() && client.hasFailed, "the call fails once");
        });
    }
}
