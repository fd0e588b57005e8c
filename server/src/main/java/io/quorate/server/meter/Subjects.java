package io.quorate.server.meter;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.SlowRequest;
import io.quorate.kv.v1.TopSubject;

/** Turns what clients have chosen, such as keys and names, into printable text. */
public final class Subjects {

    private Subjects() {}

    public static TopSubject ofCommand(String protocol, String command) {
        return TopSubject.newBuilder()
                .setProtocol(protocol)
                .setCommand(text(command))
                .build();
    }

    public static TopSubject ofKey(String protocol, KeyName key) {
        return TopSubject.newBuilder()
                .setProtocol(protocol)
                .setScope(text(key.scope()))
                .setKey(key.text())
                .build();
    }

    public static TopSubject ofClient(String protocol, Requester client) {
        return TopSubject.newBuilder()
                .setProtocol(protocol)
                .setUser(text(client.user()))
                .setAddress(text(client.address()))
                .setClient(text(client.client()))
                .build();
    }

    public static TopSubject of(SlowRequest request) {
        TopSubject.Builder subject = ofCommand(request.protocol(), request.command()).toBuilder()
                .mergeFrom(ofKey(request.protocol(), request.key()));
        request.requester().ifPresent(client -> subject.mergeFrom(ofClient(request.protocol(), client)));
        return subject.build();
    }

    private static String text(String chosen) {
        return Grants.text(Bytes.utf8(chosen));
    }
}
