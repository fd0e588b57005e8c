package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.support.Fields;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class AnnouncementsTest {

    @Test
    void aPeerAnnouncesItsClientAddress() {
        Announcements peer = new Announcements(NodeId.of(2), 0, () -> 0, () -> 0);
        peer.setClientAddress(() -> "host2:7300");
        Announcements heard = new Announcements(NodeId.of(1), 0, () -> 0, () -> 0);

        heard.read(NodeId.of(2), Fields.write(peer::writeOwn).asByteBuffer());
        heard.read(NodeId.of(3), ByteBuffer.allocate(Announcements.BYTES_MIN));

        assertThat(heard.clientAddressOf(NodeId.of(2))).isEqualTo("host2:7300");
        assertThat(heard.clientAddressOf(NodeId.of(3))).isEmpty();
        assertThat(heard.wasHeard(NodeId.of(3), 0)).isTrue();
        assertThat(heard.wasHeard(NodeId.of(4), 0)).isFalse();
    }

    @Test
    void onlyAMemberOfAnotherVersionThatServesDecodingIsAskedToDecode() {
        Announcements peer = new Announcements(NodeId.of(2), 0, () -> 0, () -> 0);
        peer.onDecodingServed();
        Bytes current = Fields.write(peer::writeOwn);
        Bytes ofRelease060 = current.slice(0, current.size() - 1);
        Announcements upgraded = new Announcements(NodeId.of(1), 1, () -> 0, () -> 0);
        Announcements equal = new Announcements(NodeId.of(1), 0, () -> 0, () -> 0);
        upgraded.expect(Membership.initial(Member.voters("n1", "n2")));
        equal.expect(Membership.initial(Member.voters("n1", "n2")));

        equal.read(NodeId.of(2), current.asByteBuffer());
        assertThat(equal.hasOtherDecoder()).isFalse();
        upgraded.read(NodeId.of(2), ofRelease060.asByteBuffer());
        upgraded.read(NodeId.of(3), current.asByteBuffer());
        assertThat(upgraded.hasOtherDecoder()).isFalse();
        upgraded.read(NodeId.of(2), current.asByteBuffer());
        assertThat(upgraded.hasOtherDecoder()).isTrue();
    }
}
