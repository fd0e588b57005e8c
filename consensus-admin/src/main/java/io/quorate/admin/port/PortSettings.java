package io.quorate.admin.port;

import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.wire.TlsFiles;
import io.quorate.api.AdminPortProvider;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The settings of an admin port. Their names and rules are those of the server's client port. */
final class PortSettings {

    private static final String TLS_CERTIFICATE = "tls_certificate";
    private static final String TLS_KEY = "tls_key";
    private static final String TLS_TRUST = "tls_trust";
    private static final String TLS_CLIENTS = "tls_clients";
    private static final String USERS = "users";
    private static final String ADMIN = "admin";
    private static final String INSECURE = "insecure";
    private static final String HTTP_LISTEN = "http_listen";
    private static final String HTTP_TLS = "http_tls";

    private static final String OPTIONAL = "optional";
    private static final String AUTO = "auto";

    /** What problems call the address, which is no setting. */
    private static final String ADDRESS = "the admin port's address";

    static final List<Setting> ALL =
            List.of(
                    Setting.path(
                            TLS_CERTIFICATE,
                            "",
                            "The port's certificate, PEM or DER; {node} stands for the node's number. With it, the port speaks only TLS."),
                    Setting.path(
                            TLS_KEY,
                            "",
                            "The private key of the certificate, PEM or DER, without a password."),
                    Setting.path(
                            TLS_TRUST,
                            "",
                            "The authorities that sign the certificates of callers, PEM or DER; if empty, callers need no certificates."),
                    Setting.choice(
                            TLS_CLIENTS,
                            "Whether callers' certificates are required or optional, if tls_trust is set.",
                            "required",
                            OPTIONAL),
                    Setting.path(
                            USERS,
                            "",
                            "The file with the users and their roles; it may change while the port is open. If empty, every caller is admitted."),
                    Setting.choice(
                            ADMIN,
                            "From where the group may be administered: nowhere, this machine, or everywhere. auto is open with users, and local without.",
                            AUTO,
                            AdminAccess.CLOSED.word(),
                            AdminAccess.LOCAL.word(),
                            AdminAccess.OPEN.word()),
                    Setting.bool(
                            INSECURE,
                            false,
                            "Allows listening beyond this machine without TLS, and admin = open without users."),
                    Setting.text(
                            HTTP_LISTEN,
                            "",
                            "The address of the cluster page, as host:port; if empty, there is none."),
                    Setting.bool(
                            HTTP_TLS,
                            false,
                            "Serves the page over HTTPS, with the port's certificate."));

    private final NodeId self;
    private final String address;
    private final Settings values;

    PortSettings(AdminPortProvider.Plan plan) {
        this.self = plan.self();
        this.address = plan.address();
        this.values = plan.settings();
    }

    /** Contradictions, and access that is more open than it looks. */
    List<SettingProblem> problems() {
        List<SettingProblem> problems = new ArrayList<>();
        listenProblem(ADDRESS, address, isGiven(TLS_CERTIFICATE), TLS_CERTIFICATE)
                .ifPresent(problems::add);
        pageAddress()
                .flatMap(page -> listenProblem(HTTP_LISTEN, page, isPageSecure(), HTTP_TLS))
                .ifPresent(problems::add);
        require(problems, TLS_CERTIFICATE, isGiven(TLS_CERTIFICATE), TLS_KEY);
        require(problems, TLS_KEY, isGiven(TLS_KEY), TLS_CERTIFICATE);
        require(problems, TLS_TRUST, isGiven(TLS_TRUST), TLS_CERTIFICATE);
        require(problems, TLS_CLIENTS, !needsCertificates(), TLS_TRUST);
        require(problems, HTTP_TLS, isPageSecure(), TLS_CERTIFICATE);
        require(problems, HTTP_TLS, isPageSecure(), HTTP_LISTEN);
        if (TokenText.isToken(values.text(USERS))) {
            problems.add(new SettingProblem(USERS, "takes the name of a file, and not a token"));
        }
        if (access() == AdminAccess.OPEN && !isGiven(USERS) && !values.bool(INSECURE)) {
            problems.add(
                    new SettingProblem(
                            ADMIN,
                            "= open lets everybody who reaches the port change the group; take local, name users, or set insecure = true if that is meant"));
        }
        return problems;
    }

    private void require(List<SettingProblem> problems, String key, boolean isSet, String needed) {
        if (isSet && !isGiven(needed)) {
            problems.add(new SettingProblem(key, "of the admin port needs " + needed + " too"));
        }
    }

    private Optional<SettingProblem> listenProblem(
            String key, String text, boolean hasTls, String tlsKey) {
        Optional<HostPort> found = HostPort.findLenient(text).filter(given -> given.port() > 0);
        if (found.isEmpty()) {
            return Optional.of(
                    new SettingProblem(
                            key, "must be host:port, such as 127.0.0.1:7200, not '" + text + "'"));
        }
        if (hasTls || values.bool(INSECURE) || HostPort.isLoopback(found.get().host())) {
            return Optional.empty();
        }
        return Optional.of(
                new SettingProblem(
                        key,
                        "'%s' can be reached from other machines, without encryption; set %s, or insecure = true if that is meant"
                                .formatted(text, tlsKey)));
    }

    private boolean isGiven(String key) {
        return !values.text(key).isEmpty();
    }

    private Optional<Path> file(String key) {
        return Optional.of(values.text(key))
                .filter(text -> !text.isEmpty())
                .map(text -> Path.of(text.replace("{node}", self.toString())));
    }

    HostPort address() {
        return HostPort.findLenient(address).orElseThrow();
    }

    Optional<TlsFiles> tls() {
        return file(TLS_CERTIFICATE)
                .map(
                        certificate ->
                                new TlsFiles(
                                        Optional.of(certificate), file(TLS_KEY), file(TLS_TRUST)));
    }

    /** Whether callers must have certificates, if there are authorities to trust. */
    boolean needsCertificates() {
        return !values.text(TLS_CLIENTS).equals(OPTIONAL);
    }

    Optional<Path> users() {
        return file(USERS);
    }

    /** Whether callers on other machines would send their tokens as plain text. */
    boolean exposesTokens() {
        return isGiven(USERS)
                && !isGiven(TLS_CERTIFICATE)
                && !HostPort.isLoopback(address().host());
    }

    AdminAccess access() {
        if (values.text(ADMIN).equals(AUTO)) {
            return isGiven(USERS) ? AdminAccess.OPEN : AdminAccess.LOCAL;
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
