package io.quorate.kv.resp.acl;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.RedisLimits;
import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Operators;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A stored user, as ACL LIST describes it and ACL SETUSER changes it. Not thread-safe. */
public final class AclUser {

    private final StoredUser original;
    private final StoredUser.Builder user;
    private final List<Grant> ofPolicies;
    private final AclRights rights;
    private final BooleanSupplier isLastOperator;
    private boolean changesRights;

    private AclUser(StoredUser stored, List<Grant> ofPolicies, BooleanSupplier isLastOperator) {
        this.isLastOperator = isLastOperator;
        this.original = stored;
        this.user = stored.toBuilder();
        this.ofPolicies = ofPolicies;
        this.rights = new AclRights(stored, ofPolicies);
    }

    /** A user that is off, and may do nothing. */
    public static AclUser create(String name) {
        RedisLimits.Builder none = RedisLimits.newBuilder()
                .addAllCommands(CommandRules.NONE.rules())
                .setAllDatabases(true);
        return new AclUser(
                UserEditor.newUser(name).setDisabled(true).setRedisLimits(none).build(), List.of(), () -> false);
    }

    /** Finds a user. The user {@code default} exists even before it is stored. */
    public static Optional<AclUser> find(UserEditor table, String name, boolean hasUsersFile) {
        Optional<StoredUser> stored = table.user(name);
        if (stored.isEmpty() && name.equals(AccessControl.DEFAULT_USER)) {
            stored = Optional.of(
                    UserEditor.newDefaultUser().setDisabled(hasUsersFile).build());
        }
        return stored.map(found -> new AclUser(
                found,
                found.getPoliciesList().stream()
                        .flatMap(policy -> table.policy(policy).stream())
                        .flatMap(policy -> policy.getGrantsList().stream())
                        .toList(),
                () -> !hasUsersFile && Operators.isLastAdmin(table.original(), name)));
    }

    /**
     * Applies one rule. One with a password takes a fraction of a second.
     *
     * @throws InvalidRule if it cannot
     */
    public void apply(Bytes rule) {
        switch (Text.lowerCase(rule)) {
            case "on" -> user.setDisabled(false);
            case "off" -> user.setDisabled(true);
            case "nopass" -> user.setAnyPassword(true).getSecretsBuilder().clearPasswords();
            case "resetpass" ->
                user.setAnyPassword(false)
                        .setByCertificate(false)
                        .getSecretsBuilder()
                        .clearPasswords()
                        .clearTokens();
            case "reset" ->
                Stream.of("resetpass", "resetkeys", "resetchannels", "alldbs", "off", "-@all")
                        .forEach(part -> apply(Text.bytes(part)));
            // There are no selectors, and RESTORE always checks its payload.
            case "", "clearselectors", "sanitize-payload", "skip-sanitize-payload" -> {}
            default -> applyWithArgument(rule);
        }
    }

    private void applyWithArgument(Bytes rule) {
        Bytes argument = rule.slice(1, rule.size());
        switch (rule.get(0)) {
            case '>' -> addPassword(Passwords.stored(user.getSecrets(), argument));
            case '<' -> removePassword(Passwords.stored(user.getSecrets(), argument));
            case '#' -> addPassword(storedFor(argument));
            case '!' -> removePassword(storedFor(argument));
            default -> {
                rights.apply(rule);
                changesRights = true;
            }
        }
    }

    /** Takes a password's SHA-256, or what {@link #passwords} has shown. */
    private ByteString storedFor(Bytes hexadecimal) {
        Bytes hash = parseHash(hexadecimal);
        ByteString shown = ByteString.copyFrom(hash.asByteBuffer());
        return original.getSecrets().getPasswordsList().contains(shown)
                ? shown
                : Passwords.storedForSha256(user.getSecrets(), hash);
    }

    /** Parses the argument of the rule {@code #}. */
    public static Bytes parseHash(Bytes hexadecimal) {
        if (!Text.of(hexadecimal).matches("[0-9a-f]{64}")) {
            throw new InvalidRule(
                    "The password hash must be exactly 64 characters and contain only lowercase hexadecimal characters");
        }
        return Bytes.wrap(HexFormat.of().parseHex(Text.of(hexadecimal)));
    }

    private void addPassword(ByteString stored) {
        if (!user.setAnyPassword(false).getSecrets().getPasswordsList().contains(stored)) {
            user.getSecretsBuilder().addPasswords(stored);
        }
    }

    private void removePassword(ByteString stored) {
        List<ByteString> kept = new ArrayList<>(user.getSecrets().getPasswordsList());
        if (!kept.remove(stored)) {
            throw new InvalidRule("The password you are trying to remove from the user does not exist");
        }
        user.getSecretsBuilder().clearPasswords().addAllPasswords(kept);
    }

    public StoredUser toStored() {
        if (changesRights) {
            rights.writeTo(user, isLastOperator.getAsBoolean());
        }
        return user.build();
    }

    /** What the user may do while it is on. */
    public Privileges privileges() {
        return new Privileges(Rights.of(toStored(), ofPolicies));
    }

    public AclRights rights() {
        return rights;
    }

    public List<String> flags() {
        String state = user.getDisabled() ? "off" : "on";
        return user.getAnyPassword() ? List.of(state, "nopass") : List.of(state);
    }

    /** The slow hashes of its passwords, which are valid for this user alone. */
    public List<String> passwords() {
        return user.getSecrets().getPasswordsList().stream()
                .map(stored -> HexFormat.of().formatHex(stored.toByteArray()))
                .toList();
    }

    /** Its line in ACL LIST. */
    public String describe() {
        List<String> words = new ArrayList<>(List.of("user", Text.of(Bytes.utf8(user.getName()))));
        words.addAll(flags());
        passwords().forEach(hash -> words.add("#" + hash));
        words.add(rights.keys());
        words.add(rights.channels().equals("&*") ? "" : "resetchannels");
        words.addAll(List.of(rights.channels(), rights.databases(), rights.commands()));
        words.removeIf(String::isEmpty);
        return String.join(" ", words);
    }
}
