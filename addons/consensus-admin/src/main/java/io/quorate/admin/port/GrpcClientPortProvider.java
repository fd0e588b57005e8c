package io.quorate.admin.port;

import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.runtime.replica.AdminPortProvider;
import java.util.List;

/** Opens client ports, which speak {@code quorate_group.proto} over gRPC. */
public final class GrpcClientPortProvider implements AdminPortProvider {

    /** For {@link java.util.ServiceLoader}. */
    public GrpcClientPortProvider() {}

    @Override
    public String name() {
        return CLIENT;
    }

    @Override
    public String description() {
        return "The port at which other processes submit commands, run queries and follow the feed.";
    }

    @Override
    public List<Setting> settings() {
        return ClientPortSettings.ALL;
    }

    @Override
    public List<SettingProblem> problems(Plan plan) {
        return new ClientPortSettings(plan).problems();
    }

    @Override
    public List<SettingProblem> fileProblems(Plan plan) {
        return new PortSettings(name(), plan).fileProblems();
    }

    @Override
    public Port open(Plan plan) {
        return GrpcAdminPortProvider.openChecked("the client port", parts -> {
            ClientPortSettings settings = new ClientPortSettings(plan);
            SettingProblem.refuse(settings.problems());
            return new ClientPort(settings, parts);
        });
    }
}
