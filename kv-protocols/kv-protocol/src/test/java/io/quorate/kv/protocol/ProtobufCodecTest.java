package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.kv.v1.StatusReply;
import org.junit.jupiter.api.Test;

/** The API knows no Protobuf, so its codec is tested where messages exist. */
class ProtobufCodecTest {

    private final Codec<StatusReply> codec = Codec.of(StatusReply::toByteArray, StatusReply::parseFrom);

    @Test
    void aMessageIsACommandOfATypedStateMachine() {
        StatusReply message = StatusReply.newBuilder().setCluster("bank").build();
        assertThat(codec.decode(codec.encode(message))).isEqualTo(message);
        assertThatThrownBy(() -> codec.decode(Bytes.wrap(new byte[] {-1})))
                .hasMessageContaining("InvalidProtocolBufferException");
    }
}
