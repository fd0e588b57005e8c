package io.quorate.admin.service;

import com.google.protobuf.ByteString;
import io.quorate.api.StateComparison;
import io.quorate.kv.v1.MemberDigest;
import io.quorate.kv.v1.StatusReply;
import java.util.Locale;

/** Puts a comparison of the members' states into a status. */
final class DigestFields {

    private DigestFields() {}

    static StatusReply with(StatusReply.Builder status, StateComparison comparison) {
        status.setDigestPosition(comparison.position());
        for (StateComparison.Result member : comparison.members()) {
            ByteString digest = ByteString.copyFrom(member.digest().asByteBuffer());
            status.addMemberDigests(MemberDigest.newBuilder()
                    .setNode(member.node().value())
                    .setDigest(digest)
                    .setVerdict(member.verdict().name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .setDetail(member.detail()));
            if (member.node().value() == status.getNode()) {
                status.setDigest(digest);
            }
        }
        return status.build();
    }
}
