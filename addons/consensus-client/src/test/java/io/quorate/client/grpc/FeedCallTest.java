package io.quorate.client.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.quorate.client.group.Connection;
import io.quorate.group.v1.FeedEntry;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeedCallTest {

    private static final FeedReply LARGE = FeedReply.newBuilder()
            .addEntries(FeedEntry.newBuilder().setTimer("t".repeat(100_000)))
            .build();

    private final List<String> steps = new ArrayList<>();

    private final class Recorder extends ClientCall<FeedRequest, FeedReply> implements Connection.FeedListener {
        @Override
        public void start(Listener<FeedReply> listener, Metadata headers) {}

        @Override
        public void request(int count) {
            steps.add("request " + count);
        }

        @Override
        public void cancel(String message, Throwable cause) {}

        @Override
        public void halfClose() {
            steps.add("half-close");
        }

        @Override
        public void sendMessage(FeedRequest request) {
            steps.add(request.getCredit() > 0 ? "credit" : "no credit");
        }

        @Override
        public void onReply(FeedReply reply) {
            steps.add("reply");
        }

        @Override
        public void onFailure(RuntimeException failure) {
            steps.add("failure");
        }
    }

    private final FeedCall feed =
            new FeedCall("replica", FeedRequest.getDefaultInstance(), new Recorder(), (method, replies) -> {
                steps.add(method.getBareMethodName());
                return new Recorder();
            });

    @Test
    void creditRisesAsRepliesAreRead() {
        feed.open();
        feed.request();
        feed.onMessage(LARGE);

        assertThat(steps).containsExactly("PacedFeed", "credit", "request 1", "credit", "reply");
    }

    @Test
    void pausedFeedAsksAPlainOneForNothing() {
        feed.open();
        steps.clear();

        feed.onClose(Status.UNIMPLEMENTED, new Metadata());

        assertThat(steps).containsExactly("Feed", "no credit", "half-close");
    }

    @Test
    void replicaThatLacksTheMethodServesAPlainFeed() {
        feed.open();
        feed.request();
        steps.clear();

        feed.onClose(Status.UNIMPLEMENTED, new Metadata());
        feed.onMessage(LARGE);
        feed.onClose(Status.UNIMPLEMENTED, new Metadata());

        assertThat(steps).containsExactly("Feed", "no credit", "half-close", "request 1", "reply", "failure");
    }
}
