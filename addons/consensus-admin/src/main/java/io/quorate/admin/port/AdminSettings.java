package io.quorate.admin.port;

import io.quorate.admin.access.AdminAccess;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.runtime.replica.AdminPortProvider;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of an admin port. */
final class AdminSettings {

    private static final String ADMIN = "admin";
    private static final String HTTP_LISTEN = "http_listen";
    private static final String HTTP_TLS = "http_tls";

    private static final String AUTO = "auto";

    static final List<Setting> ALL = Stream.concat(
                    PortSettings.SHARED.stream(),
                    Stream.of(
                            Setting.choice(
                                    ADMIN,
                                    "From where the group may be administered: nowhere, this machine, or everywhere. auto is open with users, and local without.",
                                    AUTO,
                                    AdminAccess.CLOSED.word(),
                                    AdminAccess.LOCAL.word(),
                                    AdminAccess.OPEN.word()),
                            Setting.bool(
                                    PortSettings.INSECURE,
                                    false,
                                    "Allows listening beyond this machine without TLS or without authentication, and admin = open without users."),
                            Setting.text(
                                    HTTP_LISTEN,
                                    "",
                                    "The address of the cluster page and the metrics, as host:port; if empty, there is none."),
                            Setting.bool(HTTP_TLS, false, "Serves the page over HTTPS, with the port's certificate.")))
            .toList();

    private final PortSettings port;
    private final Settings values;

    AdminSettings(AdminPortProvider.Plan plan) {
        this.port = new PortSettings(AdminPortProvider.ADMIN, plan);
        this.values = plan.settings();
    }

    PortSettings port() {
        return port;
    }

    /** Contradictions, and access that is more open than it looks. */
    List<SettingProblem> problems() {
        List<SettingProblem> problems = port.problems("see the group's status");
        pageAddress()
                .flatMap(page -> port.listenProblem(HTTP_LISTEN, page, isPageSecure(), HTTP_TLS))
                .ifPresent(problems::add);
        if (isPageSecure() && !port.isGiven(PortSettings.USERS) && port.isExposed(values.text(HTTP_LISTEN))) {
            problems.add(new SettingProblem(
                    HTTP_LISTEN,
                    "'%s' shows the page to everybody who reaches it; name users, or set insecure = true if that is meant"
                            .formatted(values.text(HTTP_LISTEN))));
        }
        port.require(problems, HTTP_TLS, isPageSecure(), PortSettings.TLS_CERTIFICATE);
        port.require(problems, HTTP_TLS, isPageSecure(), HTTP_LISTEN);
        if (access() == AdminAccess.OPEN && !port.isGiven(PortSettings.USERS) && !port.isInsecure()) {
            problems.add(
                    new SettingProblem(
                            ADMIN,
                            "= open lets everybody who reaches the port change the group; take local, name users, or set insecure = true if that is meant"));
        }
        return problems;
    }

    AdminAccess access() {
        if (values.text(ADMIN).equals(AUTO)) {
            return port.isGiven(PortSettings.USERS) ? AdminAccess.OPEN : AdminAccess.LOCAL;
        }
        return AdminAccess.of(values.text(ADMIN));
    }

    Optional<String> pageAddress() {
        return Optional.of(values.text(HTTP_LISTEN)).filter(text -> !text.isEmpty());
    }

    boolean isPageSecure() {
        return values.bool(HTTP_TLS);
    }
}
