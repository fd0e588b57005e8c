package io.quorate.cli.user;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.Secrets;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.kv.protocol.KvToken;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate user token}. */
@Command(
        name = "token",
        description = "Gives a user a further token. Redis and etcd clients send it as their password.",
        footer = {"  quorate user token shop --days 90 --save shop.token", "  quorate user token shop --replace"})
final class UserTokenCommand extends UserCommand {

    @Option(names = "--days", paramLabel = "N", description = "Days until it expires (default: never).")
    private @Nullable Integer days;

    @Option(names = "--replace", description = "Removes the user's other tokens.")
    private boolean replaces;

    @Mixin
    private NewToken newToken = new NewToken();

    @Override
    public Integer call() throws IOException {
        KvToken plain = NewToken.make(name);
        Secrets.Token stored = NewToken.stored(plain)
                .setUntilMillis(
                        OptionValues.expiry(days).map(Instant::toEpochMilli).orElse(0L))
                .build();
        KvToken token = withPrefix(plain);
        newToken.saveAnd(token, () -> changed((editor, user) -> add(user.getSecretsBuilder(), stored)));
        report(newToken.addTo(new Json().put("name", name), token), newToken.text(token));
        requireOutput();
        return ExitCode.DONE;
    }

    private void add(Secrets.Builder secrets, Secrets.Token token) {
        long now = System.currentTimeMillis();
        List<Secrets.Token> kept = secrets.getTokensList().stream()
                .filter(old -> !replaces && (old.getUntilMillis() == 0 || old.getUntilMillis() > now))
                .toList();
        secrets.clearTokens().addAllTokens(kept).addTokens(token);
    }
}
