package io.quorate.kv.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.Answer;
import io.quorate.kv.v1.AnswerBatch;
import io.quorate.kv.v1.Call;
import io.quorate.kv.v1.CallBatch;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.PingReply;
import io.quorate.kv.v1.PingRequest;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** The hand-written codec of batches agrees with the code that Protobuf generates. */
@PropertyDefaults(tries = 100)
class BatchCodecTest {

    private static PingReply reply(int bytes) {
        return PingReply.newBuilder()
                .setPayload(ByteString.copyFrom(new byte[bytes]))
                .build();
    }

    @Property(seed = "1")
    void protobufParsesTheCallsThatAreWritten(@ForAll @Size(max = 9) List<byte[]> payloads) throws IOException {
        List<StreamedCall<?, ?>> calls = new ArrayList<>();
        for (byte[] payload : payloads) {
            PingRequest request = PingRequest.newBuilder()
                    .setPayload(ByteString.copyFrom(payload))
                    .build();
            calls.add(new StreamedCall<>(KvMethod.PING, request, TimeUnit.HOURS.toNanos(1)));
        }
        List<Call> parsed = CallBatch.parseFrom(BatchCodec.write(calls)).getCallsList();
        assertThat(parsed).hasSameSizeAs(calls);
        for (int i = 0; i < parsed.size(); i++) {
            assertThat(parsed.get(i).getMethod()).isEqualTo("Ping");
            assertThat(parsed.get(i).getTimeoutMillis()).isBetween(3_000_000L, 3_600_001L);
            assertThat(BatchCodec.parse(KvMethod.PING.request(), parsed.get(i).getRequest()))
                    .isEqualTo(calls.get(i).request);
        }
    }

    @Property(seed = "1")
    void protobufParsesTheAnswersThatAreWritten(
            @ForAll long id, @ForAll @IntRange(max = 20_000) int bytes, @ForAll int code) throws IOException {
        ErrorDetail failure = ErrorDetail.newBuilder().setCode("E" + code).build();
        byte[] batch = BatchCodec.write(List.of(
                StreamedAnswer.reply(id, reply(bytes)), StreamedAnswer.failure(id, failure), StreamedAnswer.alone(id)));
        assertThat(AnswerBatch.parseFrom(batch).getAnswersList())
                .containsExactly(
                        Answer.newBuilder()
                                .setId(id)
                                .setReply(reply(bytes).toByteString())
                                .build(),
                        Answer.newBuilder().setId(id).setFailure(failure).build(),
                        Answer.newBuilder().setId(id).setAlone(true).build());
    }

    @Property(seed = "1")
    void readsWhatProtobufWritesAndSkipsOtherFields(@ForAll List<Long> ids, @ForAll long last) throws IOException {
        AnswerBatch.Builder batch = AnswerBatch.newBuilder().setEndsAfter(last);
        ids.forEach(id -> batch.addAnswersBuilder().setId(id).setAlone(true));
        assertThat(read(batch.build().toByteArray())).isEqualTo(batch.getAnswersList());
    }

    private static List<Answer> read(byte[] batch) throws IOException {
        List<Answer> answers = new ArrayList<>();
        BatchCodec.read(batch, in -> answers.add(Answer.parseFrom(in)), (tag, in) -> false);
        return answers;
    }

    @Property(seed = "1")
    void refusesABatchThatEndsWithinAnItem(@ForAll @IntRange(min = 1, max = 100) int kept) {
        byte[] batch = BatchCodec.write(List.of(StreamedAnswer.reply(1, reply(100))));
        assertThatThrownBy(() -> read(Arrays.copyOf(batch, kept))).isInstanceOf(IOException.class);
    }

    @Property(seed = "1")
    void gathersAllItemsInOrderWithinTheSizeLimit(@ForAll @Size(max = 30) List<@IntRange(max = 70_000) Integer> sizes) {
        List<StreamedAnswer> all = sizes.stream()
                .map(size -> StreamedAnswer.reply(size, reply(size)))
                .toList();
        Queue<StreamedAnswer> queue = new ArrayDeque<>(all);
        List<StreamedAnswer> gathered = new ArrayList<>();
        while (!queue.isEmpty()) {
            List<StreamedAnswer> batch = BatchCodec.gather(queue);
            assertThat(batch).isNotEmpty();
            assertThat(batch.size() == 1 || BatchCodec.write(batch).length <= BatchCodec.BYTES_MAX)
                    .isTrue();
            gathered.addAll(batch);
        }
        assertThat(gathered.equals(all)).isTrue();
    }

    @Test
    void gathersNoMoreItemsThanAReaderAccepts() throws IOException {
        Queue<StreamedAnswer> queue = new ArrayDeque<>(Collections.nCopies(2_000, StreamedAnswer.alone(1)));
        assertThat(read(BatchCodec.write(BatchCodec.gather(queue)))).hasSize(BatchCodec.ITEMS_MAX);
    }
}
