package io.quorate.runtime.group;

import static io.quorate.fuzz.Samples.MEMBERS;
import static io.quorate.fuzz.Samples.MEMBERSHIP;
import static io.quorate.fuzz.Samples.PEER;
import static io.quorate.fuzz.Samples.SELF;
import static io.quorate.fuzz.Samples.SETTINGS;
import static io.quorate.fuzz.Samples.generation;

import io.quorate.api.Bytes;
import io.quorate.api.EngineStatus;
import io.quorate.api.MembershipChange;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.runtime.generation.EngineChange;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The operations that a follower forwards to its leader, and their answers. */
public final class OperationParsers {

    private static final List<OperationCodec.Form<?>> FORMS = List.of(
            OperationCodec.NODE, OperationCodec.MEMBERSHIP_CHANGE, OperationCodec.ENGINE_CHANGE, OperationCodec.VIEW);

    private OperationParsers() {}

    public static Parser operations() {
        GroupView view = new GroupView(
                SELF,
                Optional.of(SELF),
                1,
                2,
                MEMBERSHIP,
                List.of(new EngineStatus.Peer(PEER, 1, 2)),
                Optional.of(generation(1)));
        List<Bytes> seeds = List.of(
                Parts.prefixed(0, OperationCodec.NODE.encode(Optional.of(PEER))),
                Parts.prefixed(1, OperationCodec.MEMBERSHIP_CHANGE.encode(new MembershipChange(3, MEMBERS))),
                Parts.prefixed(
                        2,
                        OperationCodec.ENGINE_CHANGE.encode(EngineChange.to("raft")
                                .with(SETTINGS)
                                .without(Set.of(PEER))
                                .from(1))),
                Parts.prefixed(3, OperationCodec.VIEW.encode(view)));
        return Parser.of(() -> seeds, input -> read(FORMS.get(Parts.kind(input) % FORMS.size()), Parts.body(input)));
    }

    private static <T> T read(OperationCodec.Form<T> form, Bytes bytes) {
        return Parser.checkSurvives(form.decode(bytes), form::encode, form::decode);
    }
}
