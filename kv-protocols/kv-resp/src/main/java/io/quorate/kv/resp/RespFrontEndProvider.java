package io.quorate.kv.resp;

import io.quorate.api.Setting;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.resp.command.Mode;
import java.util.List;

/**
 * Provides the front end for the client protocol {@code resp}. Its commands run in the state machine, in the program
 * that is also named {@code resp}.
 */
public final class RespFrontEndProvider implements KvFrontEndProvider {

    public RespFrontEndProvider() {}

    @Override
    public String name() {
        return "resp";
    }

    @Override
    public String title() {
        return "RESP";
    }

    @Override
    public String description() {
        return "the Redis protocol, versions 2 and 3";
    }

    @Override
    public int defaultPort() {
        return 6_379;
    }

    @Override
    public List<Setting> settings() {
        return List.of(Mode.SETTING);
    }

    @Override
    public KvFrontEnd serve(FrontEndContext context) {
        return new RespFrontEnd(
                context,
                context.node().orElseThrow(() -> new IllegalArgumentException("RESP needs a context with a node")));
    }
}
