package io.quorate.testkit.people;

import io.quorate.api.Beginning;
import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.api.LogFormat;
import io.quorate.api.Membership;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A real provider, whose engines {@code factory} creates on simulated lanes. Internal.
 *
 * @hidden
 */
public record ProviderOnLanes(EngineProvider real, Function<EngineContext, ConsensusEngine> factory)
        implements EngineProvider {

    @Override
    public String name() {
        return real.name();
    }

    @Override
    public String description() {
        return real.description();
    }

    @Override
    public List<Setting> settings() {
        return real.settings();
    }

    @Override
    public Set<String> groupSettings() {
        return real.groupSettings();
    }

    @Override
    public Set<Capability> capabilities() {
        return real.capabilities();
    }

    @Override
    public int protocolVersion() {
        return real.protocolVersion();
    }

    @Override
    public Optional<LogFormat> logFormat() {
        return real.logFormat();
    }

    @Override
    public Beginning beginning(long position, Membership members, Settings settings) {
        return real.beginning(position, members, settings);
    }

    @Override
    public ConsensusEngine create(EngineContext context) {
        return factory.apply(context);
    }
}
