package io.quorate.server.frontend;

import io.quorate.api.Member;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.namespace.NamespaceRouter;

/** What the front ends of {@code default} and those of a further namespace differ in. */
public interface FrontEndOpener {
    KvFrontEnd open(String protocol, FrontEndContext context);

    NamespaceRouter router();

    /** The address at which a member serves this namespace's clients; empty if it is unknown. */
    String addressOf(Member member, String protocol);

    /** Fits the service for operators' calls to this namespace. */
    KvService administration(KvService calls, MemberAddresses addresses);
}
