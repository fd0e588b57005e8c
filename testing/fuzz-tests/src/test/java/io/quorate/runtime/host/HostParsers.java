package io.quorate.runtime.host;

import static io.quorate.fuzz.Samples.ID;
import static io.quorate.fuzz.Samples.PEER;
import static io.quorate.fuzz.Samples.SNAPSHOT;
import static io.quorate.fuzz.Samples.VALUE;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.runtime.host.link.Boot;
import io.quorate.runtime.host.link.HostMessages;

/** The messages between hosts, and the boots that a host remembers. */
public final class HostParsers {

    private static final Boot BOOT = new Boot(ID, 1, ID, 2);

    private HostParsers() {}

    public static Parser messages() {
        return Parser.ofRewriter(
                input -> Parts.prefixed(Parts.kind(input), rewrite(Parts.kind(input), Parts.body(input))),
                Parts.prefixed(HostMessages.OFFER, HostMessages.offer(new HostMessages.Offer(SNAPSHOT, VALUE))),
                Parts.prefixed(HostMessages.FETCH, HostMessages.fetch(new HostMessages.Fetch(7, 0))),
                Parts.prefixed(HostMessages.CHUNK, HostMessages.chunk(new HostMessages.Chunk(7, 0, VALUE))),
                Parts.prefixed(HostMessages.RECEIVED, HostMessages.position(7)),
                Parts.prefixed(
                        HostMessages.INTRODUCTION, HostMessages.introduction(new HostMessages.Introduction(BOOT, ID))),
                Parts.prefixed(
                        HostMessages.INTRODUCTION_ACK, HostMessages.ack(new HostMessages.IntroductionAck(ID, BOOT))));
    }

    private static Bytes rewrite(int kind, Bytes payload) {
        return switch (kind) {
            case HostMessages.OFFER -> HostMessages.offer(HostMessages.readOffer(payload));
            case HostMessages.FETCH -> HostMessages.fetch(HostMessages.readFetch(payload));
            case HostMessages.CHUNK -> HostMessages.chunk(HostMessages.readChunk(payload));
            case HostMessages.INTRODUCTION -> HostMessages.introduction(HostMessages.readIntroduction(payload));
            case HostMessages.INTRODUCTION_ACK -> HostMessages.ack(HostMessages.readAck(payload));
            default -> HostMessages.position(HostMessages.readPosition(payload));
        };
    }

    public static Parser knownBoots() {
        KnownBoots boots = KnownBoots.replacingAt(2);
        boots.recordBoot(ID);
        boots.remember(PEER, BOOT);
        boots.markDataLost(PEER);
        return Parser.ofRewriter(note -> KnownBoots.decode(note).encode(), boots.encode())
                .refusingWith(ConsensusException.class);
    }
}
