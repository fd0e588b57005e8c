package io.quorate.admin.port;

import io.quorate.api.AdminPortProvider;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.support.OpenParts;
import java.util.List;

/** Opens admin ports that speak gRPC, as the {@code quorate} command does. */
public final class GrpcAdminPortProvider implements AdminPortProvider {

    /** For {@link java.util.ServiceLoader}. */
    public GrpcAdminPortProvider() {}

    @Override
    public String name() {
        return "admin";
    }

    @Override
    public String description() {
        return "The port at which the quorate command administers an application's groups.";
    }

    @Override
    public List<Setting> settings() {
        return PortSettings.ALL;
    }

    @Override
    public Port open(Plan plan) {
        PortSettings settings = new PortSettings(plan);
        SettingProblem.refuse(settings.problems());
        return OpenParts.open(parts -> new AdminPort(plan, settings, parts));
    }
}
