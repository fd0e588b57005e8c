package io.quorate.transport.net;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.Handshake;
import io.quorate.api.NodeId;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The handshake message: the first thing that each side of a connection sends.
 *
 * @param handshake the identity of the sender
 * @param to the node that the caller wants to reach; empty in the response
 * @param keepaliveMillis the interval between the sender's keep-alives
 */
public record Greeting(Handshake handshake, Optional<NodeId> to, int keepaliveMillis) {

    /** The longest keep-alive interval that a node may announce. */
    static final int KEEPALIVE_MILLIS_MAX = 60_000;

    private static final int TEXT_LENGTH_MAX = 300;

    private static final Pattern ENGINE = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    /** Makes untrusted text safe to log: truncates it, and replaces control characters. */
    public static String printable(String text) {
        String truncated = text.length() > TEXT_LENGTH_MAX ? text.substring(0, TEXT_LENGTH_MAX) : text;
        return truncated.replaceAll("\\p{Cntrl}", "?");
    }

    /**
     * Builds a greeting from untrusted fields that were read from the wire; empty if any is invalid.
     *
     * @param from the ID of the sender
     * @param to the ID of the node that the sender wants to reach; 0 in the response
     */
    public static Optional<Greeting> said(
            String cluster,
            int from,
            int to,
            UUID incarnation,
            String engine,
            int protocolVersion,
            int payloadBytesMax,
            int keepaliveMillis) {
        if (!ENGINE.matcher(engine).matches()
                || payloadBytesMax < 1
                || keepaliveMillis < 1
                || keepaliveMillis > KEEPALIVE_MILLIS_MAX) {
            return Optional.empty();
        }
        try {
            Handshake handshake = new Handshake(
                    new ClusterId(cluster), NodeId.of(from), incarnation, engine, protocolVersion, payloadBytesMax);
            Optional<NodeId> called = to == 0 ? Optional.empty() : Optional.of(NodeId.of(to));
            return Optional.of(new Greeting(handshake, called, keepaliveMillis));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Checks a caller's greeting on the called side, and returns the reason to refuse it, if any.
     *
     * @param secure whether TLS is on
     * @param proven the identity in the caller's certificate
     */
    public static Optional<ConsensusError> refuseCaller(
            Handshake mine, Greeting theirs, boolean secure, Optional<CertificateIdentity> proven) {
        NodeId caller = theirs.handshake.node();
        NodeId called = theirs.to.orElse(mine.node());
        Optional<ConsensusError> differs = mine.refuse(theirs.handshake, caller);
        if (differs.isPresent()) {
            return differs;
        }
        if (!called.equals(mine.node())) {
            return mismatch("node", mine.node(), called);
        }
        if (caller.equals(mine.node())) {
            return Optional.of(
                    new ConsensusError.Invalid("node " + caller + " is called by another node with the same ID"));
        }
        return refuseIdentity(mine.cluster(), caller, secure, proven);
    }

    /**
     * Checks the response on the calling side, and returns the reason to refuse it, if any.
     *
     * @param expected the node that was called
     * @param secure whether TLS is on
     * @param proven the identity in the responding node's certificate
     */
    public static Optional<ConsensusError> refuseCalled(
            Handshake mine, Greeting theirs, NodeId expected, boolean secure, Optional<CertificateIdentity> proven) {
        Optional<ConsensusError> differs = mine.refuse(theirs.handshake, expected);
        return differs.isPresent() ? differs : refuseIdentity(mine.cluster(), expected, secure, proven);
    }

    private static Optional<ConsensusError> refuseIdentity(
            ClusterId cluster, NodeId claimed, boolean secure, Optional<CertificateIdentity> proven) {
        CertificateIdentity needed = new CertificateIdentity(cluster, claimed);
        if (!secure || proven.equals(Optional.of(needed))) {
            return Optional.empty();
        }
        return mismatch(
                "certificate", needed, proven.map(CertificateIdentity::toString).orElse("no node"));
    }

    private static Optional<ConsensusError> mismatch(String what, Object expected, Object actual) {
        return Optional.of(new ConsensusError.Mismatch(what, expected.toString(), actual.toString()));
    }
}
